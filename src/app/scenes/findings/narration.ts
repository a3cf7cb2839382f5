// The captions of outcomes whose cause is explained in another place.
import { COMPONENT_KIND, type Finding } from '#protocol/diagnosis.ts';
import type { Caption, StoryFrame } from '#protocol/index.ts';
import type { SymptomCode } from '#protocol/symptoms.ts';
import { symptomOf } from './symptom.ts';

/** The sentences about pods. Each has a form for a bare pod, and one for a pod of a workload. */
type PodSentence = 'restarts' | 'failed' | 'noStart' | 'startup' | 'notReady' | 'unplaced' | 'terminating';
type Sentence =
  | PodSentence
  | 'lacksPods'
  | 'replaced'
  | 'jobFails'
  | 'noEndpoints'
  | 'noAnswer'
  | 'noAddress'
  | 'unbound'
  | 'calls'
  | 'noScaling';

const POD_SENTENCES: Readonly<Record<PodSentence, readonly SymptomCode[]>> = {
  restarts: ['crash', 'crashBeforeChange', 'killed', 'exitsAtOnce', 'outOfMemory', 'livenessProbe'],
  failed: ['podFailed'],
  noStart: [
    'imageTypo',
    'imageOfficial',
    'imageName',
    'imageTag',
    'imageFormat',
    'imageMarkedMissing',
    'imageNotPushed',
    'imageJustPushed',
    'imageNeverPull',
    'imagePull',
    'startError',
    'missingObject',
    'missingKey',
    'containerConfig',
    'mount',
    'initRunning',
    'starting',
    'pluginReplaced',
    'pluginRemoved',
    'volumeInUse',
    'volumeHeld',
    'volumeDetaching',
  ],
  // A container that fails its startup probe may be running, or waiting for its restart.
  startup: ['startupProbe'],
  notReady: ['readinessProbe', 'notReady'],
  unplaced: [
    'noRoom',
    'noMatchingNode',
    'taint',
    'waitsForClaim',
    'unschedulable',
    'gated',
    'noScheduler',
    'unseen',
    'volumeNode',
    'volumeZone',
  ],
  terminating: ['terminating'],
};

const SENTENCES: Readonly<Record<Sentence, readonly SymptomCode[]>> = {
  ...POD_SENTENCES,
  lacksPods: ['quota', 'quotaNeedsResources', 'createRefused', 'paused'],
  replaced: ['replacedInLoop'],
  jobFails: ['jobFailed', 'jobRetrying'],
  noEndpoints: ['selectsNothing', 'noReadyPods', 'portName'],
  noAnswer: ['closedPort', 'missingService'],
  noAddress: ['noBalancer', 'noAddress', 'ingressUntaken'],
  unbound: ['claimWaitsForPod', 'claimNoClass', 'claimNoVolume'],
  calls: ['callFails'],
  noScaling: ['noScaleTarget', 'noMetrics'],
};

/** The outcomes that show the symptom by themselves. They decide, because a crashed pod is restarted only if its policy says so. */
const SENTENCE_OF_OUTCOME: Partial<Record<Caption['code'], Sentence>> = {
  stuckFailed: 'failed',
  stuckUnschedulable: 'unplaced',
  stuckBlocked: 'lacksPods',
};

const sentenceFor = (code: SymptomCode): string | undefined => Object.entries(SENTENCES).find(([, codes]) => codes.includes(code))?.[0];

/** Says what can be seen of a finding, without its cause. A symptom that has no sentence gets one that only names the object. */
function symptomCaption({ code, params }: Caption, { subject, symptom, effects, cause }: Finding): Caption {
  // The outcome may be about an object that the fault keeps from working, such as the Deployment that waits for a claim.
  const effect = effects.find(({ object }) => object.kind === params['kind'] && object.name === params['name']);
  const shown = effect ?? (symptom ? { object: subject, symptom } : effects[0]);
  const { kind, name } = shown?.object ?? subject;

  const isBrokenCall = cause !== undefined && params['variant'] === 'ready';
  const sentence = SENTENCE_OF_OUTCOME[code] ?? (shown && sentenceFor(shown.symptom.code)) ?? (isBrokenCall ? 'calls' : 'object');
  const variant = kind === 'Pod' && sentence in POD_SENTENCES ? `${sentence}Pod` : sentence;
  return { code: 'problem_hidden', params: { variant, kind, name }, workloads: [] };
}

/** `accepted` and `total` count the objects of the command's files. `total` is undefined if kubectl could not read them all. */
export function narrateRefusal({ code }: Caption, accepted: number, total: number | undefined): Caption {
  if (accepted > 0 && total !== undefined) return { code: 'failed', params: { variant: 'counted', accepted, total }, workloads: [] };

  const variant = code === 'failedPartly' ? 'part' : code === 'failedRefused' ? 'nothing' : 'plain';
  return { code: 'failed', params: { variant }, workloads: [] };
}

export function narrateFinding(frame: StoryFrame, finding: Finding | undefined): Caption {
  const { caption, result, findingId, step } = frame;
  // No other place tells the leftovers, or what was assumed.
  const { leftovers, assumed } = caption;
  if (result === 'done' || findingId === undefined)
    return { ...symptomOf(frame), ...(leftovers && { leftovers }), ...(assumed && { assumed }) };

  // A stopped component or node is the event itself.
  const { kind = '', name = '' } = finding?.subject ?? {};
  if (kind === COMPONENT_KIND || kind === 'Node') return caption;

  const isNotSimulated = result === 'notSimulated';
  if (finding && !step.path && !isNotSimulated) return symptomCaption(caption, finding);

  const variant = isNotSimulated ? result : step.path ? 'request' : 'rest';
  return { code: 'problem_hidden', params: { variant, kind, name }, workloads: [] };
}
