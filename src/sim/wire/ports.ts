// Well-known ports.

/** Where the kubelet listens: for all with TLS, and on the machine's own localhost for its health alone. */
export const KUBELET_PORT = 10_250;
export const HEALTH_PORT = 10_248;
