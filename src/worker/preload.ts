// Downloads what a session is likely to need next, so that later commands neither wait for it nor are replayed.
import type { LazyModule } from '../base/lazy-module.ts';
import { imageLayouts } from '../sim/software/lazy-modules.ts';
import { DEFERRED } from './all-deferred.ts';
import { queries } from './lazy-modules.ts';

/** The first story asks queries while it plays, so they must not share the link with the larger download. */
const STAGES: readonly (readonly LazyModule[])[] = [[queries], [imageLayouts, ...DEFERRED]];

/** A failure is reported by the first command that needs the module. */
export async function preloadModules(): Promise<void> {
  for (const stage of STAGES) await Promise.allSettled(stage.map((module) => module.load()));
}
