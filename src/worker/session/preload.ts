// Downloads what a session is likely to need next, so that later commands neither wait for it nor are replayed.
import type { LazyModule } from '#lib/base/lazy-module.ts';
import type { ExpectedCommands } from '#protocol/index.ts';
import { imageLayouts } from '#sim/software/lazy-modules.ts';
import { allKubectlCommands } from '#workstation/lazy-kubectl.ts';
import { commands } from '#workstation/lazy-modules.ts';
import { LAZY_RULES } from '../diagnosis/lazy-modules.ts';
import { queries } from './lazy-modules.ts';
import { expectedNeeds } from './needs.ts';
import { stories } from '../story/lazy-storyteller.ts';

/** A failure is reported by the first command that needs the module. */
const load = (modules: readonly LazyModule[]): Promise<unknown> => Promise.allSettled(modules.map((module) => module.load()));

/** Downloads what an Apply needs but the boot does not, so that it can arrive while the cluster boots. */
export const preloadFirstAction = (): Promise<unknown> => load([commands, stories]);

/** The first story asks queries while it plays, and a lesson's goals run kubectl. Any request or ending container may read an image's files. */
export const preloadModules = (): Promise<unknown> => load([queries, allKubectlCommands, imageLayouts, ...LAZY_RULES]);

export const preloadExpected = (expected: ExpectedCommands): Promise<unknown> => load(expectedNeeds(expected));
