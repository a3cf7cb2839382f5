// Lets an explainer refer to a pod whose name is generated.
import type { Model } from '#app/scenes/model.ts';
import type { PodSummary } from '#protocol/index.ts';

const PLACEHOLDER = /\$(POD|IP)\(([\w./-]+)(?:@([\w-]+))?\)/g;

const workloadPods = (name: string, { pods }: Model): readonly PodSummary[] =>
  [...pods.values()]
    .filter(({ workload }) => workload === (name.includes('/') ? name : `default/${name}`))
    .toSorted((a, b) => (a.name < b.name ? -1 : 1));

const firstOn = (pods: readonly PodSummary[], node: string | undefined): PodSummary | undefined =>
  pods.find((pod) => node === undefined || pod.node === node);

/**
 * Fills in the placeholders in every string of a value. `$POD(web)` is the name of the first pod of the workload `default/web`,
 * `$POD(shop/api@node-2)` that of a pod of `shop/api` on node-2, and `$IP(web)` a pod's address.
 */
export function withPodNames<T extends object>(value: T, model: Model): T {
  const filled = JSON.stringify(value).replaceAll(PLACEHOLDER, (placeholder, field: string, name: string, node: string | undefined) => {
    const pod = firstOn(workloadPods(name, model), node);
    if (!pod) throw new Error(`there is no pod for ${placeholder}`);
    return field === 'POD' ? pod.name : pod.ip;
  });
  return JSON.parse(filled) as T;
}

interface FittingPods {
  /** The pod that the placeholder stands for, and then the other running pods of its workload. */
  readonly pods: readonly PodSummary[];
  /** The node that the placeholder names. */
  readonly node: string | undefined;
}

/** Returns undefined if the text is no placeholder. */
export function podsFitting(text: string, model: Model): FittingPods | undefined {
  const [[, , name, node] = []] = text.matchAll(PLACEHOLDER);
  if (name === undefined) return undefined;

  const pods = workloadPods(name, model);
  const own = firstOn(pods, node);
  return { node, pods: own ? [own, ...pods.filter((pod) => pod !== own && pod.phase === 'Running')] : [] };
}
