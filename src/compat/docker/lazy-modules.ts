import { lazyModule } from '../../base/lazy-module.ts';

export const olderDockerCli = lazyModule(() => import('./cli.ts'));
