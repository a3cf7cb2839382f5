// The parts of the simulator that the page's worker downloads on first use.
import { lazyModule } from '#lib/base/lazy-module.ts';

export const ingress = lazyModule(() => import('./addons/ingress-nginx/index.ts'));
export const gateway = lazyModule(() => import('./addons/nginx-gateway/index.ts'));
export const deviceDriver = lazyModule(() => import('./addons/dra-example-driver/index.ts'));
export const operator = lazyModule(() => import('./addons/website-operator/index.ts'));
export const nfs = lazyModule(() => import('./addons/nfs-provisioner/index.ts'));
export const dashboard = lazyModule(() => import('./addons/dashboard/index.ts'));
export const logging = lazyModule(() => import('./addons/logging/index.ts'));
export const clusterSetup = lazyModule(() => import('./software/bare-machine/index.ts'));
export const nodeAdmin = lazyModule(() => import('./software/system/index.ts'));
export const seats = lazyModule(() => import('./seats/index.ts'));
export const apiBalancer = lazyModule(() => import('./addons/api-load-balancer.ts'));
export const controlPlaneMachines = lazyModule(() => import('./control-plane-machines.ts'));
