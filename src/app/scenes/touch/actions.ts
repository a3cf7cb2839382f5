// Lists what can be done to a thing in the picture. Each action is a real command, or a fault like those in the Faults menu.
import { instanceOf, kindOf } from '#lib/kubernetes/actor-id.ts';
import type { NodeSummary, ObjectSummary, PodSummary, UserInput } from '#protocol/index.ts';
import { deleteCommand, rolloutCommand, scaleCommand } from '../apps/commands.ts';
import type { Model } from '../model.ts';

export type Verb =
  | 'delete'
  | 'crash'
  | 'powerOff'
  | 'powerOn'
  | 'cordon'
  | 'uncordon'
  | 'drain'
  | 'scaleUp'
  | 'scaleDown'
  | 'restart'
  | 'undo'
  | 'newImage'
  | 'request'
  | 'visitors'
  | 'stopVisitors'
  | 'stop'
  | 'start';

export interface ThingAction {
  readonly verb: Verb;
  readonly input: UserInput;
  /** Tells it from other actions with the same verb. */
  readonly detail?: string | undefined;
}

export type Thing = { readonly type: 'object'; readonly key: string } | { readonly type: 'component'; readonly actor: string };

/** The facts about a thing that the model lacks. */
export interface ThingFacts {
  readonly containers?: readonly string[] | undefined;
  /** The command that calls a Service or an Ingress. */
  readonly request?: UserInput | undefined;
  readonly hasVisitors?: boolean | undefined;
}

const VISITS_PER_SECOND = 10;
const SCALABLE_KINDS: ReadonlySet<string> = new Set(['Deployment', 'StatefulSet']);
const STOPPABLE_KINDS: ReadonlySet<string> = new Set(['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'etcd']);

const kubectl = (verb: Verb, args: readonly string[]): ThingAction => ({ verb, input: { type: 'kubectl', args, files: [] } });

function podActions({ key, namespace, name, phase }: PodSummary, { containers = [] }: ThingFacts): readonly ThingAction[] {
  const running = phase === 'Running' || phase === 'NotReady' ? containers : [];
  const crashes = running.map((container): ThingAction => ({
    verb: 'crash',
    input: { type: 'containerKill', namespace, pod: name, container },
    detail: running.length > 1 ? container : undefined,
  }));
  return [kubectl('delete', deleteCommand({ key: `pods/${key}`, kind: 'Pod', namespace, name })), ...crashes];
}

function nodeActions({ name, up, unschedulable }: NodeSummary): readonly ThingAction[] {
  if (!up) return [{ verb: 'powerOn', input: { type: 'nodeStart', node: name } }];

  const verb = unschedulable ? 'uncordon' : 'cordon';
  return [
    { verb: 'powerOff', input: { type: 'nodeStop', node: name } },
    kubectl(verb, [verb, name]),
    kubectl('drain', ['drain', name, '--ignore-daemonsets', '--timeout=60s']),
  ];
}

function workloadActions(workload: ObjectSummary, replicas: number): readonly ThingAction[] {
  return [
    kubectl('scaleUp', scaleCommand(workload, replicas + 1)),
    ...(replicas > 0 ? [kubectl('scaleDown', scaleCommand(workload, replicas - 1))] : []),
    kubectl('restart', rolloutCommand(workload, 'restart')),
  ];
}

function entranceActions({ kind, namespace, name }: ObjectSummary, { request, hasVisitors }: ThingFacts): readonly ThingAction[] {
  const visitors = { type: 'visitors', kind: kind === 'Ingress' ? kind : 'Service', namespace, name } as const;
  return [
    ...(request ? [{ verb: 'request' as const, input: request }] : []),
    hasVisitors
      ? { verb: 'stopVisitors', input: { ...visitors, rate: 0, remove: true } }
      : { verb: 'visitors', input: { ...visitors, rate: VISITS_PER_SECOND } },
  ];
}

export const isEntrance = ({ kind }: ObjectSummary): boolean => kind === 'Service' || kind === 'Ingress';

function objectActions(key: string, model: Model, facts: ThingFacts): readonly ThingAction[] {
  const [resource, namespace, name = ''] = key.split('/');
  const pod = resource === 'pods' ? model.pods.get(`${namespace}/${name}`) : undefined;
  if (pod) return podActions(pod, facts);

  const node = resource === 'nodes' ? model.nodes.get(name) : undefined;
  if (node) return nodeActions(node);

  const object = model.objects.get(key);
  if (!object || object.builtIn) return [];

  const remove = kubectl('delete', deleteCommand(object));
  if (isEntrance(object)) return [...entranceActions(object, facts), remove];
  return SCALABLE_KINDS.has(object.kind) && object.replicas ? [...workloadActions(object, object.replicas.desired), remove] : [];
}

function componentActions(component: string, { facts, nodes }: Model): readonly ThingAction[] {
  const node = kindOf(component) === 'kubelet' ? nodes.get(instanceOf(component)) : undefined;
  if (node?.stopped.includes('kubelet')) return [{ verb: 'start', input: { type: 'kubeletStart', node: node.name } }];
  if (node?.up) return [{ verb: 'stop', input: { type: 'kubeletStop', node: node.name } }];

  const part = facts.parts.find(({ id }) => id === component);
  if (!part || !STOPPABLE_KINDS.has(kindOf(component))) return [];
  return [{ verb: part.stopped ? 'start' : 'stop', input: { type: part.stopped ? 'componentStart' : 'componentStop', component } }];
}

export function actionsOn(thing: Thing, model: Model, facts: ThingFacts = {}): readonly ThingAction[] {
  return thing.type === 'object' ? objectActions(thing.key, model, facts) : componentActions(thing.actor, model);
}
