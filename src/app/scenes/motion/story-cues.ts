// The motion of any view but Cluster: one cue for each story step, in which its messages travel wave by wave.
import { instanceOf } from '#lib/kubernetes/actor-id.ts';
import type { StoryFrame, StoryStep, ViewId } from '#protocol/index.ts';
import type { SectionAnswer } from '#protocol/motion.ts';
import { TURN_MS, turnsUpTo } from '../flow/turns.ts';
import { type CueLengths, type DraftStep, type Motion, type Snapshot, motionOf, scaled } from './motion.ts';
import { PASSING_SHARE, type Pacing, isDweltOn, isPassedOver, lastingAtLeast, withinWantedLength } from './pacing.ts';
import type { Snapshots } from './snapshots.ts';

/** The travel of one wave of messages, and that of an object through the API server's stages. */
const TRAVEL_MS = { wave: 850, apiStages: 1_800 };
/** The sender lights up before its messages leave. The page also draws the step's caption and marks in this time. */
const SAY_MS = 400;
const HOLD_MS = { usual: 600, delivery: 1_500, withoutTravel: 1_100, unseen: 120, wait: 2_000, build: 4_000, boot: 6_000 };
/** The messages arrive within this share of the time in which their caption is read. */
const TRAVEL_SHARE = 0.7;
/** A step that stays inside a closed node has little to show, and gets this share of its length. */
const CLOSED_NODE_SHARE = 0.15;

function travelMsOf({ submission, waves }: StoryStep): number {
  return submission && submission.state !== 'sent' ? TRAVEL_MS.apiStages : waves.length * TRAVEL_MS.wave;
}

/** A step inside a node ends with the waves that report it to the control plane. */
function reportShareOf({ part, waves }: StoryStep): number | undefined {
  const last = waves.findLastIndex((hops) => hops.some(({ from, to }) => instanceOf(to) !== '' && instanceOf(to) === instanceOf(from)));
  return part && last >= 0 ? (last + 1) / waves.length : undefined;
}

/** Before its bindings leave, the scheduler decides about its pods in turn. */
function sayMsOf({ decisions = [] }: StoryStep): number {
  const turns = decisions[0] ? turnsUpTo(decisions, decisions[0]).length : 0;
  return Math.max(SAY_MS, turns * TURN_MS);
}

/** After the call of such a step has arrived, the pod's address or its image's layers travel into the pod. */
export const deliversToPod = ({ part, waves }: StoryStep): boolean => (part === 'network' || part === 'image') && waves.length === 1;

/** Whether a view without messages has anything of a step to show. The last step before the outcome brings whatever is left. */
function isSeenIn(view: ViewId, { step, number, count = 0 }: StoryFrame): boolean {
  return step.view === view || step.wait !== undefined || (view === 'node' && step.part !== undefined) || number >= count - 1;
}

/** An image's layers appear one after another, in the step that says that it has been built. */
export const isBuild = (frame: StoryFrame | undefined): boolean => frame?.caption.code === 'machine_built';

/** The comparison with virtual machines lets both sides start in this step. */
export const isStart = (frame: StoryFrame | undefined): boolean => frame?.caption.code === 'start' || frame?.caption.code === 'startMany';

const comparesMachines = ({ subject }: Pacing): boolean =>
  subject?.things.some((thing) => thing.type === 'part' && thing.kind === 'sharedKernel') === true;

function holdMsOf(frame: StoryFrame, pacing: Pacing): number {
  const { view = 'flow' } = pacing;
  if (isStart(frame) && comparesMachines(pacing)) return HOLD_MS.boot;
  if (view === 'node' && isBuild(frame)) return HOLD_MS.build;
  if (frame.result) return 0;
  if (frame.step.wait) return HOLD_MS.wait;
  if (view === 'flow' && deliversToPod(frame.step)) return HOLD_MS.delivery;
  return view === 'flow' ? HOLD_MS.usual : isSeenIn(view, frame) ? HOLD_MS.withoutTravel : HOLD_MS.unseen;
}

/** Returns the time that an open section needs for a step. If it has `lengths`, they replace those of the step's messages. */
export type SectionTiming = (
  before: SectionAnswer | undefined,
  after: SectionAnswer | undefined,
  frame: StoryFrame,
) => { readonly lengths: CueLengths | undefined; readonly leastMs: number };

type StoryPacing = Pacing & { readonly sectionTiming?: SectionTiming | undefined };

