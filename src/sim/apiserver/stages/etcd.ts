import { record } from '../call.ts';
import type { Call } from '../call.ts';
import type { StageOutcome } from '../explanations.ts';

const FROM_CACHE: StageOutcome = { stage: 'etcd', outcome: 'skipped', code: 'readFromCache', params: {} };
const UNCHANGED: StageOutcome = { stage: 'etcd', outcome: 'skipped', code: 'unchanged', params: {} };
const DRY_RUN: StageOutcome = { stage: 'etcd', outcome: 'skipped', code: 'dryRun', params: {} };

const SENT = { create: 'createSent', update: 'updateSent', delete: 'deleteSent', read: 'readSent' } as const;

/** Records that a request was sent to etcd. The result is recorded when the response arrives. */
export function recordWaiting(call: Call, code: keyof typeof SENT, key: string): void {
  call.stage = 'etcd';
  record(call, { stage: 'etcd', outcome: 'passed', code: SENT[code], params: { key } });
}

export function recordCommitted(call: Call, key: string, revision: number, tookUs: number): void {
  replaceLast(call, { stage: 'etcd', outcome: 'changed', code: 'committed', params: { key, revision, tookUs } });
}

export function recordRead(call: Call, key: string, revision: number, tookUs: number): void {
  replaceLast(call, { stage: 'etcd', outcome: 'passed', code: 'read', params: { key, revision, tookUs } });
}

export function recordCache(call: Call): void {
  record(call, FROM_CACHE);
}

export function recordUnchanged(call: Call): void {
  record(call, UNCHANGED);
}

export function recordDryRun(call: Call): void {
  record(call, DRY_RUN);
}

/** Replaces the "sent" outcome with the result. Safe to mutate, because a resumed call has its own list of stages. */
function replaceLast({ stages }: Call, outcome: StageOutcome): void {
  const last = stages.length - 1;
  if (stages[last]?.stage === 'etcd') stages[last] = outcome;
  else stages.push(outcome);
}
