// Follows the pods and nodes through the history, and turns each record that matters into a move.
//
// A pod counts as placed as soon as the scheduler chooses its node. The binding is stored later, but the next attempt already counts the
// pod.
import type { BoardChanges, BoardNode, BoardPod, MoveEvent, NodeChange, PodWait } from '#protocol/board.ts';
import type { Node, Pod } from '#sim/api/generated/types.ts';
import { jsonEqual } from '#sim/api/json-equal.ts';
import { summariseNode } from '#worker/reading/picture.ts';
import { revisionNameOf, summarisePod } from '#worker/reading/pod-summary.ts';
import { workloadOf } from '#lib/kubernetes/workload.ts';
import {
  type AttemptRecord,
  type NodeWrite,
  type PodTest,
  type PodWrite,
  hasEnded,
  isActive,
  isRemoval,
} from '#worker/reading/lanes/records.ts';
import { RolloutPace } from './rollout-pace.ts';
import type { CountingRule } from './rules.ts';

/** The board shows what the control plane knows, which is not whether a machine has power. */
const AS_REPORTED = { up: true, stopped: [] };

/** `message` is the scheduler's, as in `0/3 nodes are available: 1 Too many pods, 2 Insufficient nvidia.com/gpu.` */
export function rejectedWait(plugins: readonly string[], message = ''): PodWait {
  const resources = Array.from(message.matchAll(/(?:Insufficient|Too many) (\S*\w)/g), ([, resource = '']) => resource);
  // A pod that is tied to a node by name, as those of a DaemonSet are, does not wait for the other nodes.
  const isPinned = message.includes('[NodeAffinity]') && plugins.length > 1;
  return {
    type: 'rejected',
    plugins: plugins.filter((plugin) => !isPinned || plugin !== 'NodeAffinity'),
    resources: [...new Set(resources)],
  };
}

/** The taints that only repeat a node's state are no move of their own. */
const ownTaints = ({ taints }: BoardNode): readonly string[] =>
  taints.filter((taint) => !/^node\.kubernetes\.io\/(?:unschedulable|not-ready|unreachable)/.test(taint));

function nodeChange(before: BoardNode | undefined, after: BoardNode | undefined): { change: NodeChange; taint?: string } | undefined {
  if (!before || !after) return { change: after ? 'added' : 'deleted' };
  if (before.unschedulable !== after.unschedulable) return { change: after.unschedulable ? 'cordoned' : 'uncordoned' };
  if (before.ready !== after.ready) return { change: after.ready === 'True' ? 'ready' : 'notReady' };

  const added = ownTaints(after).find((taint) => !before.taints.includes(taint));
  const removed = ownTaints(before).find((taint) => !after.taints.includes(taint));
  if (added ?? removed) return { change: added ? 'tainted' : 'untainted', taint: added ?? removed };

  return before.zone === after.zone && jsonEqual(before.labels, after.labels) ? undefined : { change: 'labelled' };
}

type Progress = Partial<Pick<BoardPod, 'node' | 'wait' | 'queuedAt' | 'attemptId'>>;

export class BoardRecorder {
  readonly pace = new RolloutPace();
  private readonly pods = new Map<string, Pod>();
  private readonly nodes = new Map<string, Node>();
  /** The results of the scheduler's attempts, by the pod's UID. */
  private readonly progress = new Map<string, Progress>();
  private readonly changedPods = new Set<string>();
  private readonly changedNodes = new Set<string>();
  private revision = '';
  private readonly workload: string;
  private readonly rules: readonly CountingRule[];
  private readonly isSystemPod: PodTest;

  constructor(workload: string, rules: readonly CountingRule[], pods: readonly Pod[], nodes: readonly Node[], isSystemPod: PodTest) {
    this.isSystemPod = isSystemPod;
    this.workload = workload;
    this.rules = rules;
    this.revision = rules[0]?.rule.revision ?? '';

    const createdMs = ({ metadata }: Pod): number => Date.parse(metadata.creationTimestamp ?? '') || 0;
    for (const pod of pods.toSorted((a, b) => createdMs(a) - createdMs(b))) this.setPod(pod.metadata.uid ?? '', pod);
    for (const node of nodes) this.setNode(node.metadata.name ?? '', node);
  }

  /** Returns the changes since the last call. */
  takeChanges(): BoardChanges {
    const pods = Array.from(this.changedPods, (uid) => {
      const pod = this.pods.get(uid);
      return [uid, pod && this.describePod(pod)] as const;
    });
    const nodes = Array.from(this.changedNodes, (name) => [name, this.describeNode(this.nodes.get(name))] as const);

    this.changedPods.clear();
    this.changedNodes.clear();
    return { pods, nodes, revision: this.revision };
  }

