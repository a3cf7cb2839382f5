// Finds the things in the picture on which a reader can do a stop's action, and plays the stop with the one that they choose.
//
// An explainer has no second script for this. Its own input says what is done, and to what. Another thing fits if it is as good as that
// one: a pod of the same workload, or a node with the same workloads. The two then change names in the stop.
import { isSystemNamespace } from '#lib/kubernetes/workload.ts';
import type { Model } from '#app/scenes/model.ts';
import { type Verb, isEntrance } from '#app/scenes/touch/actions.ts';
import type { UserInput } from '#protocol/index.ts';
import type { Branch, Stop } from './explainer.ts';
import { podsFitting } from './pod-names.ts';

export interface InvitedThing {
  /** An object's key or a component, as in targets.ts. */
  readonly target: string;
  readonly name: string;
  /** The action is done to the container that runs on the target, which is a machine. */
  readonly isWithin?: boolean;
  /** The placeholder that this pod takes the place of. */
  readonly replaces?: string | undefined;
  /** The stop's own node, and the one that takes its place. */
  readonly nodes?: readonly [own: string, chosen: string] | undefined;
}

export interface Invitation {
  readonly verb: Verb;
  /** The first is the stop's own. */
  readonly things: readonly InvitedThing[];
}

const NODE_VERBS = { nodeStop: 'powerOff', nodeStart: 'powerOn' } as const;
const WORKLOAD_RESOURCES: Readonly<Record<string, string>> = { deployment: 'deployments.apps', statefulset: 'statefulsets.apps' };

const objectThing = (key: string): InvitedThing => ({ target: key, name: key.slice(key.lastIndexOf('/') + 1) });

function podThings(name: string, namespace: string, model: Model): readonly InvitedThing[] {
  const fitting = podsFitting(name, model);
  if (!fitting) return model.pods.has(`${namespace}/${name}`) ? [objectThing(`pods/${namespace}/${name}`)] : [];

  const [own, ...others] = fitting.pods;
  const otherThings = others.map(({ key, node }): InvitedThing => {
    const nodes = fitting.node === undefined ? undefined : ([fitting.node, node] as const);
    return { ...objectThing(`pods/${key}`), replaces: name, nodes };
  });
  return own ? [objectThing(`pods/${own.key}`), ...otherThings] : [];
}

/** Describes what a stop may rely on in a node. Returns undefined if none of the user's pods is there. */
function nodeRole(name: string, { nodes, podsByNode }: Model): string | undefined {
  const { up, unschedulable, taints } = nodes.get(name) ?? {};
  const pods = (podsByNode.get(name) ?? []).filter(({ namespace }) => !isSystemNamespace(namespace));
  return pods.length > 0 ? JSON.stringify([up, unschedulable, taints, pods.map(({ workload }) => workload).toSorted()]) : undefined;
}

function nodeThings(own: string, model: Model): readonly InvitedThing[] {
  const role = nodeRole(own, model);
  const others = [...model.nodes.keys()].filter((name) => name !== own && role !== undefined && nodeRole(name, model) === role);
  return [objectThing(`nodes//${own}`), ...others.map((name): InvitedThing => ({ ...objectThing(`nodes//${name}`), nodes: [own, name] }))];
}

/** Reads `deployment web …` or `deployment/web …`. */
function workloadKey(words: readonly string[], namespace: string): string {
  const [kind = '', name] = words.flatMap((word) => word.split('/'));
  return `${WORKLOAD_RESOURCES[kind]}/${namespace}/${name}`;
}

function inviteToObject(verb: Verb, key: string, { objects }: Model): Invitation | undefined {
  return objects.has(key) ? { verb, things: [objectThing(key)] } : undefined;
}

function inviteToScale(args: readonly string[], key: string, model: Model): Invitation | undefined {
  const wanted = Number(args.find((arg) => arg.startsWith('--replicas='))?.split('=')[1]);
  return inviteToObject(wanted < (model.objects.get(key)?.replicas?.desired ?? 0) ? 'scaleDown' : 'scaleUp', key, model);
}

function kubectlInvitation(args: readonly string[], model: Model): Invitation | undefined {
  const [verb, second = '', third = '', fourth = '--'] = args;
  const namespace = args.includes('-n') ? (args[args.indexOf('-n') + 1] ?? '') : 'default';
  const isRequest = args.includes('wget') || args.includes('curl');

  if (verb === 'delete' && second === 'pod' && fourth.startsWith('-')) return { verb, things: podThings(third, namespace, model) };
  if (verb === 'exec' && isRequest) return { verb: 'request', things: podThings(second, namespace, model).slice(0, 1) };
  if (verb === 'cordon' || verb === 'uncordon' || verb === 'drain') return { verb, things: nodeThings(second, model) };
  if (verb === 'scale') return inviteToScale(args, workloadKey(args.slice(1), namespace), model);

  const key = workloadKey(args.slice(2), namespace);
  if (verb === 'set' && second === 'image') return inviteToObject('newImage', key, model);
  if (verb === 'rollout' && (second === 'restart' || second === 'undo')) return inviteToObject(second, key, model);
  return undefined;
}

