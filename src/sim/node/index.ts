// A node's actors, for code that assembles a simulated cluster.
//
// A node is four actors: the kubelet, the container runtime, the network plugin and the storage plugin. They talk over CRI, CNI and CSI
// with the real method names, although some CRI calls are merged. They notify each other where the real programs poll, so that a thousand
// nodes stay cheap.
//
// Data lives where it would on a real cluster. A machine's files are in the runtime actor and survive a power cut, and a claim's files are
// in the storage driver's backend.
import type { Actor, ActorId } from '../kernel/actor.ts';
import { cni } from './cni.ts';
import { csiNode } from './csi-node.ts';
import { kubelet } from './kubelet/kubelet.ts';
import { cniId, csiNodeId, kubeletId, runtimeId } from '../wire/actors.ts';
import { containerRuntime } from './runtime/runtime.ts';

/** The kinds of actors that a node consists of. */
export const nodeActors: readonly Actor[] = [kubelet as Actor, containerRuntime([]) as Actor, cni as Actor, csiNode as Actor];

/** Lists the actors of one node in spawn order. Each gets the same NodeArgs. */
export function nodeParts(node: string): readonly ActorId[] {
  return [cniId(node), csiNodeId(node), runtimeId(node), kubeletId(node)];
}
