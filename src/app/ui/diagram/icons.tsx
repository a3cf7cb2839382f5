// Icons for kinds of object and for components. Each is one stroked path in a square of 16 units.
import { kindOf } from '#lib/kubernetes/actor-id.ts';
import styles from './icons.module.css';

const SHIELD = 'M8 1.8 13.5 3.8v4.4c0 3-2.4 5-5.5 6.2-3.1-1.2-5.5-3.2-5.5-6.2V3.8Z';
const DISK = 'M3 4a5 2 0 0 1 10 0v8a5 2 0 0 1-10 0ZM3 4a5 2 0 0 0 10 0';
const REPLICAS = 'M2 7h7v7H2ZM4.5 4.5h7v7M7 2h7v7';
const ADDRESSES = 'M2 4h8M2 8h8M2 12h8M13 4h1M13 8h1M13 12h1';
const ROLE = 'M3 2.5h10v11H3ZM5.5 8.2l1.8 1.8 3.2-4';
const BINDING = 'M6 11H4.5a3 3 0 0 1 0-6H6M10 5h1.5a3 3 0 0 1 0 6H10M5.5 8h5';
const PERSON = 'M8 2a2.7 2.7 0 1 1 0 5.4A2.7 2.7 0 0 1 8 2ZM3 14a5 4 0 0 1 10 0Z';
const GAUGE = 'M2.9 13a6.2 6.2 0 1 1 10.2 0ZM8 10l2.5-3.3';
const OTHER_KIND = 'M3.5 2h6l3 3v9h-9ZM6 8h4M6 11h4';

const KINDS: Readonly<Record<string, string>> = {
  Pod: 'M5.5 3.8h5a4.2 4.2 0 0 1 0 8.4h-5a4.2 4.2 0 0 1 0-8.4ZM5.2 7.4h1.2v1.2H5.2ZM9.6 7.4h1.2v1.2H9.6Z',
  Container: 'M1.8 4h12.4v8H1.8ZM5 6.5v3M8 6.5v3M11 6.5v3',
  Image: 'M2 10h12v3.5H2ZM3.5 10V6.5h9V10M5 6.5V3h6v3.5',
  Volume: DISK,
  Node: 'M2 2.5h12v11H2ZM2 8h12M4.5 5.3h1M4.5 10.7h1',
  Namespace: 'M2 5V2h3M11 2h3v3M14 11v3h-3M5 14H2v-3M7.5 2h1M7.5 14h1M2 7.5v1M14 7.5v1',
  Deployment: 'M2 9.5h4.5V14H2ZM9.5 9.5H14V14H9.5ZM4 6.5c0-5.5 7.8-5.5 7.8 0M9.6 4.8l2.2 2 2-2.2',
  ReplicaSet: REPLICAS,
  ReplicationController: REPLICAS,
  StatefulSet: 'M2 14v-4h4V6h4V2h4v12ZM6 10v4M10 6v8',
  DaemonSet: 'M2.5 5h4v4h-4ZM9.5 5h4v4h-4ZM2 12h4.8M9.2 12H14',
  Job: 'M3.5 14V2.5H13l-2 3.2L13 9H3.5',
  CronJob: 'M8 2a6 6 0 1 1 0 12A6 6 0 0 1 8 2ZM8 4.8V8l2.4 1.5',
  HorizontalPodAutoscaler: 'M6.5 4h3v8h-3ZM3.5 5.8 1.5 8l2 2.2M12.5 5.8l2 2.2-2 2.2',
  PodDisruptionBudget: 'M2 8.5a6 6 0 0 1 12 0ZM8 8.5v4a1.5 1.5 0 0 1-3 0',
  Service: 'M6.2 8a2.2 2.2 0 1 1-4.4 0 2.2 2.2 0 0 1 4.4 0H14M7 8l4-5h3M7 8l4 5h3',
  Endpoints: ADDRESSES,
  EndpointSlice: ADDRESSES,
  Ingress: 'M8 2.5h5.5v11H8M1.8 8H10M7.5 5.5 10 8l-2.5 2.5',
  NetworkPolicy: SHIELD,
  ConfigMap: 'M2 5h12M2 11h12M5.5 2.8v4.4M10.5 8.8v4.4',
  Secret: 'M2 10.8a3.2 3.2 0 1 0 6.4 0 3.2 3.2 0 0 0-6.4 0M7.5 8.5l6-6M11.2 4.8l2.2 2.2',
  PersistentVolume: DISK,
  PersistentVolumeClaim: 'M1.8 3.5h12.4v3a1.5 1.5 0 0 0 0 3v3H1.8v-3a1.5 1.5 0 0 0 0-3ZM6.2 6.7h3.6M6.2 9.3h3.6',
  StorageClass: 'M2 2h6l6 6-6 6-6-6ZM5.2 5.3h.3',
  ServiceAccount: PERSON,
  User: PERSON,
  Group: PERSON,
  Role: ROLE,
  ClusterRole: ROLE,
  RoleBinding: BINDING,
  ClusterRoleBinding: BINDING,
  ResourceQuota: GAUGE,
  LimitRange: GAUGE,
};