/** A request from outside names only an address, so the picture must leave no doubt where it goes. */
function inviteToCall({ objects }: Model): Invitation | undefined {
  const entrances = [...objects.values()].filter((each) => isEntrance(each) && !each.builtIn && each.namespace === 'default');
  const routers = entrances.filter(({ kind }) => kind === 'Ingress');
  const candidates = routers.length > 0 ? routers : entrances;
  return candidates.length === 1 ? { verb: 'request', things: candidates.map(({ key }) => objectThing(key)) } : undefined;
}

function invitationTo(input: UserInput, model: Model): Invitation | undefined {
  switch (input.type) {
    case 'containerKill':
      return { verb: 'crash', things: podThings(input.pod, input.namespace, model) };
    case 'nodeStop':
    case 'nodeStart':
      return { verb: NODE_VERBS[input.type], things: nodeThings(input.node, model) };
    case 'componentStop':
    case 'componentStart':
      return { verb: input.type === 'componentStop' ? 'stop' : 'start', things: [{ target: input.component, name: input.component }] };
    case 'visitors': {
      const resource = input.kind === 'Service' ? 'services' : 'ingresses.networking.k8s.io';
      return input.rate > 0 ? inviteToObject('visitors', `${resource}/${input.namespace}/${input.name}`, model) : undefined;
    }
    case 'visit':
      return inviteToCall(model);
    case 'kubectl': {
      const { program, args } = input;
      if (program === undefined) return kubectlInvitation(args, model);
      if (program === 'curl') return inviteToCall(model);

      const isKill = program === 'ssh' && args[1] === 'pkill';
      return isKill ? { verb: 'crash', things: [{ ...objectThing(`nodes//${args[0]}`), isWithin: true }] } : undefined;
    }
    default:
      return undefined;
  }
}

const isApply = (input: UserInput): boolean => input.type === 'kubectl' && input.args[0] === 'apply';

/**
 * Returns the invitation to a branch's first action, if that is done to a thing. The inputs before `since` only prepare the stop, and so
 * does a file that is applied first.
 * @param model the cluster in which the stop waits
 */
export function invitationOf({ knobSet }: Stop, { inputs, since = 1 }: Branch, model: Model): Invitation | undefined {
  // A knob may leave out the inputs that prepare.
  const first = Math.max(0, Math.min(since, inputs.length) - 1);
  const action = inputs.slice(first).find((input) => !isApply(input));
  const invitation = action && invitationTo(action, model);
  if (!invitation?.things.length) return undefined;

  // A stop with knobs has its choice of things there.
  return knobSet ? { ...invitation, things: invitation.things.slice(0, 1) } : invitation;
}

function withNodesSwapped<T>(value: T, nodes: InvitedThing['nodes']): T {
  if (!nodes) return value;

  const [own, chosen] = nodes;
  const swapped = JSON.stringify(value).replaceAll(/[a-z\d][a-z\d-]*/g, (word) => (word === own ? chosen : word === chosen ? own : word));
  return JSON.parse(swapped) as T;
}

function withPod(stop: Stop, { replaces, name }: InvitedThing): Stop {
  if (replaces === undefined) return stop;

  // The goal is read after the stop, when the pod may be gone.
  const [{ goal, ...branch }, ...choices] = stop.branches;
  const named = JSON.parse(JSON.stringify(branch).replaceAll(replaces, name)) as typeof branch;
  return { ...stop, branches: [{ ...named, goal }, ...choices] };
}

/** The stops of an explainer, of which those from `from` to `to` are played with a thing that the reader has chosen. */
export interface Variant {
  readonly stops: readonly Stop[];
  readonly from: number;
  readonly to: number;
}

/**
 * A chosen node lasts for as long as the next stops go on about it.
 *
 * Example: stop 4 powers off node-2, stop 5 waits, and stop 6 powers it on. If the reader chooses node-3, all three are about node-3.
 */
export function variantWith(stops: readonly Stop[], index: number, thing: InvitedThing): Variant {
  const [ownNode] = thing.nodes ?? [];
  const goesOn = ({ knobSet, branches: [{ inputs, goal }] }: Stop): boolean =>
    ownNode !== undefined && !knobSet && (inputs.length === 0 || JSON.stringify([inputs, goal]).includes(ownNode));

  const end = stops.findIndex((stop, each) => each > index && !goesOn(stop));
  const to = (end < 0 ? stops.length : end) - 1;
  const changed = stops.map((stop, each) => {
    if (each < index || each > to) return stop;
    return withNodesSwapped(each === index ? withPod(stop, thing) : stop, thing.nodes);
  });
  return { stops: changed, from: index, to };
}
