import { ComponentIcon } from '../../diagram/icons.tsx';
import type { IconComponent } from '../../diagram/icons.tsx';

const ICONS: Readonly<Record<string, IconComponent>> = {
  kubectl: 'kubectl',
  'kube-apiserver': 'apiserver',
  etcd: 'etcd',
  'kube-scheduler': 'scheduler',
  'kube-controller-manager': 'controllers',
  kubelet: 'kubelet',
  'container-runtime': 'runtime',
  cni: 'cni',
  'csi-node': 'csi',
};

/** Returns the icon of a kind of actor, if it has one. */
export function iconOf(kind: string): React.ReactNode {
  const component = ICONS[kind];
  return component && <ComponentIcon component={component} />;
}
