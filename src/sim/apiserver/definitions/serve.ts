// Additional checks on requests for custom resources (models apiextensions-apiserver's crdHandler).
import type { CustomResourceDefinition } from '../../api/generated/types.ts';
import { apiVersionOf } from '../../api/meta.ts';
import type { Call } from '../call.ts';
import { compareVersions } from '../../api/version-order.ts';
import type { Resource } from '../scheme.ts';
import { cacheOf } from '../server.ts';
import type { Server } from '../server.ts';
import { NoSuchPath, StatusError, forbidden, notFound, unsupportedMedia } from '../../api/status.ts';
import { isTerminating } from './conditions.ts';
import { definitionOf } from './lookup.ts';

/** Throws StatusError (403, 404, 415), NoSuchPath, or RetryLater while the cache is not ready. */
export function checkCustom(server: Server, call: Call, resource: Resource): void {
  const { kind } = resource;
  const { request } = call;
  if (request.namespace !== '' && !kind.namespaced) throw new NoSuchPath();
  if (request.subresource !== '' && !(kind.subresources as readonly string[]).includes(request.subresource))
    throw new StatusError(notFound(request, request.name));
  if (request.verb === 'patch' && request.patchType === 'strategic')
    throw new StatusError(
      unsupportedMedia(['application/json-patch+json', 'application/merge-patch+json', 'application/apply-patch+yaml']),
    );
  const definition = definitionOf(server, kind);
  const version = definition?.spec.versions.find(({ name }) => name === kind.version);
  if (definition && version?.deprecated)
    call.warnings = call.routeWarnings = [version.deprecationWarning ?? deprecation(definition, kind.version)];
  cacheOf(server, resource).checkCaughtUp(0);
}

/** Rejects creates while the CRD is terminating. Throws StatusError (403). */
export function checkCreation(server: Server, { request }: Call, { custom, kind }: Resource, name: string): void {
  const definition = custom ? definitionOf(server, kind) : undefined;
  if (definition && isTerminating(definition))
    throw new StatusError(forbidden(request, name, 'create not allowed while custom resource definition is terminating'));
}

function deprecation({ spec }: CustomResourceDefinition, version: string): string {
  const newer = spec.versions
    .filter((other) => other.served && !other.deprecated && compareVersions(other.name, version) < 0)
    .map(({ name }) => name)
    .sort(compareVersions)[0];
  const text = `${apiVersionOf(spec.group, version)} ${spec.names.kind} is deprecated`;
  return newer === undefined ? text : `${text}; use ${apiVersionOf(spec.group, newer)} ${spec.names.kind}`;
}
