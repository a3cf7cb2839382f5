import { lazyModule } from '../../../../base/lazy-module.ts';

export const dockerCli = lazyModule(() => import('./docker.ts'));
