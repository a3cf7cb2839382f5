// Reads milestones from requests, watch events and inputs.
import { type VisitorsChanged, targetKey } from '#sim/addons/visitors/index.ts';
import { findCondition } from '#sim/api/conditions.ts';
import { kindOf } from '#lib/kubernetes/actor-id.ts';
import { workloadOf } from '#lib/kubernetes/workload.ts';
import type { Pod } from '#sim/api/generated/types.ts';
import { byResource } from '#sim/api/kinds/index.ts';
import { controllerOf, keyFor, qualifiedName } from '#sim/api/meta.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import { builtInPrefix } from '#sim/apiserver/scheme.ts';
import { objectIn } from '#sim/rest/body.ts';
import type { ApiRequest, ApiResponse, WatchEvent } from '#sim/wire/api.ts';
import type { RequestExplanation } from '#sim/apiserver/explanations.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import type { TraceEntry } from '#sim/kernel/trace.ts';
import { hasType } from '#sim/wire/message.ts';
import { API_EXPLORER } from '#protocol/explorers.ts';
import { isUserClient, writesRevision } from '../reading/user-clients.ts';
import { nearestCause } from '../reading/causes.ts';
import type { LoadImageResponse } from '#sim/wire/image-load.ts';
import type { SeatInput } from '#sim/wire/seat.ts';
import { NOTHING, nodeKey, podKey } from './milestone.ts';
import type { Occurrence } from './milestone.ts';
import { podFields } from './pod-milestones.ts';
import { reasonOf } from '../diagnosis/reasons.ts';

const READ_VERBS = new Set(['get', 'list', 'watch']);
/** These are POSTed like objects, but nothing is stored. */
const UNSTORED = /^(?:exec|attach|portforward|proxy|token)$|reviews$/;
const SCHEDULER = 'kube-scheduler';

const isWrite = ({ verb, resource, subresource, options }: ApiRequest): boolean =>
  !READ_VERBS.has(verb) && !options.dryRun && !UNSTORED.test(subresource || resource);

export function readRequest(kernel: Kernel, entry: TraceEntry): readonly Occurrence[] {
  const request = entry.body as ApiRequest;
  const sender = kindOf(kernel.actorId(entry.from));
  if (sender === SCHEDULER && request.subresource === 'binding') {
    const node = (request.body as { readonly target?: { readonly name?: string } }).target?.name ?? '';
    return [{ type: 'schedule', key: podKey(request.namespace, request.name), pod: request.name, node }];
  }
  if (!isUserClient(sender) || !isWrite(request) || writesRevision(request)) return NOTHING;
  const object = objectIn(request.body) as Partial<ApiObject> | undefined;
  const kind = request.verb === 'create' && request.subresource === '' ? object?.kind : undefined;
  return [
    {
      type: 'submit',
      key: '',
      verb: request.verb,
      kind: kind ?? byResource(request.group, request.version, request.resource)?.kind ?? request.resource,
      name: request.name || (object?.metadata?.name ?? ''),
      client: request.userAgent === API_EXPLORER ? API_EXPLORER : sender,
    },
  ];
}

/** The API server's stages as the Flow view names them. */
const STAGES: Readonly<Record<string, string>> = {
  authentication: 'Authenticate',
  impersonation: 'Authorize',
  authorization: 'Authorize',
  decode: 'Admit',
  mutatingAdmission: 'Admit',
  validation: 'Admit',
  validatingAdmission: 'Admit',
};

export function readResponse(kernel: Kernel, entry: TraceEntry): readonly Occurrence[] {
  const { code, body } = entry.body as ApiResponse;
  if (code > 0 && code < 400) return NOTHING;
  const asked = nearestCause(kernel, entry, 'api-request');
  const request = asked?.body as ApiRequest | undefined;
  if (!asked || !request) return NOTHING;
  const { message, reason } = body as { readonly message?: string; readonly reason?: string };
  const receiver = kindOf(kernel.actorId(entry.to));
  if (!isUserClient(receiver)) {
    const isBlocked = request.verb === 'create' && request.resource === 'pods' && !request.subresource && (code === 403 || code === 422);
    if (!isBlocked) return NOTHING;

    const { metadata } = objectIn(request.body) as Pod;
    const workload = workloadOf({ metadata: { ...metadata, namespace: request.namespace } });
    return [{ type: 'blocked', key: '', workload, cause: reasonOf(message, 'refusedOther') }];
  }
  // Ignore expected errors: kubectl looks up an object before creating it, and retries after a conflict.
  if ((code === 404 && !isWrite(request)) || reason === 'Conflict') return NOTHING;

  // An update may be refused only once etcd has returned the object, so the explanation is on the message that caused the response.
  const { explanations } = kernel.trace.get(entry.cause) ?? asked;
  const explanation = explanations.findLast(({ about }) => about === 'request') as RequestExplanation | undefined;
  const stage = explanation?.stages.find(({ outcome }) => outcome === 'refused')?.stage;
  return [
    {
      type: 'refused',
      key: '',
      statusCode: code,
      stage: STAGES[stage ?? ''] ?? 'Store',
      isAtDecoding: stage === 'decode',
      cause: reasonOf(message, 'refusedOther'),
      client: request.userAgent === API_EXPLORER ? API_EXPLORER : receiver,
      isEviction: request.subresource === 'eviction',
      isEtcdSilent: false,
    },
  ];
}

