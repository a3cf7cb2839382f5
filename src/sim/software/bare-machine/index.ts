// Bare machines and kubeadm. Loaded only for a cluster that starts without a control plane.
export { setupActor } from './control-plane.ts';
export { kubeadmClient } from './kubeadm-client.ts';
export { receiveOnBareMachine } from './machine.ts';
