// The captions of outcomes whose cause is explained in another place.
import { COMPONENT_KIND, type Finding } from '#protocol/diagnosis.ts';
import type { Caption, StoryFrame } from '#protocol/index.ts';
import { symptomOf } from './symptom.ts';

const SYMPTOMS: Partial<Record<Caption['code'], string>> = {
  stuckBlocked: 'creation',
  stuckUnschedulable: 'pending',
  stuckImage: 'start',
  stuckStart: 'start',
  stuckCrash: 'stop',
  storage_noClass: 'claim',
  storage_noVolume: 'claim',
};

/** `accepted` and `total` count the objects of the command's files. `total` is undefined if kubectl could not read them all. */
export function narrateRefusal({ code }: Caption, accepted: number, total: number | undefined): Caption {
  if (accepted > 0 && total !== undefined) return { code: 'failed', params: { variant: 'counted', accepted, total }, workloads: [] };

  const variant = code === 'failedPartly' ? 'part' : code === 'failedRefused' ? 'nothing' : 'plain';
  return { code: 'failed', params: { variant }, workloads: [] };
}

export function narrateFinding(frame: StoryFrame, finding: Finding | undefined): Caption {
  const { caption, result, findingId, step } = frame;
  if (result === 'done' || findingId === undefined) return symptomOf(frame);

  // A stopped component or node is the event itself.
  const { kind = '', name = '' } = finding?.subject ?? {};
  if (kind === COMPONENT_KIND || kind === 'Node') return caption;

  const symptom = step.path ? 'request' : (SYMPTOMS[caption.code] ?? (finding ? 'object' : 'rest'));
  return { code: 'problem_hidden', params: { variant: result === 'notSimulated' ? result : symptom, kind, name }, workloads: [] };
}
