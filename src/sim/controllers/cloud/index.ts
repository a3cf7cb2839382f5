// cloud-controller-manager: what of Kubernetes speaks to a cloud. Here that is the service controller; machines come and go by
// themselves, and have their addresses from the beginning. On bare metal nobody runs it, and Services stay pending.
import { managerActor } from '../controller-manager.ts';
import type { ControllerManagerState } from '../controller-manager.ts';
import type { Actor } from '../../kernel/actor.ts';
import { CLOUD_CONTROLLER_MANAGER, LOAD_BALANCER } from '../../wire/actors.ts';
import { serviceController } from './service-controller.ts';

const manager = managerActor({
  kind: CLOUD_CONTROLLER_MANAGER,
  controllers: [serviceController],
  credentials: { user: 'system:cloud-controller-manager', groups: ['system:masters', 'system:authenticated'] },
  takes: (flag) => /^(concurrent-service-syncs|controllers|kube-api-.*|leader-elect.*|use-service-account-credentials)$/.test(flag),
});

export const cloudControllerManager: Actor<ControllerManagerState> = {
  ...(manager as Actor<ControllerManagerState>),
  // There is one of it: nobody has to be elected.
  init: (id, args) => manager.init(id, { flags: { 'leader-elect': 'false', ...(args as { readonly flags?: object } | undefined)?.flags } }),
  receive(state, message, ctx) {
    if (message.type === 'start' && !ctx.exists(LOAD_BALANCER)) ctx.spawn(LOAD_BALANCER);
    (manager as Actor<ControllerManagerState>).receive(state, message, ctx);
  },
};
