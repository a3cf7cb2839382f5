import type { ActorId } from '../kernel/actor.ts';
import type { Classification } from './flow-control/classification.ts';
import type { ApiRequest } from '../wire/api.ts';
import type { Stage, StageOutcome } from './explanations.ts';
import type { Resource } from './scheme.ts';
import type { GroupResource } from '../api/status.ts';

/** The requesting user, after authentication and impersonation. */
export interface User {
  readonly name: string;
  readonly groups: readonly string[];
  readonly uid: string;
  readonly extra: Readonly<Record<string, readonly string[]>>;
}

/**
 * A request in the pipeline. It is only mutated while one message is handled: a call that waits for etcd is stored unchanged, and resumes
 * as a copy.
 */
export interface Call {
  readonly request: ApiRequest;
  /** The recipient of the response; '' for a loopback request. */
  readonly client: ActorId;
  /** The id of the pending operation in this server that receives the result; 0 if none. */
  readonly parent: number;
  readonly receivedUs: number;
  /** How many times the call has been deferred for a retry. */
  readonly tries: number;
  user: User;
  /** Set by routing. */
  resource: Resource | undefined;
  /** The current pipeline stage. */
  stage: Stage;
  /** The APF classification whose seat the call holds until it is answered. Streams and loopback requests need no seat. */
  seat: Classification | undefined;
  stages: StageOutcome[];
  warnings: readonly string[];
  /** Warnings from routing, which are sent whatever the outcome of the request. */
  routeWarnings: readonly string[];
}

export const NO_USER: User = { name: '', groups: [], uid: '', extra: {} };
const NO_WARNINGS: readonly string[] = [];

export function newCall(request: ApiRequest, client: ActorId, nowUs: number): Call {
  return {
    request,
    client,
    parent: 0,
    receivedUs: nowUs,
    tries: 0,
    user: NO_USER,
    resource: undefined,
    stage: 'authentication',
    seat: undefined,
    stages: [],
    warnings: NO_WARNINGS,
    routeWarnings: NO_WARNINGS,
  };
}

/** A loopback request on behalf of a call. It skips the handler chain, which the call has already passed. */
export function subCall(of: Call, request: ApiRequest, parent: number, resource: Resource): Call {
  return {
    request,
    client: '',
    parent,
    receivedUs: of.receivedUs,
    tries: 0,
    user: of.user,
    resource,
    stage: 'decode',
    seat: undefined,
    stages: [],
    warnings: NO_WARNINGS,
    routeWarnings: NO_WARNINGS,
  };
}

/** Copies a pending call, with its own list of stages, to resume it. The fields are spelled out because `extend` is eight times slower. */
export function resumeCall(call: Call): Call {
  const { request, client, parent, receivedUs, tries, user, resource, stage, seat, stages, warnings, routeWarnings } = call;
  return { request, client, parent, receivedUs, tries, user, resource, stage, seat, stages: stages.slice(), warnings, routeWarnings };
}

/** Resets a call to its state after the handler chain, for a retry. */
export function resetForRetry(call: Call): Call {
  return { ...call, stages: call.stages.filter(({ stage }) => chainStages.has(stage)), warnings: call.routeWarnings };
}

const chainStages: ReadonlySet<Stage> = new Set<Stage>([
  'authentication',
  'audit',
  'impersonation',
  'priorityAndFairness',
  'authorization',
]);

export function record(call: Call, outcome: StageOutcome): void {
  call.stages.push(outcome);
}

const CONTROL = /\p{Cc}/u;

/** Adds warnings without duplicates. Drops those with control characters such as line breaks, which a header cannot carry. */
export function warn(call: Call, warnings: readonly string[]): void {
  if (warnings.length > 0) call.warnings = [...new Set([...call.warnings, ...warnings])].filter((text) => !CONTROL.test(text));
}

export function resourceOf(call: Call): Resource {
  if (!call.resource) throw new Error('routing has not happened');
  return call.resource;
}

/** The group and resource to name in the request's errors. */
export function subjectOf(call: Call): GroupResource {
  return call.request;
}

/** A Namespace counts as being in itself, so that rules for a namespace also cover the Namespace object. */
export function namespaceOf({ group, resource, namespace, name }: ApiRequest): string {
  return resource === 'namespaces' && group === '' ? name : namespace;
}

export function isPodStream(subresource: string): boolean {
  return subresource === 'log' || subresource === 'exec' || subresource === 'attach' || subresource === 'portforward';
}
