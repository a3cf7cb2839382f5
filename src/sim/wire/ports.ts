// Well-known ports.

/** The kubelet's TLS port, and its health check port, which listens on localhost only. */
export const KUBELET_PORT = 10_250;
export const HEALTH_PORT = 10_248;
