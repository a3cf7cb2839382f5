// Groups milestones into the steps of a story: parallel pods share a step, and repeats fold into one.
//
// A wait that the story knows becomes a countdown. The countdown shows how long the wait really took, not its configured length.
import type { WaitReason } from '#protocol/index.ts';
import { groupBy } from '#lib/base/group-by.ts';
import { failedProbeOf } from './exit-captions.ts';
import { MIN_WAIT_US, lastPosition } from './group.ts';
import type { Group, GroupKind } from './group.ts';
import { isOwnedBy, ofType } from './milestone.ts';
import type { Milestone, MilestoneOf, MilestoneType } from './milestone.ts';
import { splitPhases, splitRounds, unblocksController } from './phases.ts';
import { tellsEnding, withEndingStages, withLocalVolumes } from './pod-details.ts';
import { inTellingOrder } from './step-order.ts';

type Merges = Partial<Readonly<Record<MilestoneType, GroupKind>>>;

const DETAILED: Merges = {
  createObject: 'controllers',
  deleteObject: 'controllers',
  scale: 'controllers',
  autoscale: 'controllers',
  cron: 'controllers',
  create: 'controllers',
  delete: 'controllers',
  evict: 'controllers',
  adopt: 'controllers',
  release: 'controllers',
};
const CONDENSED: Merges = {
  ...DETAILED,
  notice: 'launch',
  schedule: 'launch',
  bind: 'launch',
  volume: 'launch',
  sandbox: 'launch',
  network: 'launch',
  init: 'launch',
  sidecar: 'launch',
  pull: 'launch',
  start: 'launch',
};
/** A disk that must move comes between the choice of a node and the start, so the two are told apart. */
const AROUND_DISK: Merges = { ...CONDENSED, notice: 'place', schedule: 'place', bind: 'place' };

/** Milestones that end a deliberate wait. */
const WAITS: Partial<Readonly<Record<MilestoneType, WaitReason>>> = {
  nodeLost: 'nodeGrace',
  evict: 'toleration',
  restart: 'crashBackOff',
  pullFailedAgain: 'pullBackOff',
  ready: 'probe',
  gone: 'termination',
  detach: 'unmount',
  cron: 'schedule',
  autoscale: 'metrics',
  refused: 'timeout',
  takeover: 'lease',
};
const MAX_REPEATS = 2;
const POD_KINDS = /^(?:Pod|Deployment|StatefulSet|DaemonSet|ReplicaSet|ReplicationController|Job)$/;

/** Whether the time before a milestone was spent in the wait that its type can end. */
function endsWait(milestone: Milestone): boolean {
  switch (milestone.type) {
    case 'ready':
      return milestone.isProbed;
    case 'nodeLost':
      return milestone.isSilent;
    case 'restart':
      return milestone.hasBackedOff;
    case 'gone':
      return milestone.isGraceful;
    case 'detach':
      return milestone.isForced;
    case 'refused':
      // A request that was refused did not wait for its answer.
      return milestone.statusCode === 0 || milestone.statusCode >= 500;
    default:
      return true;
  }
}

function waitReasonOf(milestone: Milestone): WaitReason | undefined {
  const { type, sinceUs, waitEndUs } = milestone;
  if (type === 'stop') return milestone.hasHook ? 'preStop' : undefined;
  if (waitEndUs - sinceUs < MIN_WAIT_US || !endsWait(milestone)) return undefined;
  return type === 'autoscale' && milestone.to < milestone.from ? 'stabilization' : WAITS[type];
}

/** Makes one step for each kind of wait, at its first occurrence. It ends just before the activity that ends the wait. */
function waitGroups(milestones: readonly Milestone[]): readonly Group[] {
  const byReason = groupBy(milestones, waitReasonOf);
  return [...byReason].flatMap(([reason, members]) => {
    const [first] = members;
    if (!first) return [];
    const wait = { reason, fromUs: first.sinceUs, untilUs: first.waitEndUs };
    return [
      { kind: 'wait' as const, members: members.filter(({ sinceUs }) => sinceUs < wait.untilUs), toPosition: first.waitEndPosition, wait },
    ];
  });
}

