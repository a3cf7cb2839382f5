// cloud-controller-manager. Only its service controller is modelled: nodes are added and removed independently and start with their
// addresses. On bare metal it does not run, and LoadBalancer Services stay pending.
import { managerActor } from '../controller-manager.ts';
import type { ControllerManagerArgs, ControllerManagerState } from '../controller-manager.ts';
import type { Actor } from '../../kernel/actor.ts';
import { CLOUD_CONTROLLER_MANAGER, LOAD_BALANCER } from '../../wire/actors.ts';
import { serviceController } from './service-controller.ts';

const manager = managerActor({
  kind: CLOUD_CONTROLLER_MANAGER,
  controllers: [serviceController],
  credentials: { user: 'system:cloud-controller-manager', groups: ['system:masters', 'system:authenticated'] },
  acceptsFlag: (flag) => /^(concurrent-service-syncs|controllers|kube-api-.*|leader-elect.*|use-service-account-credentials)$/.test(flag),
});

export const cloudControllerManager: Actor<ControllerManagerState> = {
  ...(manager as Actor<ControllerManagerState>),
  // There is only one instance, so leader election is off by default.
  init(id, args) {
    const given = (args ?? {}) as ControllerManagerArgs;
    return manager.init(id, { ...given, flags: { 'leader-elect': 'false', ...given.flags } });
  },
  receive(state, message, ctx) {
    if (message.type === 'start' && !ctx.exists(LOAD_BALANCER)) ctx.spawn(LOAD_BALANCER);
    (manager as Actor<ControllerManagerState>).receive(state, message, ctx);
  },
};
