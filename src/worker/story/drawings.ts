// Decides what the Flow view draws for each step: the submitted object, the scheduler's decisions, and the pod that the story follows.
import type { PodDecision, PodPart, StepDrawing, Submission, WaitReason } from '#protocol/index.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import type { ApiRequest } from '#sim/wire/api.ts';
import { tracedAttempts } from '../reading/decisions.ts';
import { patchedField } from '../reading/patched-field.ts';
import { distinct, submittedObjects } from './choice.ts';
import type { Group, GroupKind } from './group.ts';
import { ofType } from './milestone.ts';
import type { Milestone, MilestoneOf, WarningReason } from './milestone.ts';

const PARTS: Partial<Readonly<Record<GroupKind | WaitReason, PodPart>>> = {
  volume: 'volume',
  sandbox: 'sandbox',
  network: 'network',
  init: 'init',
  sidecar: 'sidecar',
  pull: 'image',
  pullFailed: 'image',
  pullBackOff: 'image',
  pullFailedAgain: 'image',
  start: 'container',
  crash: 'container',
  crashBackOff: 'container',
  crashAgain: 'container',
  restart: 'container',
  complete: 'container',
  probe: 'probe',
  ready: 'probe',
  endpoints: 'endpoint',
  endpointRemoved: 'endpoint',
  preStop: 'container',
  stop: 'container',
  termination: 'container',
  teardown: 'teardown',
};
const WARNING_PARTS: Partial<Readonly<Record<WarningReason, PodPart>>> = {
  FailedMount: 'volume',
  FailedAttachVolume: 'volume',
  FailedCreatePodSandBox: 'sandbox',
  CreateContainerConfigError: 'container',
  Unhealthy: 'probe',
};
/** These steps keep a node open, but do not open one: in a rollout they are about all the pods. */
const CONTINUING: ReadonlySet<GroupKind | WaitReason> = new Set(['probe', 'ready', 'complete', 'termination', 'endpoints']);
/** Not every pod has these stages. The story stays with its pod, and only names those that do. */
const OPTIONAL: ReadonlySet<GroupKind | WaitReason> = new Set(['volume', 'init', 'sidecar', 'probe', 'ready']);
const MAX_PODS = 200;

const topicOf = ({ kind, wait }: Group): GroupKind | WaitReason => wait?.reason ?? kind;
const podsOf = ({ members }: Group): readonly string[] => distinct(members.map(({ key }) => key)).filter((key) => key.startsWith('pods/'));

function partOf(group: Group): PodPart | undefined {
  const [first] = group.members;
  return group.kind === 'warning' && first?.type === 'warning' ? WARNING_PARTS[first.reason] : PARTS[topicOf(group)];
}

/**
 * Returns the pods of a story. The pod with the most steps on its node comes first, because it has the most to show. Among equals, that is
 * the pod whose decision teaches most, so that the story stays with it after the Schedule step.
 */
function rankPods(groups: readonly Group[]): readonly string[] {
  const steps = new Map(groups.flatMap(decisionsOf).map(({ key }) => [key, 0]));
  for (const group of groups) for (const key of podsOf(group)) steps.set(key, (steps.get(key) ?? 0) + (partOf(group) ? 1 : 0));
  return [...steps].sort(([, a], [, b]) => b - a).map(([key]) => key);
}

/** Returns the first and the last step in which a node is open. They form one range, so that the layout changes only twice. */
function openRange(groups: readonly Group[]): readonly [first: number, last: number] {
  const opens = (group: Group): boolean => partOf(group) !== undefined && !CONTINUING.has(topicOf(group));
  let last = groups.findLastIndex(opens);
  if (last < 0) return [-1, -1];
  for (const group of groups.slice(last + 1)) {
    if (!partOf(group)) break;
    last++;
  }
  return [groups.findIndex(opens), last];
}

/** Returns the decisions of a step, beginning with the one that teaches most. */
function decisionsOf({ kind, members }: Group): readonly PodDecision[] {
  if (kind !== 'schedule' && kind !== 'unschedulable') return [];
  const latest = new Map(ofType(members, kind).map((each) => [each.key, each]));
  const ranked = [...latest.values()].sort((a, b) => (a.attempt?.rank ?? 0) - (b.attempt?.rank ?? 0));
  return ranked.map(({ key, node, attempt }) => ({ key, node, messageId: attempt?.messageId ?? 0 }));
}

