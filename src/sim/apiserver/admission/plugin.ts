import type { ApiObject } from '../../api/meta.ts';
import type { Context } from '../../kernel/actor.ts';
import type { Call } from '../call.ts';
import { resourceOf } from '../call.ts';
import type { Server } from '../server.ts';
import { cacheNamed } from '../server.ts';
import { StatusError, forbidden } from '../../api/status.ts';
import type { StatusCause } from '../../api/status.ts';

export type Operation = 'CREATE' | 'UPDATE' | 'DELETE';

/** The input of an admission plugin. `object` is undefined for DELETE, `old` for CREATE. */
export interface Attributes {
  readonly operation: Operation;
  readonly call: Call;
  readonly server: Server;
  readonly ctx: Context;
  readonly old: ApiObject | undefined;
  /** Set during reinvocation, after a plugin with `asksAgain` changed the object. */
  readonly again?: boolean;
}

/**
 * An admission plugin. `admit` may return a modified copy of the object; `validate` only checks it. Both reject by throwing a StatusError.
 * Plugins read the server's caches, as the real ones read informers.
 */
export interface AdmissionPlugin {
  readonly name: string;
  /** The resources and subresources that the plugin handles: `pods`, `pods/ephemeralcontainers`, `*`. */
  readonly resources: readonly string[];
  readonly operations: readonly Operation[];
  /** If this plugin changes the object, the earlier plugins run again (admission reinvocation). */
  readonly asksAgain?: true;
  admit?(object: ApiObject, attributes: Attributes): ApiObject;
  validate?(object: ApiObject | undefined, attributes: Attributes): void;
}

/** Throws a 403 worded like admission.NewForbidden. Uses the object's name if the request has none yet. */
export function forbid(attributes: Attributes, object: ApiObject | undefined, why: string, causes?: readonly StatusCause[]): never {
  const { call } = attributes;
  const { group, resource } = resourceOf(call);
  const metadata = object?.metadata;
  const name = call.request.name || metadata?.name || metadata?.generateName || 'Unknown';
  const status = forbidden({ group, resource }, name, why);
  throw new StatusError(causes ? { ...status, details: { ...status.details, causes } } : status);
}

/** An object from the server's cache; undefined if there is none or the kind is not served. */
export function getCached(attributes: Attributes, resource: string, namespace: string, name: string): ApiObject | undefined {
  return cacheNamed(attributes.server, resource)?.get(namespace, name);
}

/** Lists the cached objects in a namespace, or in all namespaces if it is ''. */
export function listCached(attributes: Attributes, resource: string, namespace: string): readonly ApiObject[] {
  return (
    cacheNamed(attributes.server, resource)?.list({ namespace, name: '', labels: undefined, fields: undefined, view: undefined }) ?? []
  );
}
