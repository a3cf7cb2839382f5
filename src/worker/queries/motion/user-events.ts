// The events in which the user sends a request to the API server, runs a command on a machine, or breaks something.
import { kindOf } from '#lib/kubernetes/actor-id.ts';
import type { CauseStop, ClusterCause, DeedCode } from '#protocol/cluster-cause.ts';
import type { SessionInput, UserInput } from '#protocol/index.ts';
import { byResource } from '#sim/api/kinds/index.ts';
import { type ApiObject, keyOf } from '#sim/api/meta.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import type { TraceEntry } from '#sim/kernel/trace.ts';
import type { ApiRequest, ApiResponse } from '#sim/wire/api.ts';
import type { CauseSources } from '../../reading/cause/choose.ts';
import { clientOf } from '../../reading/cause/creations.ts';
import { API_SERVER } from '../../reading/cause/route.ts';
import { changesObject } from '../../reading/lanes/history.ts';
import type { ScopedPod } from '../../reading/lanes/scope.ts';
import { isUserClient, writesRevision } from '../../reading/user-clients.ts';
import { patchedField } from '../../reading/patched-field.ts';
import type { TimedEvent } from './timed-event.ts';

interface Exchange {
  readonly entry: TraceEntry;
  readonly request: ApiRequest;
  readonly position: number;
  code?: number;
}

type Deed = Pick<ClusterCause, 'deed' | 'route' | 'carries'>;

const CLIENT: CauseStop = { type: 'client' };
const FIRST_ERROR_CODE = 400;
/** A command is quoted up to this many letters, in whole words. */
const COMMAND_LETTERS_MAX = 26;
/** These subresources reach a pod through its kubelet. */
const POD_STREAMS: ReadonlySet<string> = new Set(['exec', 'attach', 'log']);
const HOMES: Readonly<Partial<Record<string, CauseStop>>> = {
  'kube-apiserver': API_SERVER,
  'kube-scheduler': { type: 'scheduler' },
  'kube-controller-manager': { type: 'controllers' },
};

/** Lists the user's requests for objects between two positions, each with the status of its response. */
function exchangesWithin(kernel: Kernel, from: number, to: number): readonly Exchange[] {
  const { trace } = kernel;
  const exchanges: Exchange[] = [];

  for (let position = from + 1; position <= to; position++) {
    const { type } = trace.bodyOf(trace.idAt(position)) ?? {};
    const entry = type === 'api-request' || type === 'api-response' ? trace.get(trace.idAt(position)) : undefined;
    if (!entry || !isUserClient(kindOf(kernel.actorId(type === 'api-request' ? entry.from : entry.to)))) continue;

    const body = entry.body as ApiRequest | ApiResponse;
    const answered = exchanges.findLast(({ request }) => request.requestId === body.requestId);
    if (body.type === 'api-request') exchanges.push({ entry, request: body, position });
    else if (answered) answered.code = body.code;
  }
  return exchanges.filter(({ request }) => request.resource !== '' && !writesRevision(request));
}

/** Returns the first words of a command: `exec web -- rm /tmp/ok` has `rm /tmp/ok`, and `get pods -o wide` has `get pods`. */
function quoted(args: readonly string[]): string {
  const afterDashes = args.includes('--') ? args.slice(args.indexOf('--') + 1) : undefined;
  const script = afterDashes?.[1] === '-c' ? afterDashes[2]?.split(/\s+/) : afterDashes;
  const firstFlag = args.findIndex((word, index) => index > 0 && word.startsWith('-'));
  const [first = '', ...rest] = script ?? args.slice(0, firstFlag < 0 ? undefined : firstFlag);

  const fitting = rest.findIndex((_, index) => [first, ...rest.slice(0, index + 1)].join(' ').length > COMMAND_LETTERS_MAX);
  return [first, ...(fitting < 0 ? rest : rest.slice(0, fitting))].join(' ');
}

function podStop(pods: readonly ScopedPod[], key: string, position: number): readonly CauseStop[] {
  const pod = pods.findLast(({ write, created }) => keyOf(write.object) === key && created.position <= position);
  const node = pod?.write.object.spec?.nodeName;
  return pod && node
    ? [
        { type: 'kubelet', node },
        { type: 'pod', uid: pod.uid },
      ]
    : [];
}

function changeOf({ request }: Exchange): Deed {
  const { verb, group, version, resource, body } = request;
  const object = body as Partial<ApiObject> | undefined;
  const kind = byResource(group, version, resource)?.kind ?? (verb === 'delete' ? undefined : object?.kind) ?? resource;
  const code: DeedCode = verb === 'create' ? 'createObject' : verb.startsWith('delete') ? 'deleteObject' : 'changeObject';
  const name = request.name || (object?.metadata?.name ?? '');

  const carries = verb === 'create' ? `${kind} ${name}` : verb === 'patch' && kind !== 'Secret' ? patchedField(body) : undefined;
  return { deed: { code, params: { kind, name } }, route: [CLIENT, API_SERVER], carries };
}

