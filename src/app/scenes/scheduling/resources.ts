// Any resource of a node: CPU and memory, but also GPUs, huge pages, ephemeral storage and pod slots.
import type { AttemptNode, FoundAttempt } from '#protocol/index.ts';
import { type Comparison, comparedQuantity, isInBytes } from '#protocol/pending/compared-quantity.ts';
import { MEBI, type Resource, shortQuantity } from './requests.ts';
import type { SceneNode } from './scene.ts';

export const isCpuOrMemory = (resource: unknown): resource is Resource => resource === 'cpu' || resource === 'memory';

export function roomOn(node: AttemptNode, resource: string): AttemptNode['cpu'] {
  return isCpuOrMemory(resource) ? node[resource] : (node.others?.[resource] ?? { free: 0, all: 0 });
}

/** Like `comparedQuantity`, with the name of any resource but memory: `500m CPU`, `2Gi` or `2 nvidia.com/gpu`. */
export function comparedAmount(comparison: Comparison, amount: number, round = Math.round): string {
  const { resource } = comparison;
  const text = comparedQuantity(comparison, amount, round);
  return resource === 'memory' ? text : `${text} ${resource === 'cpu' ? 'CPU' : resource}`;
}

/** Writes a request in the unit of its comparison. A decimal unit is shown too, as the manifest has it: `6500M ≈ 6199Mi`. */
export function requestText(resource: string, request: number): string {
  const compared = comparedAmount({ resource, request }, request);
  return isInBytes(resource) && request % MEBI !== 0 ? `${shortQuantity('memory', request)} ≈ ${compared}` : compared;
}

/** Returns a resource that the pod requests and that no node has any of. */
export function unofferedResource({ otherRequests = {}, nodes }: FoundAttempt): string | undefined {
  return Object.keys(otherRequests).find((resource) => nodes.length > 0 && nodes.every((node) => roomOn(node, resource).all === 0));
}

interface IdleRoom {
  readonly resource: Resource;
  readonly requested: string;
  readonly used: string;
}

/** Sets requests against use, on a node that would have room for the pod if use counted. */
export function idleRoomOn({ node, rejection }: SceneNode): IdleRoom | undefined {
  const { resource, wanted } = rejection?.collision?.params ?? {};
  if (!isCpuOrMemory(resource)) return undefined;

  const { all, free, used } = node[resource];
  if (used === undefined || used + Number(wanted) > all || Number(wanted) <= free) return undefined;

  const comparison = { resource, request: Number(wanted) };
  return { resource, requested: comparedAmount(comparison, all - free), used: comparedQuantity(comparison, Math.round(used)) };
}
