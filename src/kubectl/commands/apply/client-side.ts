// The reads and writes of a client-side apply, which diff sends as a dry run.
import { goJson } from '../../../go/format.ts';
import type { JsonObject } from '../../../sim/api/generated/types.ts';
import { applyMergePatch, applyStrategicMergePatch, threeWayMergePatch } from '../../../sim/api/patch/patch.ts';
import { schemaOf } from '../../../sim/api/schema.ts';
import type { Schema } from '../../../sim/api/schema.ts';
import type { RequestOptions } from '../../../sim/wire/api.ts';
import { KubectlError, isErrorResponse, serverError } from '../../errors.ts';
import { configurationText, lastApplied, withLastApplied } from '../../last-applied.ts';
import type { Task } from '../../program.ts';
import { creationOf, errorWhen } from '../../proposals.ts';
import type { Write } from '../../proposals.ts';
import { getObject } from '../../resources.ts';
import type { Item } from '../../resources.ts';
import type { Shell } from '../../shell.ts';
import { sortedKeys } from '../../templates.ts';
import { withWriteOptions } from '../../writes.ts';

export const compactJson = (value: unknown): string => goJson(sortedKeys(value));

/** Names an object in the errors of apply. */
export const subjectOf = ({ kind: { group, version, plural, kind }, name, namespace }: Item): string =>
  `Resource: "${group}/${version}, Resource=${plural}", GroupVersionKind: "${group}/${version}, Kind=${kind}"\nName: "${name}", Namespace: "${namespace}"`;

/** Undefined if the server has no such object. */
export function* liveObject(shell: Shell, item: Item): Task<JsonObject | undefined> {
  const context = `error when retrieving current configuration of:\n${subjectOf(item)}\nfrom server for: "${item.file}": `;
  if (item.name === '') throw new KubectlError(`${context}resource name may not be empty`);
  const response = yield* getObject(shell, item);
  if (!isErrorResponse(response)) return response.body as JsonObject;
  if (response.code === 404) return undefined;
  throw serverError(response, context);
}

export const creation = (shell: Shell, item: Item, object: JsonObject, options?: RequestOptions): Write => ({
  request: withWriteOptions(shell, creationOf(item, object), options),
  preview: object,
  refusal: errorWhen('creating', item.file),
});

/** Custom resources have none, and so take merge patches instead of strategic ones. */
const schemaFor = ({ kind }: Item): Schema | undefined => (kind.schema === undefined ? undefined : schemaOf(kind.schema));

export function patchFor(item: Item, live: JsonObject, updatesAnnotation = true): JsonObject {
  const wanted = updatesAnnotation ? withLastApplied(item.object) : (JSON.parse(configurationText(item.object)) as JsonObject);
  return threeWayMergePatch(JSON.parse(lastApplied(live) || '{}') as JsonObject, wanted, live, schemaFor(item));
}

export function patchLocally(item: Item, live: JsonObject, patch: JsonObject): JsonObject {
  const schema = schemaFor(item);
  return schema ? applyStrategicMergePatch(live, patch, schema) : applyMergePatch(live, patch);
}
