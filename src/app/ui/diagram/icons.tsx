// Icons for kinds of object and for components. A kind with an outline is its `Shape`, and an actor is its `ActorFigure`.
// Any other icon is one stroked path in a square of 16 units.
import { kindOf } from '#lib/kubernetes/actor-id.ts';
import styles from './icons.module.css';
import { ActorFigure, type ActorKind } from './shapes/ActorFigure.tsx';
import { Shape, type ShapeKind, type ShapeProps } from './shapes/Shape.tsx';

const SHAPE_BY_KIND: ReadonlyMap<string, ShapeKind> = new Map([
  ['Pod', 'pod'],
  ['Container', 'container'],
  ['Service', 'service'],
  ['Ingress', 'ingress'],
  ['NetworkPolicy', 'policy'],
  ['Volume', 'volume'],
  ['PersistentVolume', 'volume'],
  ['PersistentVolumeClaim', 'claim'],
  ['ConfigMap', 'configMap'],
  ['Secret', 'secret'],
  ['ServiceAccount', 'identity'],
  ['User', 'identity'],
  ['Group', 'identity'],
  ['Role', 'permission'],
  ['ClusterRole', 'permission'],
  ['RoleBinding', 'binding'],
  ['ClusterRoleBinding', 'binding'],
  ['ResourceQuota', 'quota'],
]);

const SHAPE_BY_VOLUME_TYPE: ReadonlyMap<string, ShapeKind> = new Map([
  ['configMap', 'configMap'],
  ['secret', 'secret'],
  ['hostPath', 'directory'],
]);

const REPLICAS = 'M2 7h7v7H2ZM4.5 4.5h7v7M7 2h7v7';
const ADDRESSES = 'M2 4h8M2 8h8M2 12h8M13 4h1M13 8h1M13 12h1';
const OTHER_KIND = 'M3.5 2h6l3 3v9h-9ZM6 8h4M6 11h4';

const KINDS: Readonly<Record<string, string>> = {
  Image: 'M2 10h12v3.5H2ZM3.5 10V6.5h9V10M5 6.5V3h6v3.5',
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
  Endpoints: ADDRESSES,
  EndpointSlice: ADDRESSES,
  StorageClass: 'M2 2h6l6 6-6 6-6-6ZM5.2 5.3h.3',
  LimitRange: 'M2.9 13a6.2 6.2 0 1 1 10.2 0ZM8 10l2.5-3.3',
};

/** Returns the kind's resource name, such as `networkpolicies` or `ingresses`. */
function resourceOf(kind: string): string {
  if (kind === 'Endpoints') return 'endpoints';
  return `${kind.toLowerCase().replace(/y$/, 'ie').replace(/s$/, 'se')}s`;
}

const PATH_BY_KIND: ReadonlyMap<string, string> = new Map(Object.entries(KINDS));
const KIND_BY_RESOURCE: ReadonlyMap<string, string> = new Map(
  [...PATH_BY_KIND.keys(), ...SHAPE_BY_KIND.keys()].map((kind) => [resourceOf(kind), kind]),
);

const COMPONENTS = {
  user: 'M5.2 4.8a2.8 2.8 0 1 0 5.6 0 2.8 2.8 0 1 0-5.6 0M2.5 14.2a5.5 4.6 0 0 1 11 0Z',
  cni: 'M3.5 5h9v2a4.5 4.2 0 0 1-9 0ZM6 5V1.8M10 5V1.8M8 11.2v3.2',
  csi: 'M3.5 3.5a4.5 1.7 0 0 1 9 0V9a4.5 1.7 0 0 1-9 0ZM3.5 3.5a4.5 1.7 0 0 0 9 0M8 10.7V14M3 14h10',
  proxy: 'M1.8 8H5l3.5-4H14M5 8l3.5 4H14M12 2l2 2-2 2M12 10l2 2-2 2',
} as const;

const FIGURES = {
  kubectl: 'client',
  apiserver: 'apiServer',
  etcd: 'etcd',
  scheduler: 'scheduler',
  controllers: 'controllers',
  kubelet: 'kubelet',
  runtime: 'runtime',
} as const satisfies Record<string, ActorKind>;

export type IconComponent = keyof typeof COMPONENTS | keyof typeof FIGURES;

const hasFigure = (component: IconComponent): component is keyof typeof FIGURES => component in FIGURES;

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

type ShapeState = Pick<ShapeProps, 'look' | 'version' | 'isAssumed' | 'containers' | 'readyContainers' | 'isAbsent'>;

/** Draws a shape at the size of the text around it. A card enlarges the one in its heading. */
export function ShapeIcon(props: ShapeState & { readonly kind: ShapeKind }): React.JSX.Element {
  return <Shape {...props} className={styles['shape']} data-icon={props.kind} />;
}

/** Draws a kind of object, or a `Container`, `Image` or `Volume`. A kind without an icon of its own is drawn as a document. */
export function KindIcon({ kind, ...state }: ShapeState & { readonly kind: string }): React.JSX.Element {
  const shape = SHAPE_BY_KIND.get(kind);
  return shape ? <ShapeIcon kind={shape} {...state} /> : <Drawing name={kind} path={PATH_BY_KIND.get(kind) ?? OTHER_KIND} />;
}

/** Draws a pod's volume by its type in the pod's spec, such as `configMap` or `emptyDir`. */
export function VolumeIcon({ type }: { readonly type: string }): React.JSX.Element {
  return <ShapeIcon kind={SHAPE_BY_VOLUME_TYPE.get(type) ?? 'volume'} />;
}

/** Draws the kind of the object with this key, such as `deployments.apps/default/web`. */
export function ObjectIcon({ objectKey }: { readonly objectKey: string }): React.JSX.Element {
  const [resource = ''] = objectKey.split(/[./]/, 1);
  return <KindIcon kind={KIND_BY_RESOURCE.get(resource) ?? resource} />;
}

type FigureState = Pick<React.ComponentProps<typeof ActorFigure>, 'state'>;

export function ComponentIcon({ component, state }: FigureState & { readonly component: IconComponent }): React.JSX.Element {
  if (hasFigure(component))
    return <ActorFigure kind={FIGURES[component]} state={state} className={styles['figure']} data-icon={component} />;
  return <Drawing name={component} path={COMPONENTS[component]} />;
}

/** Draws the component with this actor id, such as `kubelet/node-1`, if it has an icon. */
export function ActorIcon({ actor, state }: FigureState & { readonly actor: string }): React.ReactNode {
  const component = COMPONENT_BY_ACTOR.get(kindOf(actor));
  return component && <ComponentIcon component={component} state={state} />;
}
