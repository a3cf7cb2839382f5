// Finds what a command has read, from the API server's responses to it.
import { workloadOf } from '#lib/kubernetes/workload.ts';
import type { CommandEffect, ListedObject } from '#protocol/command-effect.ts';
import { METRICS_GROUP } from '#sim/api/metrics.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import type { TraceEntry } from '#sim/kernel/trace.ts';
import type { ApiRequest, ApiResponse } from '#sim/wire/api.ts';
import { hasType } from '#sim/wire/message.ts';
import { KUBECTL } from '#workstation/kubectl/messages.ts';
import { findCausingBody } from './causing-request.ts';
import { usedAspects } from './object-aspects.ts';

const LISTED_MAX = 300;
const FORBIDDEN = 403;

interface Exchange {
  readonly request: ApiRequest;
  readonly response: ApiResponse;
}

export interface ReadObject {
  readonly key: string;
  readonly resource: string;
  readonly object: ApiObject;
}

export function exchangesOfKubectl(kernel: Kernel, entries: readonly TraceEntry[]): readonly Exchange[] {
  return entries.flatMap((entry) => {
    const { body: response } = entry;
    if (!hasType(response, 'api-response') || kernel.actorId(entry.to) !== KUBECTL) return [];

    const request = findCausingBody(kernel, entry, 'api-request');
    return request && request.resource !== '' ? [{ request, response }] : [];
  });
}

const isRead = ({ request: { verb, subresource } }: Exchange): boolean => (verb === 'get' || verb === 'list') && subresource === '';

/** Helm keeps its releases in Secrets, which are not what its user asks about. */
export const isReleaseRecord = ({ kind, metadata }: ApiObject): boolean => kind === 'Secret' && metadata.labels?.['owner'] === 'helm';

/** The items of a list may lack their kind, as those of a PodMetricsList do. */
function itemsOf({ kind, items = [] }: { readonly kind: string; readonly items?: readonly Partial<ApiObject>[] }): readonly ApiObject[] {
  return items.map((item) => (item.kind === undefined ? { ...item, kind: kind.replace(/List$/, '') } : item) as ApiObject);
}

function objectsIn({ request: { verb, group, resource }, response: { code, body } }: Exchange): readonly ReadObject[] {
  if (code >= 300) return [];

  const objects = verb === 'list' ? itemsOf(body as ApiObject) : [body as ApiObject];
  // Usage figures stand for the pod or the node of the same name.
  const prefix = group === '' || group === METRICS_GROUP ? resource : `${resource}.${group}`;
  return objects
    .filter((object) => object.metadata?.name !== undefined && !isReleaseRecord(object))
    .map((object) => ({ key: `${prefix}/${object.metadata.namespace ?? ''}/${object.metadata.name}`, resource, object }));
}

/**
 * Lists the objects that a command shows. Those of the first resource that it asked for always count, and the others only if it has
 * printed their names: `describe pvc` reads every pod, and prints those that use the claim.
 */
export function shownObjects(exchanges: readonly Exchange[], stdout: string): readonly ReadObject[] {
  const reads = exchanges.filter(isRead);
  const subject = reads[0]?.request.resource;
  const words = new Set(stdout.split(/[^\w.-]+/));

  const shown = reads.flatMap(objectsIn).filter(({ resource, object }) => resource === subject || words.has(object.metadata.name ?? ''));
  return [...new Map(shown.map((each) => [each.key, each])).values()];
}

function testsAccess({ request, response }: Exchange): boolean {
  const { message = '' } = (response.body ?? {}) as { readonly message?: string };
  const isUnauthorized = response.code === FORBIDDEN && message.includes(' cannot ');
  const isReview = request.group === 'authorization.k8s.io';
  return isUnauthorized || isReview || request.credentials.impersonate !== undefined;
}

function listedObject({ key, object }: ReadObject): ListedObject {
  return { key, kind: object.kind, uses: usedAspects(object), ...(object.kind === 'Pod' && { workload: workloadOf(object) }) };
}

/** Returns the effect of the command whose messages these are, without its writes. */
export function readEffect(kernel: Kernel, entries: readonly TraceEntry[], stdout: string): CommandEffect {
  const exchanges = exchangesOfKubectl(kernel, entries);
  const isOwnRequest = ({ body, from }: TraceEntry): boolean =>
    hasType(body, 'net-dial') && (body.isTyped === true || kernel.actorId(from) === KUBECTL);

  return {
    written: [],
    listed: shownObjects(exchanges, stdout).slice(0, LISTED_MAX).map(listedObject),
    testsAccess: exchanges.some(testsAccess),
    sendsRequest: entries.some(isOwnRequest),
  };
}
