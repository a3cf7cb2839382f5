// Selects the pods and containers that a command targets (models kubectl's podcmd, podutils and polymorphichelpers).
import { compare } from '../base/order.ts';
import { parseTime } from '../base/time.ts';
import type { Container, EphemeralContainer, LabelSelector, Pod } from '../sim/api/generated/types.ts';
import { formatLabelSelector } from '../sim/api/selectors.ts';
import { listRequest, watchRequest } from '../sim/client/requests.ts';
import { KubectlError, isErrorResponse, serverError } from './errors.ts';
import { requireKnown } from './mapping.ts';
import type { Task } from './program.ts';
import { getObject } from './resources.ts';
import { targets } from './targets.ts';
import type { Target } from './resources.ts';
import { fetch } from './shell.ts';
import type { ListOf, Shell } from './shell.ts';

const DEFAULT_CONTAINER = 'kubectl.kubernetes.io/default-container';
const PODS = { group: '', version: 'v1', resource: 'pods' };

type AnyContainer = Container | EphemeralContainer;
export const containersOf = ({ spec }: Pod): readonly AnyContainer[] => [
  ...(spec?.initContainers ?? []),
  ...(spec?.containers ?? []),
  ...(spec?.ephemeralContainers ?? []),
];

/** Lists a pod's containers: `web, log (init)`. */
const allNames = ({ spec }: Pod): string =>
  [
    ...(spec?.containers ?? []).map(({ name }) => name),
    ...(spec?.ephemeralContainers ?? []).map(({ name }) => `${name} (ephem)`),
    ...(spec?.initContainers ?? []).map(({ name }) => `${name} (init)`),
  ].join(', ');

/**
 * Selects the named container, else the pod's default container, else the first. Prints a notice when defaulting, unless `isQuiet`. Throws
 * KubectlError.
 */
export function containerOf(shell: Shell, pod: Pod, wanted: string, isQuiet: boolean, context = ''): AnyContainer {
  const name = wanted || (pod.metadata.annotations?.[DEFAULT_CONTAINER] ?? '');
  const found = name === '' ? pod.spec?.containers[0] : containersOf(pod).find((each) => each.name === name);
  if (!found)
    throw new KubectlError(`${context}container ${name} is not valid for pod ${pod.metadata.name ?? ''} out of: ${allNames(pod)}`);
  if (name === '' && !isQuiet && containersOf(pod).length > 1)
    shell.printStderr(`Defaulted container ${JSON.stringify(found.name)} out of: ${allNames(pod)}`);
  return found;
}

export interface NamedObject {
  readonly target: Target;
  readonly object: Pod;
}

/** Fetches the object named by `POD` or `TYPE/NAME`. Throws KubectlError. */
export function* objectNamed(shell: Shell, words: readonly string[], namespace = ''): Task<NamedObject> {
  const [first = '', ...rest] = words;
  const [named] = yield* targets(shell, rest.length > 0 ? words : [first.includes('/') ? first : `pods/${first}`], false);
  if (!named) throw new KubectlError('expected a resource');
  const target = namespace === '' ? named : { ...named, namespace };
  const response = yield* getObject(shell, target);
  if (isErrorResponse(response)) throw serverError(response);
  requireKnown(target.kind);
  return { target, object: response.body as unknown as Pod };
}

const SELECTING = new Set(['ReplicaSet', 'ReplicationController', 'StatefulSet', 'DaemonSet', 'Deployment', 'Job', 'Service']);

/** The selector for an object's pods. Throws KubectlError. */
export function podSelector({ target: { kind, name }, object }: NamedObject, refused: string): string {
  const type = `*${kind.version}.${kind.kind}`;
  const wrong = (problem: string): KubectlError => new KubectlError(`${refused} ${type}: ${problem}`);
  if (!SELECTING.has(kind.kind)) throw wrong(`selector for ${type} not implemented`);
  const { selector } = (object as unknown as { readonly spec?: { readonly selector?: object } }).spec ?? {};
  if (kind.kind === 'Service' && Object.keys(selector ?? {}).length === 0)
    throw wrong(`invalid service '${name}': Service is defined without a selector`);
  const isPlain = kind.kind === 'Service' || kind.kind === 'ReplicationController';
  return formatLabelSelector(isPlain ? { matchLabels: selector as Readonly<Record<string, string>> } : (selector as LabelSelector));
}

/** Lists the pods that match a selector, sorted by `order`. If there are none, waits for one to appear. Throws KubectlError. */
export function* podsBehind(shell: Shell, selector: string, order: (a: Pod, b: Pod) => number): Task<readonly Pod[]> {
  const { namespace } = shell;
  const list = yield* fetch<ListOf<Pod> & { readonly metadata: { readonly resourceVersion?: string } }>(
    shell,
    listRequest(PODS, namespace, { labelSelector: selector }),
  );
  if (list.items.length > 0) return list.items.toSorted(order);
  const stream = shell.nextStream();
  const { resourceVersion = '' } = list.metadata;
  yield { type: 'open', stream, request: watchRequest(PODS, namespace, { labelSelector: selector, resourceVersion }), user: shell.user };
  const next = yield { type: 'next', stream, withinUs: shell.flags.durationUs('pod-running-timeout') };
  yield { type: 'close', stream };
  if (next.type !== 'event') throw new KubectlError('timed out waiting for the condition');
  return [next.event.object as Pod];
}

/** Returns the named pod, or the highest-ranked pod of the named object. */
export function* resolvePod(shell: Shell, words: readonly string[], namespace = ''): Task<Pod> {
  const found = yield* objectNamed(shell, words, namespace);
  if (found.target.kind.kind === 'Pod') return found.object;
  const [pod] = yield* podsBehind(shell, podSelector(found, 'cannot attach to'), (a, b) => comparePods(a, b, true));
  if (!pod) throw new KubectlError('expected a resource');
  return pod;
}

// ---- ranking pods ----

const PHASES: Readonly<Record<string, number | undefined>> = { Running: 0, Unknown: 1, Pending: 2 };
const readySince = ({ status }: Pod): number =>
  parseTime(status?.conditions?.find(({ type, status: is }) => type === 'Ready' && is === 'True')?.lastTransitionTime ?? '') ?? Infinity;
const restartsOf = ({ status }: Pod): number => Math.max(0, ...(status?.containerStatuses ?? []).map(({ restartCount }) => restartCount));

/** Prefers pods that are assigned, running, ready, ready for longer, restarted more often (less often with `prefersStable`), then older. */
export function comparePods(a: Pod, b: Pod, prefersStable = false): number {
  const rank = (pod: Pod): readonly number[] => [
    Number(!pod.spec?.nodeName),
    PHASES[pod.status?.phase ?? ''] ?? (prefersStable ? 2 : 0),
    Number(readySince(pod) === Infinity),
    ...(prefersStable ? [Number(pod.metadata.deletionTimestamp !== undefined)] : []),
    readySince(pod),
    prefersStable ? restartsOf(pod) : -restartsOf(pod),
    parseTime(pod.metadata.creationTimestamp ?? '') ?? Infinity,
  ];
  const [first, second] = [rank(a), rank(b)];
  const at = first.findIndex((each, i) => each !== second[i]);
  return compare(first[at] ?? 0, second[at] ?? 0);
}
