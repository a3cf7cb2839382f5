// Lists the pod selectors in the cluster, and the labels of the pods that they test.
import { KUBECTL, type RunCommand } from '#workstation/kubectl/messages.ts';
import type { LabelSelectorFacts, LabelsAnswer, Named } from '#protocol/index.ts';
import type { Deployment, NetworkPolicy, Service } from '#sim/api/generated/types.ts';
import { controllerOf } from '#sim/api/meta.ts';
import { type Selector, formatSelector, matchesSelector, selectorOf, selectorOfLabels } from '#sim/api/selectors.ts';
import { parseSelector } from '#sim/api/selector-parser.ts';
import type { MessageId } from '#sim/kernel/actor.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import { type Cluster, type Stored, latestRequest, namedOf, userObjects } from './cluster.ts';

const MAX_PODS = 14;
const MAX_SELECTORS = 8;
const SELECTING_KINDS = [
  'Service',
  'Deployment',
  'ReplicaSet',
  'ReplicationController',
  'StatefulSet',
  'DaemonSet',
  'PodDisruptionBudget',
  'NetworkPolicy',
];
/** The labels that controllers add to pods. Users choose those under `app.kubernetes.io`. */
const SYSTEM_LABEL =
  /^(?:pod-template-(?:hash|generation)|controller-(?:revision-hash|uid)|job-name)$|^(?!app\.)(?:[^/]+\.)?(?:kubernetes|k8s)\.io\//;

const SELECTOR_FLAG = /^(?:-[Aw]*l|--selector)/;

interface Selecting extends Named {
  readonly selector: Selector;
}

function podSelectorOf({ object }: Stored): Selector {
  if (object.kind === 'NetworkPolicy') return selectorOf((object as NetworkPolicy).spec?.podSelector);
  if (object.kind === 'Service' || object.kind === 'ReplicationController') return selectorOfLabels((object as Service).spec?.selector);
  return selectorOf((object as Deployment).spec?.selector);
}

/** Whether the last command before a request has a selector. kubectl also makes one up, as for `kubectl exec deploy/web`. */
function isSelectorTyped({ trace }: Kernel, requestId: MessageId): boolean {
  for (let id = requestId; id > 0; id--) {
    const body = trace.bodyOf(id);
    if (body?.type !== 'kubectl-run') continue;

    const { args } = body as RunCommand;
    const own = args.includes('--') ? args.slice(0, args.indexOf('--')) : args;
    return own.some((arg) => SELECTOR_FLAG.test(arg));
  }
  return false;
}

/** Returns the selector of the user's latest command, if that listed pods by their labels. */
function typedSelector({ kernel }: Cluster): readonly Selecting[] {
  const found = latestRequest(kernel, (request, { code }, client, id) => {
    const isRead = request.verb === 'list' && request.resource === 'pods';
    const isWrite = !['get', 'list', 'watch'].includes(request.verb);
    return client === KUBECTL && code < 400 && (isRead || isWrite) ? { ...request, id } : undefined;
  });
  const text = found?.verb === 'list' && isSelectorTyped(kernel, found.id) ? found.options.labelSelector : undefined;
  return found && text ? [{ key: 'command', kind: '', namespace: found.namespace, name: '-l', selector: parseSelector(text) }] : [];
}

function selectorsIn(cluster: Cluster, showSystem: boolean): readonly Selecting[] {
  const objects = userObjects(cluster, showSystem, ...SELECTING_KINDS)
    .filter((stored) => cluster.controller(stored)?.object.kind !== 'Deployment')
    .map((stored) => ({ ...namedOf(stored), selector: podSelectorOf(stored) }));
  return [...objects, ...typedSelector(cluster)].filter(({ selector }) => selector.requirements.length > 0);
}

export function labelsAnswer(cluster: Cluster, showSystem: boolean): LabelsAnswer {
  const all = userObjects(cluster, showSystem, 'Pod');
  const alike = new Map<string, LabelsAnswer['pods'][number]>();
  for (const { key, object } of all) {
    const labels = Object.entries(object.metadata.labels ?? {}).filter(([name]) => !SYSTEM_LABEL.test(name));
    const id = all.length > MAX_PODS ? [object.metadata.namespace, controllerOf(object)?.uid, labels].join() : key;
    const first = alike.get(id);
    alike.set(id, { key: first?.key ?? key, count: (first?.count ?? 0) + 1, labels });
  }
  const pods = [...alike.values()].slice(0, MAX_PODS);
  const selecting = selectorsIn(cluster, showSystem);
  const listed = new Set(pods.map(({ key }) => key));
  const selectors = selecting.slice(-MAX_SELECTORS).map(({ selector, ...named }): LabelSelectorFacts => {
    const matches = all.filter(
      ({ object: { metadata } }) => ['', metadata.namespace].includes(named.namespace) && matchesSelector(selector, metadata.labels),
    );
    const requirements = selector.requirements.map((each) => ({
      key: each.key,
      text: formatSelector({ nothing: false, requirements: [each] }),
    }));
    return { ...named, requirements, pods: matches.map(({ key }) => key).filter((key) => listed.has(key)), count: matches.length };
  });
  return { type: 'appLabels', selectors, pods, more: alike.size - pods.length + selecting.length - selectors.length };
}