function storyStep(frame: StoryFrame, before: Snapshot, after: Snapshot, pacing: StoryPacing, isPassed: boolean): DraftStep {
  const { view = 'flow' } = pacing;
  const isDwelt = isDweltOn(frame, pacing) && !isPassedOver(frame, pacing) && !isPassed;
  const readingMs = isDwelt && !frame.result ? pacing.readingMs?.(frame) : undefined;

  const travelMs = view === 'flow' ? Math.min(travelMsOf(frame.step), (readingMs ?? Infinity) * TRAVEL_SHARE) : 0;
  const holdMs = readingMs === undefined ? holdMsOf(frame, pacing) : 0;
  const lengths = scaled(
    { sayMs: travelMs > 0 ? sayMsOf(frame.step) : 0, travelMs, holdMs },
    isPassed ? CLOSED_NODE_SHARE : isDwelt ? 1 : PASSING_SHARE,
  );

  const section = pacing.sectionTiming?.(before.section, after.section, frame);
  const timing = section?.lengths ?? { ...lengths, reportShare: reportShareOf(frame.step) };
  const cue = { event: { type: 'story' } as const, before, after, ...timing };
  return lastingAtLeast({ frame, cues: [cue] }, Math.max(readingMs ?? 0, section?.leastMs ?? 0));
}

/** An explainer's stop is one press. It opens a node only if it ends there, or names a step that happens there. */
function keepsNodesClosed(frames: readonly StoryFrame[], { subject, dwellsOn = [] }: Pacing): boolean {
  const isAboutNode = frames.some(({ step, caption }) => step.opensNode && dwellsOn.includes(caption.code));
  return subject !== undefined && !isAboutNode && !frames.at(-1)?.step.opensNode;
}

export function storyMotion({ start, steps }: Snapshots, pacing: StoryPacing): Motion {
  const frames = steps.map(({ frame }) => frame);
  const ends = steps.map(({ reached }) => reached.at(-1)?.snapshot ?? start);
  const isClosed = pacing.view === 'flow' && keepsNodesClosed(frames, pacing);

  const drafts = frames.map((frame, index) => {
    const isPassed = isClosed && reportShareOf(frame.step) === 1;
    const told = frames.slice(0, index + 1).findLast((each) => !isPassedOver(each, pacing)) ?? frame;
    return { ...storyStep(frame, ends[index - 1] ?? start, ends[index] ?? start, pacing, isPassed), told };
  });
  return { ...motionOf(start, withinWantedLength(drafts, pacing)), keepsNodesClosed: isClosed };
}

/** The longest travel of a beat's messages, and the pulse with which they arrive. */
const BEAT_MS = { travel: 450, pulse: 150, leastTravel: 40 };

/** Returns the motion of one beat at the levels that play message by message. */
export function beatMotion(before: Snapshot, after: Snapshot, lengthMs: number): Motion {
  const travelMs = Math.min(BEAT_MS.travel, lengthMs, Math.max(BEAT_MS.leastTravel, lengthMs - BEAT_MS.pulse));
  const cue = { event: { type: 'beat' } as const, before, after, sayMs: 0, travelMs, holdMs: Math.min(BEAT_MS.pulse, lengthMs - travelMs) };
  return motionOf(before, [{ frame: undefined, cues: [cue] }]);
}

const VIEW_STEP_MS = { travel: 900, hold: 900 };

/** Returns the motion through a view's own steps, which change nothing in the cluster. Those before `first` are its start. */
export function viewStepsMotion(snapshot: Snapshot, count: number, pacing: Pacing, first = 1): Motion {
  const drafts = Array.from({ length: count - first }, (_, index): DraftStep => {
    const lengths = { sayMs: 0, travelMs: VIEW_STEP_MS.travel, holdMs: VIEW_STEP_MS.hold };
    return {
      frame: undefined,
      cues: [{ event: { type: 'viewStep', index: first + index }, before: snapshot, after: snapshot, ...lengths }],
    };
  });
  return motionOf(snapshot, withinWantedLength(drafts, pacing));
}

/** Returns the motion through frames of equal length, such as those of two futures. The first frame is its start. */
export function framesMotion(snapshot: Snapshot, count: number, frameMs: number): Motion {
  const cues = Array.from({ length: count - 1 }, (_, index) => {
    const event = { type: 'viewStep', index: index + 1 } as const;
    return { event, before: snapshot, after: snapshot, sayMs: 0, travelMs: frameMs, holdMs: 0 };
  });
  return motionOf(snapshot, [{ frame: undefined, cues }]);
}