function readOf({ request, position, code = 0 }: Exchange, args: readonly string[], pods: readonly ScopedPod[]): Deed {
  const { subresource, namespace, name } = request;
  const onward = POD_STREAMS.has(subresource) && code < FIRST_ERROR_CODE ? podStop(pods, `${namespace}/${name}`, position) : [];
  return {
    deed: { code: subresource === 'exec' ? 'exec' : 'read', params: { text: quoted(args) } },
    route: [CLIENT, API_SERVER, ...onward],
  };
}

function requestEvent({ entry, position, code = 0 }: Exchange, { deed, route, carries }: Deed): TimedEvent {
  const isRefused = code >= FIRST_ERROR_CODE;
  const cause: ClusterCause = {
    kind: 'command',
    actor: clientOf(entry),
    target: { type: 'other', name: String(deed.params?.['name'] ?? '') },
    deed,
    detail: isRefused ? { code: 'refused', params: { statusCode: code } } : undefined,
    tone: isRefused ? 'bad' : 'now',
    messageIds: [entry.id],
    route,
    carries,
  };
  return { cause, position };
}

/** Describes an input that acts on the cluster without the API server. */
function directDeed({ input, position }: SessionInput, pods: readonly ScopedPod[]): Deed | undefined {
  const machine = (node: string): CauseStop => ({ type: 'object', key: `nodes//${node}` });
  const fault = (code: DeedCode, name: string, route: readonly CauseStop[] = []): Deed => ({ deed: { code, params: { name } }, route });

  switch (input.type) {
    case 'nodeStop':
    case 'nodeStart':
    case 'nodeRemove':
    case 'kubeletStop':
    case 'kubeletStart':
      return fault(input.type, input.node, [machine(input.node)]);
    case 'nodeAdd':
      return fault(input.type, input.node.name);
    case 'componentStop':
    case 'componentStart':
      return fault(input.type, input.component, [HOMES[kindOf(input.component)] ?? []].flat());
    case 'containerKill':
      return fault(input.type, input.container, podStop(pods, `${input.namespace}/${input.pod}`, position).slice(1));
    case 'link':
    case 'linkRestore':
      return fault(input.type, `${input.a} – ${input.b}`);
    case 'imageRemove':
    case 'imageRestore':
      return fault(input.type, input.image);
    case 'visitors': {
      const service: CauseStop = { type: 'object', key: `services/${input.namespace}/${input.name}` };
      return {
        deed: { code: input.rate > 0 ? 'visitors' : 'visitorsStop', params: { name: input.name, count: input.rate } },
        route: [service],
      };
    }
    default:
      return commandOnMachine(input);
  }
}

function commandOnMachine(input: UserInput): Deed | undefined {
  if (input.type !== 'kubectl' || (input.program !== 'docker' && input.program !== 'ssh')) return undefined;

  const [node = '', ...remote] = input.args;
  if (input.program === 'docker') return { deed: { code: 'runCommand', params: { text: quoted(['docker', ...input.args]) } }, route: [] };
  return {
    deed: { code: 'runCommand', params: { text: quoted(['--', ...remote.join(' ').split(' ')]) } },
    route: [{ type: 'object', key: `nodes//${node}` }],
  };
}

function eventsOfInput(
  given: SessionInput,
  exchanges: readonly Exchange[],
  pods: readonly ScopedPod[],
  covered: ReadonlySet<unknown>,
): readonly TimedEvent[] {
  const direct = directDeed(given, pods);
  if (direct) {
    const target = { type: 'other', name: String(direct.deed.params?.['name'] ?? '') } as const;
    const actor = { type: given.input.event ? 'others' : 'user' } as const;
    return [{ cause: { kind: 'fault', actor, target, ...direct, tone: 'now', messageIds: [] }, position: given.position + 1 }];
  }

  const changes = exchanges.filter(({ request }) => request.verb !== 'watch' && changesObject(request));
  // An eviction without an event of its own is that of a pod which is not drawn.
  const uncovered = changes.filter(({ entry, request }) => !covered.has(entry.id) && request.subresource !== 'eviction');
  if (changes.length > 0) return uncovered.map((each) => requestEvent(each, changeOf(each)));

  // `kubectl exec` and `kubectl logs` fetch the pod first.
  const read = exchanges.find(({ request }) => POD_STREAMS.has(request.subresource)) ?? exchanges.at(0);
  return read && given.input.type === 'kubectl' ? [requestEvent(read, readOf(read, given.input.args, pods))] : [];
}

/** @param covered the ids of the requests that have another event */
export function userEvents(
  { kernel, scope, pods }: CauseSources,
  inputs: readonly SessionInput[],
  covered: ReadonlySet<unknown>,
): readonly TimedEvent[] {
  const { from, to } = scope.span;
  const exchanges = exchangesWithin(kernel, from.position, to.position);

  return inputs.flatMap((given, inputIndex) => {
    if (given.position < from.position || given.position >= to.position || given.skipped) return [];

    const end = inputs[inputIndex + 1]?.position ?? Infinity;
    const own = exchanges.filter(({ position }) => position > given.position && position <= end);
    return eventsOfInput(given, own, pods, covered).map((event) => ({ ...event, inputIndex }));
  });
}
