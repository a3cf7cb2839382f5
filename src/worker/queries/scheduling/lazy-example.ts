// The modules of lazy-modules.ts import this declaration, so it would form an import circle there.
import { lazyModule } from '#lib/base/lazy-module.ts';

export const exampleCluster = lazyModule(() => import('./example.ts'));
