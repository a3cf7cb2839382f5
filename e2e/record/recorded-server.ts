import type { ControlPlaneOptions } from '../real/control-plane.ts';

/** The API server against which the API server's and kubectl's suites are recorded. Answers show these settings. */
export const RECORDED_SERVER = {
  apiServerOnly: true,
  tokens: ['admin-token,admin,admin-uid,system:masters', 'student-token,student,student-uid,students'],
  apiServerFlags: {
    'allow-privileged': 'true',
    'disable-admission-plugins': null,
    'service-account-issuer': 'https://kubernetes.default.svc',
    // The suites' nodes have made-up addresses, to which the API server must never connect. None has an address of this type.
    'kubelet-preferred-address-types': 'ExternalDNS',
  },
} as const satisfies ControlPlaneOptions;