/** Returns the decisions about pods that stay Pending, if they are made by the end of a Schedule step but are told after it. */
function failuresDuring(step: Group, groups: readonly Group[]): readonly PodDecision[] {
  if (step.kind !== 'schedule') return [];

  const placed = new Set(groups.flatMap(({ members }) => ofType(members, 'schedule')).map(({ key }) => key));
  const later = groups.slice(groups.indexOf(step) + 1).flatMap(({ members }) => ofType(members, 'unschedulable'));
  const members = later.filter(({ key, attempt }) => !placed.has(key) && attempt && attempt.position <= step.toPosition);
  return decisionsOf({ ...step, kind: 'unschedulable', members });
}

/** Returns the last attempt at a pod that is still Pending, for the outcome to draw. */
export function latestDecision(kernel: Kernel, key: string): readonly PodDecision[] {
  const attempt = tracedAttempts(kernel, (pod) => `pods/${pod}` === key, kernel.nowUs).at(-1);
  return attempt ? [{ key, node: '', messageId: attempt.id }] : [];
}

function disksOf({ kind, members }: Group): StepDrawing['disks'] {
  return kind === 'attach' || kind === 'detach'
    ? { change: kind, nodes: distinct(ofType(members, kind).map(({ node }) => node)) }
    : undefined;
}

function describeSubmission(state: Submission['state'], { kind, name, verb }: MilestoneOf<'submit' | 'store'>, count: number): Submission {
  return { state, kind, name, count, isCreation: verb === 'create', isDeletion: verb === 'delete' || verb === 'terminate' };
}

/** Returns the field that the user's only request patches. The values of a Secret are not shown. */
function submittedField(episode: readonly Milestone[]): string | undefined {
  const [request, other] = ofType(episode, 'submit');
  const isShown = request?.verb === 'patch' && request.kind !== 'Secret' && !other;
  return isShown ? patchedField((request.entry.body as ApiRequest).body) : undefined;
}

/** Returns the object that a step sends, stores or refuses. */
export function submissionOf({ kind, members }: Group, episode: readonly Milestone[]): Submission | undefined {
  if (kind === 'submit' || kind === 'store') {
    const { leading, count } = submittedObjects(members, episode);
    return leading && { ...describeSubmission(kind === 'submit' ? 'sent' : 'stored', leading, count), field: submittedField(episode) };
  }

  const [refusal] = members;
  if (kind !== 'refused' || refusal?.type !== 'refused' || refusal.statusCode === 0) return undefined;
  const request = ofType(episode, 'submit').findLast(({ position }) => position < refusal.position);
  return request && { ...describeSubmission('refused', request, 1), stage: refusal.stage };
}

export function drawingsOf(groups: readonly Group[]): readonly StepDrawing[] {
  const ranked = rankPods(groups);
  const [firstOpen, lastOpen] = openRange(groups);
  return groups.map((group, index): StepDrawing => {
    const opensNode = index >= firstOpen && index <= lastOpen;
    const part = partOf(group);
    // A step about something else leaves the open pod on screen.
    const own = new Set(opensNode && !part ? [] : podsOf(group));
    if (opensNode && OPTIONAL.has(topicOf(group))) own.add(ranked[0] ?? '');
    const notice = groups.slice(index + 1).find(({ kind }) => kind === 'notice');
    const isScheduling = groups.slice(0, index + 1).some(({ kind }) => kind === 'preempt' || kind === 'unschedulable');
    const unnoticed = notice && !isScheduling ? podsOf(notice) : [];
    // The chosen nodes stay in view while the pods wait for their volumes.
    const previous = group.kind === 'provision' ? groups[index - 1] : undefined;
    const decisions =
      previous?.kind === 'schedule'
        ? decisionsOf(previous).map((each) => ({ ...each, messageId: 0 }))
        : [...failuresDuring(group, groups), ...decisionsOf(group)];
    const ownPods = own.size > 0 ? ranked.filter((key) => own.has(key)) : ranked;
    const pods = distinct([...decisions.map(({ key }) => key), ...ownPods]);
    return { opensNode, part, pods: pods.slice(0, MAX_PODS), decisions, disks: disksOf(group), unnoticed };
  });
}