  /** Takes over the stored pods. They differ from the history if etcd was restored from a backup, which sends no watch events. */
  resync(pods: readonly Pod[]): void {
    const stored = new Map(pods.map((pod) => [pod.metadata.uid ?? '', pod]));
    for (const uid of new Set([...this.pods.keys(), ...stored.keys()]))
      if (this.pods.get(uid) !== stored.get(uid)) this.setPod(uid, stored.get(uid));
  }

  setProgress(uid: string, progress: Progress): void {
    this.progress.set(uid, progress);
    if (this.pods.has(uid)) this.changedPods.add(uid);
  }

  writePod(write: PodWrite): MoveEvent | undefined {
    const { before, after, object, position, removal } = write;
    const uid = object.metadata.uid ?? '';
    this.setPod(uid, after);
    if (!before) {
      this.setProgress(uid, { queuedAt: position });
      this.pace.noteCreation(object);
    }

    if (removal && isRemoval(write)) {
      const limits = removal.type === 'rollout' ? this.pace.limitsOfRemoval(object) : undefined;
      return { type: 'removed', pod: this.describePod(object), removal, limits };
    }

    const node = after?.spec?.nodeName;
    const isBoundDirectly = node && !before?.spec?.nodeName && this.progress.get(uid)?.node !== node;
    if (isBoundDirectly) return { type: 'placed', pod: this.describePod(object), attempt: undefined };
    return before ? undefined : { type: 'queued', pod: this.describePod(object) };
  }

  writeNode({ before, after, object }: NodeWrite): MoveEvent | undefined {
    const [was, is] = [this.describeNode(before), this.describeNode(after)];
    if (jsonEqual(was, is)) return undefined;

    const node = object.metadata.name ?? '';
    this.setNode(node, after);
    const change = nodeChange(was, is);
    return change && { type: 'node', node, ...change };
  }

  attempt({ explanation, position, messageId }: AttemptRecord): MoveEvent | undefined {
    const { uid, node, preemption, unschedulablePlugins, fitError, feasibleNodes, tied } = explanation.attempt;
    const pod = this.pods.get(uid);
    if (!pod || !isActive(pod)) return undefined;

    const earlier = this.progress.get(uid)?.wait;
    const nominated = preemption?.nominated?.node ?? (preemption?.clearNomination ? undefined : pod.status?.nominatedNodeName);
    const wait: PodWait = nominated ? { type: 'nominated', node: nominated } : rejectedWait(unschedulablePlugins, fitError);
    this.setProgress(uid, { node, wait, queuedAt: position, attemptId: messageId });

    // The retry that comes every five minutes is no move if it ends as before.
    if (!node && explanation.wokenBy === 'UnschedulableTimeout' && jsonEqual(earlier, wait)) return undefined;

    const wokenBy = explanation.wokenBy === 'UnscheduledPodAdd' ? undefined : explanation.wokenBy;
    const attempt = { wokenBy, causedBy: explanation.causedBy, feasibleNodes, tiedNodes: tied };
    if (!node) return { type: 'notPlaced', pod: this.describePod(pod), attempt };
    return { type: 'placed', pod: this.describePod(pod), attempt, limits: this.pace.limitsOfCreation(pod) };
  }

  private setPod(uid: string, pod: Pod | undefined): void {
    this.changedPods.add(uid);
    if (!pod || hasEnded(pod)) return void this.pods.delete(uid);

    if (!this.pods.has(uid) && workloadOf(pod) === this.workload) this.revision = revisionNameOf(pod);
    this.pods.set(uid, pod);
  }

  private setNode(name: string, node: Node | undefined): void {
    this.changedNodes.add(name);
    if (node) this.nodes.set(name, node);
    else this.nodes.delete(name);
  }

  private describePod(pod: Pod): BoardPod {
    const summary = summarisePod(pod);
    const { node: chosen = '', wait, queuedAt = 0, attemptId = 0 } = this.progress.get(summary.uid) ?? {};
    const node = pod.spec?.nodeName ?? chosen;
    const firstWait: PodWait = { type: pod.spec?.schedulingGates?.length ? 'gated' : 'untried' };

    // This runs several times for each pod, and spreading the summary into a new object would double the cost of the board.
    return Object.assign(summary, {
      node,
      queuedAt,
      attemptId,
      priority: pod.spec?.priority ?? 0,
      mayPreempt: pod.spec?.preemptionPolicy !== 'Never',
      isSystem: this.isSystemPod(pod),
      countedBy: this.rules.flatMap((rule, index) => (rule.countsPod(pod) ? index : [])),
      wait: node ? undefined : (wait ?? firstWait),
    });
  }

  private describeNode(node: Node | undefined): BoardNode | undefined {
    return node && { ...summariseNode(node, AS_REPORTED), images: 0, domains: this.rules.map((rule) => rule.domainOf(node)) };
  }
}