/** Returns the kind's resource name, such as `networkpolicies` or `ingresses`. */
function resourceOf(kind: string): string {
  if (kind === 'Endpoints') return 'endpoints';
  return `${kind.toLowerCase().replace(/y$/, 'ie').replace(/s$/, 'se')}s`;
}

const PATH_BY_KIND: ReadonlyMap<string, string> = new Map(Object.entries(KINDS));
const KIND_BY_RESOURCE: ReadonlyMap<string, string> = new Map(Object.keys(KINDS).map((kind) => [resourceOf(kind), kind]));

const COMPONENTS = {
  user: 'M5.2 4.8a2.8 2.8 0 1 0 5.6 0 2.8 2.8 0 1 0-5.6 0M2.5 14.2a5.5 4.6 0 0 1 11 0Z',
  kubectl: 'M1.8 2.8h12.4v10.4H1.8ZM4.5 6l2 2-2 2M8.5 10.3h3',
  apiserver: 'M8 5a3 3 0 1 1 0 6 3 3 0 0 1 0-6ZM8 5V1.8M8 11v3.2M5 8H1.8M11 8h3.2M6.5 1.8h3M6.5 14.2h3M1.8 6.5v3M14.2 6.5v3',
  etcd: 'M2 2.5h12v11H2ZM2 6.2h12M2 9.8h12M6 2.5v11',
  scheduler: 'M8 1.8v7M5.5 6.3 8 8.8l2.5-2.5M1.8 11v3h12.4v-3M5.9 11v3M10.1 11v3',
  controllers: 'M2.7 6.5a5.5 5.5 0 0 1 10.3-.8M13.5 2.5V6H10M13.3 9.5a5.5 5.5 0 0 1-10.3.8M2.5 13.5V10H6',
  kubelet: 'M1.5 12.5h13M3 12.5v-3a5 5 0 0 1 3.5-4.8M13 12.5v-3a5 5 0 0 0-3.5-4.8M6.5 8V3.2h3V8',
  runtime: 'M8 1.5l5.7 3.2v6.6L8 14.5l-5.7-3.2V4.7ZM6.7 5.8v4.4L10.2 8Z',
  cni: 'M3.5 5h9v2a4.5 4.2 0 0 1-9 0ZM6 5V1.8M10 5V1.8M8 11.2v3.2',
  csi: 'M3.5 3.5a4.5 1.7 0 0 1 9 0V9a4.5 1.7 0 0 1-9 0ZM3.5 3.5a4.5 1.7 0 0 0 9 0M8 10.7V14M3 14h10',
  proxy: 'M1.8 8H5l3.5-4H14M5 8l3.5 4H14M12 2l2 2-2 2M12 10l2 2-2 2',
} as const;

export type IconComponent = keyof typeof COMPONENTS;

const COMPONENT_BY_ACTOR: ReadonlyMap<string, IconComponent> = new Map([
  ['kubectl', 'kubectl'],
  ['kube-apiserver', 'apiserver'],
  ['etcd', 'etcd'],
  ['kube-scheduler', 'scheduler'],
  ['kube-controller-manager', 'controllers'],
  ['cloud-controller-manager', 'controllers'],
  ['kubelet', 'kubelet'],
  ['container-runtime', 'runtime'],
  ['cni', 'cni'],
  ['csi-node', 'csi'],
  ['csi-controller', 'csi'],
  ['kube-proxy', 'proxy'],
]);

function Drawing({ name, path }: { readonly name: string; readonly path: string }): React.JSX.Element {
  return (
    <svg className={styles['icon']} viewBox="0 0 16 16" aria-hidden data-icon={name}>
      <path d={path} />
    </svg>
  );
}

/** Draws a kind of object, or a `Container`, `Image` or `Volume`. A kind without an icon of its own is drawn as a document. */
export function KindIcon({ kind }: { readonly kind: string }): React.JSX.Element {
  return <Drawing name={kind} path={PATH_BY_KIND.get(kind) ?? OTHER_KIND} />;
}

/** Draws the kind of the object with this key, such as `deployments.apps/default/web`. */
export function ObjectIcon({ objectKey }: { readonly objectKey: string }): React.JSX.Element {
  const [resource = ''] = objectKey.split(/[./]/, 1);
  return <KindIcon kind={KIND_BY_RESOURCE.get(resource) ?? resource} />;
}

export function ComponentIcon({ component }: { readonly component: IconComponent }): React.JSX.Element {
  return <Drawing name={component} path={COMPONENTS[component]} />;
}

/** Draws the component with this actor id, such as `kubelet/node-1`, if it has an icon. */
export function ActorIcon({ actor }: { readonly actor: string }): React.ReactNode {
  const component = COMPONENT_BY_ACTOR.get(kindOf(actor));
  return component && <ComponentIcon component={component} />;
}
