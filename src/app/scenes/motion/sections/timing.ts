// Gives a story step the time that the open section needs for what travels in it.
import { SECOND_US } from '#lib/base/time.ts';
import type { StoryFrame } from '#protocol/index.ts';
import type { SectionAnswer } from '#protocol/motion.ts';
import { sectionChangeMs } from '../section-changes.ts';
import type { SectionTiming } from '../story-cues.ts';
import { federationLegs } from './federation.ts';
import { logLegs } from './logs.ts';
import { metricsLegs } from './metrics.ts';
import type { Leg } from './transfer.ts';

const LEG_MS = 1_300;
const HOLD_MS = 400;
/** The cluster's time runs through the load's picture at this pace, unless a step would then take longer than `mostMs`. */
const LOAD = { msPerSecond: 70, mostMs: 6_000 };

export function legsOf(
  before: SectionAnswer | undefined,
  after: SectionAnswer | undefined,
  frame: StoryFrame,
): readonly Leg<SectionAnswer>[] {
  if (before?.type === 'logPipeline' && after?.type === 'logPipeline') return logLegs(before, after, frame);
  if (before?.type === 'dashboardMetrics' && after?.type === 'dashboardMetrics') return metricsLegs(before, after, frame);
  return before?.type === 'federation' && after?.type === 'federation' ? federationLegs(before, after, frame) : [];
}

export const sectionTiming: SectionTiming = (before, after, frame) => {
  if (before?.type === 'apiLoad' && after?.type === 'apiLoad') {
    const travelMs = Math.min(LOAD.mostMs, ((after.nowUs - before.nowUs) / SECOND_US) * LOAD.msPerSecond);
    return { lengths: { sayMs: 0, travelMs, holdMs: 0 }, leastMs: 0 };
  }

  const { length } = legsOf(before, after, frame);
  const lengths = length > 0 ? { sayMs: 0, travelMs: length * LEG_MS, holdMs: HOLD_MS } : undefined;
  return { lengths, leastMs: sectionChangeMs(before, after) };
};