/** Returns the etcd key of the object that a response to kubectl is about, if kubectl asked for it by name. */
export function lookupOf(kernel: Kernel, entry: TraceEntry): string | undefined {
  if (!hasType(entry.body, 'api-response') || entry.body.code !== 200) return undefined;
  const request = nearestCause(kernel, entry, 'api-request')?.body as ApiRequest | undefined;
  if (!request?.resource || !request.name) return undefined;
  const { group, version, resource, namespace, name } = request;
  const kind = byResource(group, version, resource);
  const prefix = kind ? builtInPrefix(qualifiedName(resource, group)) : `/registry/${group}/${resource}/`;
  return prefix + keyFor(kind?.namespaced === false ? '' : namespace, name);
}

/** Whether a pod has volumes besides the token that admission adds. */
const hasOwnVolumes = ({ spec }: Pod): boolean => spec?.volumes?.some(({ name }) => !name.startsWith('kube-api-access-')) ?? false;

export function readWatchEvent(kernel: Kernel, entry: TraceEntry): readonly Occurrence[] {
  const { event, resource, object } = entry.body as WatchEvent;
  if (resource !== 'pods' || event !== 'ADDED') return NOTHING;
  const pod = object as Pod;
  const receiver = kindOf(kernel.actorId(entry.to));
  if (receiver === SCHEDULER && !pod.spec?.nodeName) return [{ type: 'notice', ...podFields(pod) }];

  // The kubelet itself has created the mirror of a static pod.
  if (receiver !== 'kubelet' || controllerOf(pod)?.kind === 'Node') return NOTHING;

  // A binding sets this condition, so a pod without it was created with the name of its node.
  const isNodeNamed = !findCondition(pod.status?.conditions, 'PodScheduled');
  return [{ type: 'bind', ...podFields(pod), isNodeNamed, hasVolumes: hasOwnVolumes(pod) }];
}

/** Reads the end of `minikube image load` or `kind load docker-image`, which changes the nodes directly. */
export function readImageLoad(_kernel: Kernel, { body }: TraceEntry): readonly Occurrence[] {
  const { image, source, loaded, present } = body as LoadImageResponse;
  const hasFailed = loaded.length + present.length === 0;
  const action = source === 'standIn' ? 'stand-in-load' : 'image-load';
  return hasFailed ? NOTHING : [{ type: 'fault', key: '', action, component: '', names: { image } }];
}

/** Commands and requests need no milestone of their own, because the messages that they cause have them. */
const COMMAND_INPUT = /^(?:kubectl|terminal|dashboard|browser)-/;

/** A move in a seat needs no milestone either. */
function readSeatInput({ type, action }: SeatInput): readonly Occurrence[] {
  return action === 'take' || action === 'leave'
    ? [{ type: 'fault', key: '', action: type, component: '', names: { variant: action } }]
    : NOTHING;
}

/** Reads a fault or another change that the user made directly. */
export function readInput({ body }: TraceEntry): readonly Occurrence[] {
  if (COMMAND_INPUT.test(body.type) || body.type === 'visitors-set' || body.type === 'assume') return NOTHING;
  if (body.type === 'seat-input') return readSeatInput(body as SeatInput);
  const fields = body as unknown as Readonly<Record<string, unknown>>;
  const names = Object.fromEntries(Object.entries(fields).filter(([, value]) => typeof value === 'string')) as Record<string, string>;
  const { namespace, pod, component = '' } = names;
  const node = names['node'] ?? (fields['node'] as { readonly name?: string } | undefined)?.name ?? '';

  const key = pod ? podKey(namespace, pod) : node && nodeKey(node);
  const action = body.type === 'link' && fields['cut'] === true ? 'link-cut' : body.type;
  return [{ type: 'fault', key, action, component, names: { ...names, node } }];
}

/** Returns the change of rate in a message that the visitors sent to themselves. */
export function readVisitorsChange({ body }: TraceEntry): readonly Occurrence[] {
  if (body.type !== 'visitors-changed') return NOTHING;
  const { kind, name, rate, remove } = body as VisitorsChanged;
  const action = rate === 0 || remove ? 'visitors-stop' : 'visitors-set';
  const names = { kind, name, rate: rate.toLocaleString('en') };
  return [{ type: 'fault', key: targetKey(body as VisitorsChanged), action, component: '', names }];
}
