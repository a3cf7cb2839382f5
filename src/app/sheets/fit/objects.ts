// The objects of this cluster that may stand where a sheet has its author's.
import type { ClusterDriver } from '#app/state/driver.ts';

export type Cluster = Pick<ClusterDriver, 'query'>;

/** A piece of a command, and what can take its place here. The first choice is the one that is used. */
export interface Substitution {
  readonly from: string;
  /** Empty if nothing here fits. */
  readonly choices: readonly string[];
  /** A likely choice that is not used until the user chooses it. */
  readonly offer?: string;
}

export interface StoredObject {
  readonly metadata: {
    readonly name: string;
    readonly namespace?: string;
    readonly creationTimestamp?: string;
    readonly deletionTimestamp?: string;
    readonly labels?: Readonly<Record<string, string>>;
  };
  readonly spec?: {
    readonly replicas?: number;
    readonly paused?: boolean;
    readonly updateStrategy?: { readonly type?: string; readonly rollingUpdate?: { readonly partition?: number } };
    readonly clusterIP?: string;
    readonly ports?: readonly { readonly port: number; readonly nodePort?: number }[];
    readonly containers?: readonly { readonly name: string }[];
  };
  readonly status?: {
    readonly replicas?: number;
    readonly updatedReplicas?: number;
    readonly readyReplicas?: number;
    readonly podIP?: string;
    readonly addresses?: readonly { readonly type: string; readonly address: string }[];
    readonly loadBalancer?: { readonly ingress?: readonly { readonly ip?: string }[] };
  };
}

export const nameOfObject = ({ metadata }: StoredObject): string => metadata.name;

/** Lists a kind's objects in all namespaces, the newest first. Those that are being deleted come last. */
export async function listObjects(cluster: Cluster, kind: string): Promise<readonly StoredObject[]> {
  const { items = [] } = await cluster.query<'stored'>({ type: 'stored', kind, namespace: '*' });
  const rank = ({ metadata }: StoredObject): number => (metadata.deletionTimestamp ? 0 : Date.parse(metadata.creationTimestamp ?? ''));
  return (items as readonly StoredObject[]).toSorted((a, b) => rank(b) - rank(a));
}

/** Keeps the objects that a command can mean: those of the namespace that it names, or else the user's own. */
export function inReachOf(command: string, objects: readonly StoredObject[]): readonly StoredObject[] {
  const asked = /\s(?:-n|--namespace)[ =]*([a-z\d][a-z\d-]*)(?!\S)/.exec(command)?.[1];
  if (asked !== undefined) return objects.filter(({ metadata }) => (metadata.namespace ?? asked) === asked);

  const isBuiltIn = ({ metadata: { name, namespace = name } }: StoredObject): boolean =>
    /^kube-|^local-path/.test(namespace) || /^(?:kubernetes|kube-root-ca\.crt|system:.*)$/.test(name);
  const own = objects.filter((object) => !isBuiltIn(object));
  return own.toSorted((a, b) => Number(b.metadata.namespace === 'default') - Number(a.metadata.namespace === 'default'));
}

/** Lists the nodes, the workers first. */
export async function listNodes(cluster: Cluster): Promise<readonly StoredObject[]> {
  const isControlPlane = ({ metadata }: StoredObject): number => Number('node-role.kubernetes.io/control-plane' in (metadata.labels ?? {}));
  const nodes = await listObjects(cluster, 'nodes');
  return nodes.toSorted((a, b) => isControlPlane(a) - isControlPlane(b) || a.metadata.name.localeCompare(b.metadata.name));
}

export const nodeAddressOf = ({ status }: StoredObject): string | undefined =>
  status?.addresses?.find(({ type }) => type === 'InternalIP')?.address;

export const clusterAddressOf = ({ spec }: StoredObject): string | undefined => (spec?.clusterIP === 'None' ? undefined : spec?.clusterIP);

export const externalAddressOf = ({ status }: StoredObject): string | undefined => status?.loadBalancer?.ingress?.[0]?.ip;

export const nodePortsOf = ({ spec }: StoredObject): readonly string[] =>
  spec?.ports?.flatMap(({ nodePort }) => (nodePort === undefined ? [] : String(nodePort))) ?? [];
