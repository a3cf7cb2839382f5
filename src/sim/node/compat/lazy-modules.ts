// The grammars of behaviour versions before 4. Only a cluster of such a version downloads them.
import { lazyModule } from '../../../base/lazy-module.ts';

export const olderDockerSyntax = lazyModule(() => import('./docker-syntax.ts'));
export const olderBuildSteps = lazyModule(() => import('./build-steps.ts'));
export const olderKubeadm = lazyModule(() => import('./kubeadm.ts'));
