// Turns the states of a story's stages into one sequence that runs from left to right.
import { RAIL_STAGES, type PodPart, type Rail } from '#protocol/index.ts';

const RUN = RAIL_STAGES.indexOf('run');
const PLUGINS = RAIL_STAGES.indexOf('plugins');

/**
 * Returns the states that the rail draws. `part` is the part of a pod that the step is about.
 *
 * A node goes from the runtime to the plugins and back: sandbox, network, image, container. The rail does not go back, so step 7 lasts
 * from the first call of a plugin until the containers run. A volume is mounted before the sandbox exists, and step 6 is open until then.
 */
export function railSequenceOf(states: Rail['states'], part: PodPart | undefined): Rail['states'] {
  const isBackAtRuntime = states[RUN] === 'active' && states[PLUGINS] === 'done';
  if (isBackAtRuntime) return states.with(RUN, part === 'sandbox' ? 'open' : 'done').with(PLUGINS, 'active');
  if (states[RUN] === 'open' && states[PLUGINS] === 'active' && part === 'network') return states.with(RUN, 'done');

  // After a failure, or when a rollout comes round again, the later steps are still to be finished.
  const current = states.findLastIndex((state) => state === 'active' || state === 'failed');
  return states.map((state, index) => (current >= 0 && index > current ? 'todo' : state));
}