/** Returns a test of whether a probe's failure deserves a step. */
function probeFailureFilter(phase: readonly Milestone[]): (failure: MilestoneOf<'warning'>) => boolean {
  const ready = new Set(ofType(phase, 'ready').map(({ key }) => key));
  const exitsByPod = groupBy(ofType(phase, 'crash', 'crashAgain'), ({ key }) => key);

  return ({ key, cause, position }) => {
    const [exit] = exitsByPod.get(key) ?? [];
    // Probes often fail during startup, so ignore those of a pod that then became ready.
    if (!exit) return !ready.has(key);
    // Any failure but the one that led to the restart would be taken for its cause.
    return position < exit.position && cause.why === failedProbeOf(exit);
  };
}

/** Assigns a milestone to a kind of step, or to undefined if another step already implies it. */
function kindChooser(phase: readonly Milestone[], isCondensed: boolean): (milestone: Milestone) => GroupKind | undefined {
  const keysOf = (...types: readonly MilestoneType[]): ReadonlySet<string> =>
    new Set(phase.filter(({ type }) => types.includes(type)).map(({ key }) => key));
  const [crashed, looping, started, ready] = [keysOf('crash', 'crashAgain'), keysOf('crashAgain'), keysOf('start'), keysOf('ready')];
  const ended = keysOf('crash', 'crashAgain', 'complete');
  const endPositions = new Set(ofType(phase, 'crash', 'complete').map(({ position }) => position));
  const restarted = keysOf('restart');
  const firstStart = phase.find(({ type }) => type === 'start')?.position ?? 0;
  const placed = keysOf('schedule');
  const renewsMirror = ofType(phase, 'store').some(({ kind, verb }) => kind === 'Pod' && verb !== 'create');
  const collects = ofType(phase, 'delete').some(({ isOrphaned }) => isOrphaned);
  const lastCreated = new Map(phase.filter(({ type }) => type === 'create').map(({ workload, position }) => [workload, position]));
  const has = (type: MilestoneType): boolean => phase.some((each) => each.type === type);
  const [creates, losesNode, stops] = [has('create'), has('nodeLost'), has('gone')];
  const isEndingTold = tellsEnding(phase);
  const movesDisk = has('attach') || ofType(phase, 'warning').some(({ cause }) => cause.why === 'multiAttach');
  const merges = !isCondensed ? DETAILED : movesDisk ? AROUND_DISK : CONDENSED;
  const isProbeFailureTold = probeFailureFilter(phase);

  return (milestone) => {
    const { type, key } = milestone;
    // The containers of a static pod run on while its mirror is deleted and created again.
    if (renewsMirror && isOwnedBy(milestone, 'Node') && type !== 'create') return undefined;
    switch (type) {
      case 'setup':
        return undefined;
      case 'revision':
        return milestone.isRendered ? type : undefined;
      case 'ready':
        if (crashed.has(key)) return looping.has(key) || !restarted.has(key) ? undefined : 'restart';
        return started.has(key) && !waitReasonOf(milestone) ? (merges.start ?? 'start') : type;
      case 'start':
        // A container that has ended by its first status is told by its end.
        return merges.start ?? (milestone.containerCount === 1 && endPositions.has(milestone.position) ? undefined : type);
      case 'notReady':
        return losesNode ? 'nodeLost' : ended.has(key) || ready.has(key) ? undefined : type;
      case 'restart':
        return looping.has(key) ? undefined : type;
      case 'warning':
        return milestone.reason === 'Unhealthy' && !isProbeFailureTold(milestone) ? undefined : type;
      case 'unschedulable':
        return placed.has(key) && milestone.why === 'claim' ? undefined : type;
      case 'blocked':
        // A refusal that the same action has cured, as by a ServiceAccount later in the file, is no step.
        return milestone.position < (lastCreated.get(milestone.workload) ?? 0) ? undefined : type;
      case 'gone':
        return (!isEndingTold || collects) && !waitReasonOf(milestone) ? undefined : type;
      case 'endpoints':
        if (isEndingTold && milestone.removedCount > 0) return 'endpointRemoved';
        // A Service is shown only after its pods have had a chance to start.
        return (isCondensed && (creates || stops || losesNode || firstStart > 0)) || milestone.position < firstStart ? undefined : type;
      default:
        return merges[type] ?? type;
    }
  };
}

