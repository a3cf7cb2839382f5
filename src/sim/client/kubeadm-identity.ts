import { type KubernetesVersion, userAgentOf } from '#lib/kubernetes/version.ts';
import type { Identity } from './client.ts';

/** The identity of kubeadm on a machine, and of the installer that stands in for it in a ready cluster. */
export const kubeadmIdentity = (kubernetes: KubernetesVersion): Identity => ({
  userAgent: userAgentOf('kubeadm', kubernetes),
  qps: 0,
  burst: 0,
  credentials: { user: 'kubernetes-admin', groups: ['system:masters', 'system:authenticated'] },
});
