// Resolves the parameters that a binding passes to its policy (models admission/plugin/policy/generic.CollectParams).
import type { ParamKind, ParamRef } from '../../../api/generated/types.ts';
import type { ApiObject } from '../../../api/meta.ts';
import { apiVersionOf } from '../../../api/meta.ts';
import { matchesLabelSelector } from '../../../api/selectors.ts';
import type { Resource } from '../../scheme.ts';
import { cacheOf } from '../../server.ts';
import type { Server } from '../../server.ts';
import { asVersion } from '../../stored-versions.ts';

/** An error in a policy or its binding, handled according to failurePolicy. */
export class PolicyConfigError extends Error {}

/** Resolves a paramKind to its resource. Throws PolicyConfigError. */
export function paramResource({ scheme }: Server, { apiVersion = '', kind = '' }: ParamKind): Resource {
  const found = scheme.resources.find(
    (resource) =>
      resource.kind.kind === kind && apiVersionOf(resource.group, resource.kind.version) === apiVersion && resource.kind.verbs.length > 0,
  );
  if (!found)
    throw new PolicyConfigError(
      `failed to find resource referenced by paramKind: '${apiVersion.includes('/') ? apiVersion : `/${apiVersion}`}, Kind=${kind}'`,
    );
  return found;
}

const WITHOUT: readonly undefined[] = [undefined];

/** Returns the parameter objects, each of which gets one evaluation. An undefined entry means no parameter. Throws PolicyConfigError. */
export function paramsFor(
  server: Server,
  resource: Resource | undefined,
  paramRef: ParamRef | undefined,
  requestNamespace: string,
): readonly (ApiObject | undefined)[] {
  if (resource === undefined || paramRef === undefined) return WITHOUT;
  const { name = '', namespace = '', selector, parameterNotFoundAction } = paramRef;
  const { namespaced } = resource.kind;
  if (namespaced && namespace === '' && requestNamespace === '')
    throw new PolicyConfigError('cannot use namespaced paramRef in policy binding that matches cluster-scoped resources');
  if (!namespaced && namespace !== '')
    throw new PolicyConfigError('paramRef.namespace must not be provided for a cluster-scoped `paramKind`');
  const where = namespaced ? namespace || requestNamespace : '';
  const cache = cacheOf(server, resource);
  const named = name === '' ? undefined : cache.get(where, name);
  const found =
    name !== ''
      ? named
        ? [named]
        : []
      : cache
          .list({ namespace: where, name: '', labels: undefined, fields: undefined, view: undefined })
          .filter(({ metadata }) => matchesLabelSelector(selector, metadata.labels));
  if (found.length === 0 && parameterNotFoundAction === 'Deny')
    throw new PolicyConfigError('no params found for policy binding with `Deny` parameterNotFoundAction');
  return found.map((object) => asVersion(resource, object));
}
