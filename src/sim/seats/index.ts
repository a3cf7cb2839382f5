export { receiveAsController } from './controller.ts';
export { receiveAsKubelet } from './kubelet.ts';
export { receiveAsScheduler } from './scheduler.ts';
