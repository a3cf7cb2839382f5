// The actors that a federation adds. They belong to no cluster.
export const FEDERATION = 'federation';
export const KARMADA_CONTROLLER_MANAGER = 'karmada-controller-manager';
export const KARMADA_SCHEDULER = 'karmada-scheduler';
/** Visitors who come through a load balancer in front of all member clusters. */
export const GLOBAL_VISITORS = 'visitors/global';