/** Returns the milestones that come together with the first, as when all replicas crash at their start. */
function firstWave(members: readonly Milestone[]): readonly Milestone[] {
  return members.filter(({ entry }) => entry.deliverUs - (members[0]?.entry.deliverUs ?? 0) < MIN_WAIT_US);
}

/** A repeated failure is told at its first occurrence. */
function groupOf(kind: GroupKind, milestones: readonly Milestone[]): Group {
  const isRepeated = kind === 'warning' || kind === 'blocked' || kind === 'refused';
  const members = isRepeated ? milestones.slice(0, 1) : kind === 'crash' ? firstWave(milestones) : milestones;
  return { kind, members, toPosition: lastPosition(members) };
}

/** Makes the steps of one kind. Containers that end for different causes get a step for each. */
function groupsOf(kind: GroupKind, milestones: readonly Milestone[]): readonly Group[] {
  const isExit = kind === 'crash' || kind === 'crashAgain';
  const parts = isExit ? [...groupBy(ofType(milestones, kind), ({ cause }) => cause).values()] : [milestones];
  return parts.map((part) => groupOf(kind, part));
}

function asksForPods({ verb, kind }: MilestoneOf<'store'>): boolean {
  return (verb === 'create' || (verb === 'update' && kind !== 'Pod')) && POD_KINDS.test(kind);
}

function phaseGroups(phase: readonly Milestone[], isFirst: boolean): readonly Group[] {
  const { head, rounds, gone } = splitRounds(phase);
  // The start of a pod is shown stage by stage only if the action is about it: it stored a pod or a workload, and removed no pod.
  const startsPods = ofType(phase, 'store').some(asksForPods);
  const isCondensed = !isFirst || !startsPods || phase.some(({ type }) => type === 'delete');
  const groups = [...groupBy([...head, ...gone], kindChooser(phase, isCondensed))].flatMap(([kind, members]) => groupsOf(kind, members));
  let total = 0;
  const roundGroups = rounds.map((members, index): Group => {
    total += members.filter(unblocksController).length;
    return { kind: 'round', members, toPosition: lastPosition(members), total, isLast: index === rounds.length - 1 };
  });
  return [...groups, ...roundGroups];
}

/** Returns the steps for the milestones between two positions, in order. No two end at the same position. */
export function groupMilestones(milestones: readonly Milestone[], fromPosition: number, toPosition: number): readonly Group[] {
  const phases = splitPhases(milestones).map((phase) => withEndingStages(withLocalVolumes(phase)));
  const waits = waitGroups(phases.flat());
  const triggers = phases.map((phase) => phase[0]?.type);
  const steps = phases.map((phase, index): readonly Group[] => {
    const trigger = triggers[index];
    const ownWaits = waits.filter(({ members }) => phase.includes(members[0] as Milestone));
    const total = triggers.slice(0, index + 1).filter((each) => each === trigger).length;
    const isPeriodic = trigger === 'autoscale' || trigger === 'cron';
    if (total === 1 || !isPeriodic) return [...ownWaits, ...phaseGroups(phase, index === 0 && !isPeriodic)];
    const isTold = total <= MAX_REPEATS || triggers.lastIndexOf(trigger) === index;
    return isTold ? [...ownWaits, { kind: 'repeat', members: phase, toPosition: lastPosition(phase), total }] : ownWaits;
  });
  const setup = milestones.filter(({ type }) => type === 'setup').map((each) => groupOf('setup', [each]));
  const ordered = inTellingOrder([setup, ...steps], fromPosition).filter((group) => group.toPosition <= toPosition);
  return ordered.map((group, index) => withTrailingWrites(group, milestones, ordered[index + 1]?.toPosition ?? Infinity));
}

/** Extends a step over the status writes that follow it, unless something new begins among them. */
function withTrailingWrites(group: Group, milestones: readonly Milestone[], nextEnd: number): Group {
  const index = milestones.findLastIndex(({ position }) => position <= group.toPosition);
  const burst = milestones[index]?.burst;
  if (group.wait || !burst || burst.lastPosition >= nextEnd) return group;
  const isNews = ({ type, position }: Milestone): boolean => position <= burst.lastPosition && type !== 'endpoints' && type !== 'notReady';
  const next = milestones.slice(index + 1, index + 50).some(isNews);
  return next ? group : { ...group, toPosition: Math.max(group.toPosition, burst.lastPosition) };
}
