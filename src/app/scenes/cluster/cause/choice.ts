// Says which of an action's events the Cluster picture asks the worker for.
import type { CauseChoice, CauseKind, NamedCause } from '#protocol/cluster-cause.ts';
import type { PodPart, StoryFrame } from '#protocol/story.ts';

const KINDS_OF_PARTS: Readonly<Partial<Record<PodPart, readonly CauseKind[]>>> = {
  image: ['pull'],
  probe: ['probe'],
  teardown: ['signal'],
};

function kindsOf({ step, caption }: StoryFrame): readonly CauseKind[] {
  if (caption.code === 'autoscale') return ['autoscale'];
  if (step.decisions?.length) return ['schedule'];
  return (step.part && KINDS_OF_PARTS[step.part]) ?? [];
}

interface Playback {
  /** The story step on screen. At the deeper levels there is only that of the outcome. */
  readonly frame: StoryFrame | undefined;
  readonly isStoryLevel: boolean;
  /** The event that a demo's chapter is about, and whether playback has reached that chapter's stop. */
  readonly named: NamedCause | undefined;
  readonly isAtStop: boolean;
}

export function causeChoice({ frame, isStoryLevel, named, isAtStop }: Playback): CauseChoice {
  const isUnderWay = frame ? frame.result === undefined : !isStoryLevel;
  if (!isUnderWay) return { named };

  const step = { kinds: frame ? kindsOf(frame) : [], focus: frame?.step.focus ?? [] };
  return { named: isAtStop || named?.kind === 'none' ? named : undefined, step };
}
