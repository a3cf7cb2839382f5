import { lazyModule } from '../../../base/lazy-module.ts';

export const explorers = await lazyModule(/"type":"(?:etcdKeys|apiExchange|controllerLoop|raft)"/, () => import('./index.ts'));
