// Lets a sync with many dependent writes be written as straight-line code. The body stops at the first write without a response. When the
// response arrives, the body is replayed from the top with all responses so far. Everything that it reads must come from its input or
// through `remember`, so that every replay takes the same path. Wrap side effects in `once`, so that a replay does not repeat them.
// The body is stopped by an exception, so a `catch` inside it must rethrow everything except `SyncError`.
//
// A sync takes several rounds because real controllers choose a write from the last response, as slow start does when it creates pods.
import { errorText, isNamespaceTerminating, isSuccess } from './api-errors.ts';
import type { CloudCall, EventDraft, PlanExplanation, Round, Write, WriteResult } from './controller.ts';
import type { Fact } from '../wire/facts.ts';

export type Action = PlanExplanation['actions'][number];

/** A sync in progress: its input, then its responses and remembered values in order. Plain data. */
export interface Journal<I> {
  readonly input: I;
  readonly entries: readonly unknown[];
  /** The numbers of events and actions already emitted by earlier rounds. */
  readonly events: number;
  readonly actions: number;
  /** True once the body has returned and only its last write awaits a response. */
  readonly ended: boolean;
}

/** The result of a sync. `lastWrite` is a final write whose response only decides whether the sync failed. */
export interface Outcome {
  readonly requeueAfterUs?: number | 'limited';
  readonly lastWrite?: Write;
}

class Pending {
  readonly writes: readonly (Write | CloudCall)[];

  constructor(writes: readonly (Write | CloudCall)[]) {
    this.writes = writes;
  }
}

/** Fails a sync. The key is requeued with rate limiting. */
export class SyncError extends Error {
  override readonly name = 'SyncError';
  /** A permanent error: the key is not requeued. */
  readonly final: boolean;

  constructor(message: string, final = false) {
    super(message);
    this.final = final;
  }
}

/** The operations available to the body of a sync. */
export class Steps {
  readonly entries: unknown[];
  readonly events: EventDraft[] = [];
  readonly actions: Action[] = [];
  /** The facts that no earlier round has reported. */
  readonly facts: Fact[] = [];
  private readonly replayed: number;
  private at = 0;

  constructor(entries: readonly unknown[]) {
    this.entries = entries.slice();
    this.replayed = entries.length;
  }

  /** Sends a write and returns the result, even if it failed. */
  attempt(write: Write | CloudCall): WriteResult {
    return this.attemptAll([write])[0] as WriteResult;
  }

  /** Sends writes concurrently and returns their results in the same order. */
  attemptAll(writes: readonly (Write | CloudCall)[]): readonly WriteResult[] {
    if (writes.length === 0) return [];
    if (this.at >= this.entries.length) throw new Pending(writes);
    return this.entries[this.at++] as readonly WriteResult[];
  }

  /** Sends a write and returns the result. Throws SyncError if it failed. */
  write(write: Write | CloudCall): WriteResult {
    const result = this.attempt(write);
    if (!isSuccess(result)) throw toSyncError(result);
    return result;
  }

  /** Computes a value once and returns the same value on replays. Use it for anything that can change, such as a cache read. */
  remember<T>(compute: () => T): T {
    if (this.at >= this.entries.length) this.entries.push(compute());
    return this.entries[this.at++] as T;
  }

  /** Runs a side effect once, skipping it on replays. */
  once(effect: () => void): void {
    this.remember(() => {
      effect();
      return true;
    });
  }

  event(event: EventDraft): void {
    this.events.push(event);
  }

  action(code: string, params: Action['params']): void {
    this.actions.push({ code, params });
  }

  fact(fact: Fact): void {
    if (this.at >= this.replayed) this.facts.push(fact);
  }
}

/** Converts a failed write to a SyncError, which is permanent if the namespace is terminating. */
export function toSyncError(result: WriteResult): SyncError {
  return new SyncError(errorText(result), isNamespaceTerminating(result));
}

/**
 * Runs the body until it finishes or reaches a write without a response.
 *
 * @param explain builds the explanation of the actions that this round adds
 */
export function runSteps<I>(
  journal: Journal<I>,
  body: (input: I, steps: Steps) => Outcome,
  explain?: (input: I, actions: readonly Action[]) => PlanExplanation | undefined,
): Round<Journal<I>> {
  if (journal.ended) return lastAnswer(journal);
  const steps = new Steps(journal.entries);
  const ending = runBody(journal.input, steps, body);
  const events = steps.events.slice(journal.events);
  const { facts } = steps;
  const actions = steps.actions.slice(journal.actions);
  const explanation = actions.length > 0 || journal.entries.length === 0 ? explain?.(journal.input, actions) : undefined;
  if (ending instanceof Pending) {
    const progress: Journal<I> = {
      input: journal.input,
      entries: steps.entries,
      events: steps.events.length,
      actions: steps.actions.length,
      ended: false,
    };
    return { events, explanation, facts, writes: ending.writes, progress };
  }
  if (ending instanceof SyncError) return { events, explanation, facts, error: ending.final ? undefined : ending.message };
  const { lastWrite, requeueAfterUs } = ending;
  if (!lastWrite) return { events, explanation, facts, requeueAfterUs };
  const progress: Journal<I> = { input: journal.input, entries: [], events: 0, actions: 0, ended: true };
  return { events, explanation, facts, requeueAfterUs, writes: [lastWrite], progress };
}

function lastAnswer<I>({ entries }: Journal<I>): Round<Journal<I>> {
  const [result] = entries[0] as readonly WriteResult[];
  if (!result || isSuccess(result) || isNamespaceTerminating(result)) return {};
  return { error: errorText(result) };
}

function runBody<I>(input: I, steps: Steps, body: (input: I, steps: Steps) => Outcome): Outcome | Pending | SyncError {
  try {
    return body(input, steps);
  } catch (thrown) {
    if (thrown instanceof Pending || thrown instanceof SyncError) return thrown;
    throw thrown;
  }
}

/** Creates the journal of a new sync. */
export function beginSteps<I>(input: I): Journal<I> {
  return { input, entries: [], events: 0, actions: 0, ended: false };
}

/** Appends the results of the pending writes to the journal. */
export function continueSteps<I>(journal: Journal<I>, results: readonly WriteResult[]): Journal<I> {
  return { ...journal, entries: [...journal.entries, results] };
}
