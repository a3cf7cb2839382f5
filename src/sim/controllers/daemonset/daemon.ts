// Derives from each version of a DaemonSet its pod, its eligible nodes and the limits of its rolling update.
import type { DaemonSet, Node, Pod, Taint, Toleration } from '../../api/generated/types.ts';
import { requiredNodeAffinityMatches } from '../../api/node-affinity.ts';
import { tolerationOf } from '../../api/taints.ts';
import { controllerRef } from '../owners.ts';

export const HASH_LABEL = 'controller-revision-hash';
const GENERATION_LABEL = 'pod-template-generation';
const NODE_NAME = 'metadata.name';

/** Every daemon pod gets these tolerations, except that network-unavailable, the last, is only for pods with hostNetwork. */
const AUTOMATIC_TOLERATIONS = (
  [
    ['not-ready', 'NoExecute'],
    ['unreachable', 'NoExecute'],
    ['disk-pressure', 'NoSchedule'],
    ['memory-pressure', 'NoSchedule'],
    ['pid-pressure', 'NoSchedule'],
    ['unschedulable', 'NoSchedule'],
    ['network-unavailable', 'NoSchedule'],
  ] as const
).map(([key, effect]): Toleration => ({ key: `node.kubernetes.io/${key}`, operator: 'Exists', effect }));

/** Whether a new pod may start on a node, and whether one that is there may stay. */
interface Eligibility {
  readonly mayStart: boolean;
  readonly mayStay: boolean;
}

const ELIGIBLE: Eligibility = { mayStart: true, mayStay: true };
const NO_NEW_PODS: Eligibility = { mayStart: false, mayStay: true };
const INELIGIBLE: Eligibility = { mayStart: false, mayStay: false };

const tolerationKey = ({ key, operator, effect, value = '' }: Toleration): string => [key, operator, effect, value].join(' ');

class Daemon {
  private readonly set: DaemonSet;
  private readonly generation: string | undefined;
  /** The pod before it is tied to a node and a revision. */
  private readonly pod: Pod & { readonly spec: NonNullable<Pod['spec']> };

  constructor(set: DaemonSet) {
    const configured = set.metadata.annotations?.['deprecated.daemonset.template.generation'] ?? '';
    const spec = set.spec?.template.spec;
    const automatic = new Map(
      AUTOMATIC_TOLERATIONS.slice(0, spec?.hostNetwork ? undefined : -1).map((each) => [tolerationKey(each), each]),
    );
    const own = (spec?.tolerations ?? []).map((each) => automatic.get(tolerationKey(each)) ?? each);
    const tolerations = [...own, ...[...automatic.values()].filter((each) => !own.includes(each))];
    this.set = set;
    this.generation = /^[+-]?\d+$/.test(configured) ? String(BigInt(configured)) : undefined;
    this.pod = { apiVersion: 'v1', kind: 'Pod', metadata: {}, spec: { ...spec, containers: spec?.containers ?? [], tolerations } };
  }

  /**
   * An untolerated NoSchedule taint keeps new pods off a node. An untolerated NoExecute taint or a mismatched node affinity also removes
   * them.
   */
  eligibility(node: Node): Eligibility {
    const { nodeName, tolerations } = this.pod.spec;
    const isSelected = (!nodeName || nodeName === node.metadata.name) && requiredNodeAffinityMatches(this.pod, node);
    const applyTaint = (eligibility: Eligibility, taint: Taint): Eligibility => {
      if (eligibility === INELIGIBLE || taint.effect === 'PreferNoSchedule' || tolerationOf(tolerations, taint)) return eligibility;
      return taint.effect === 'NoExecute' ? INELIGIBLE : NO_NEW_PODS;
    };
    return isSelected ? (node.spec?.taints?.reduce(applyTaint, ELIGIBLE) ?? ELIGIBLE) : INELIGIBLE;
  }

  /** Resolves maxSurge and maxUnavailable to numbers of nodes, rounding percentages up. If both are 0, one node may be unavailable. */
  limits(nodes: number): { readonly surge: number; readonly unavailable: number } {
    const strategy = this.set.spec?.updateStrategy;
    const configured = strategy?.type === 'RollingUpdate' ? strategy.rollingUpdate : undefined;
    const count = (amount: number | string = 0): number =>
      typeof amount === 'number' ? amount : Math.ceil((Number(/^(\d+)%$/.exec(amount)?.[1] ?? 0) * nodes) / 100);
    const surge = count(configured?.maxSurge);
    const unavailable = count(configured?.maxUnavailable);
    return { surge, unavailable: surge === 0 && unavailable === 0 ? Math.min(1, nodes) : unavailable };
  }

  get hasMaxSurge(): boolean {
    return this.limits(1).surge > 0;
  }

  /** Whether the pod was created from the set's current template. */
  isCurrent({ metadata: { labels } }: Pod, hash: string): boolean {
    return (
      (this.generation !== undefined && labels?.[GENERATION_LABEL] === this.generation) || (hash !== '' && labels?.[HASH_LABEL] === hash)
    );
  }

  newPodFor(node: string, hash: string): Pod {
    const { set, generation, pod } = this;
    const { labels, annotations, finalizers } = set.spec?.template.metadata ?? {};
    const { affinity } = pod.spec;
    return {
      ...pod,
      metadata: {
        generateName: `${set.metadata.name}-`,
        ownerReferences: [controllerRef(set)],
        labels: { ...labels, ...(generation !== undefined && { [GENERATION_LABEL]: generation }), [HASH_LABEL]: hash },
        ...(annotations && { annotations }),
        ...(finalizers && { finalizers }),
      },
      spec: {
        ...pod.spec,
        affinity: {
          ...affinity,
          nodeAffinity: {
            ...affinity?.nodeAffinity,
            requiredDuringSchedulingIgnoredDuringExecution: {
              nodeSelectorTerms: [{ matchFields: [{ key: NODE_NAME, operator: 'In', values: [node] }] }],
            },
          },
        },
      },
    };
  }
}

const daemons = new WeakMap<DaemonSet, Daemon>();

export function daemonOf(set: DaemonSet): Daemon {
  let daemon = daemons.get(set);
  if (!daemon) daemons.set(set, (daemon = new Daemon(set)));
  return daemon;
}

/** The node that a daemon pod is on, or that its affinity ties it to. */
export function targetNode({ spec }: Pod): string | undefined {
  if (spec?.nodeName) return spec.nodeName;
  const names = spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms
    .flatMap(({ matchFields = [] }) => matchFields)
    .find(({ key, operator }) => key === NODE_NAME && operator === 'In')?.values;
  return names?.length === 1 ? names[0] : undefined;
}
