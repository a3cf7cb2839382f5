// The requests of apply and diff for one object: GET, then POST if it is missing or PATCH if it differs (models kubectl's
// pkg/cmd/apply/patcher.go).
import { SECOND_US } from '../../../base/time.ts';
import type { JsonObject } from '../../../sim/api/generated/types.ts';
import { goJson } from '../../../go/format.ts';
import { gvrOf } from '../../../sim/api/kind.ts';
import { applyMergePatch, applyStrategicMergePatch, threeWayMergePatch } from '../../../sim/api/patch/patch.ts';
import { schemaOf } from '../../../sim/api/schema.ts';
import type { Schema } from '../../../sim/api/schema.ts';
import type { ApiResponse, RequestOptions } from '../../../sim/wire/api.ts';
import { createRequest, deleteRequest, getRequest, patchRequest } from '../../../sim/client/requests.ts';
import { KubectlError, isErrorResponse, serverError } from '../../errors.ts';
import { configurationText, lastApplied, withLastApplied } from '../../last-applied.ts';
import { poll } from '../../polling.ts';
import type { Task } from '../../program.ts';
import { getObject } from '../../resources.ts';
import type { Item } from '../../resources.ts';
import { fetch, send } from '../../shell.ts';
import type { Shell } from '../../shell.ts';
import { sortedKeys } from '../../templates.ts';
import { withWriteOptions } from '../../writes.ts';
import { deleteOptions } from '../delete.ts';

const schemaFor = ({ kind }: Item): Schema | undefined => (kind.schema === undefined ? undefined : schemaOf(kind.schema));

/** Fetches the live object. Returns undefined if it does not exist. */
export function* liveObject(shell: Shell, item: Item): Task<JsonObject | undefined> {
  const failed = `error when retrieving current configuration of:\n${resourceLines(item)}\nfrom server for: "${item.file}": `;
  if (item.name === '') throw new KubectlError(`${failed}resource name may not be empty`);
  const response = yield* getObject(shell, item);
  if (response.code === 404) return undefined;
  if (isErrorResponse(response)) throw serverError(response, failed);
  return response.body as JsonObject;
}

export function* createLive(shell: Shell, item: Item, object: JsonObject, options?: RequestOptions): Task<JsonObject> {
  const response = yield* send(shell, withWriteOptions(shell, createRequest(gvrOf(item.kind), object, item.namespace), options));
  if (isErrorResponse(response)) throw serverError(response, `error when creating "${item.file}": `);
  return response.body as JsonObject;
}

/**
 * Computes the three-way merge patch from the last-applied, desired and live objects. If `noted`, the patch also updates the annotation.
 */
export function patchFor(item: Item, live: JsonObject, noted = true): JsonObject {
  const text = lastApplied(live);
  return threeWayMergePatch(
    text === undefined ? {} : (JSON.parse(text) as JsonObject),
    noted ? withLastApplied(item.object) : (JSON.parse(configurationText(item.object)) as JsonObject),
    live,
    schemaFor(item),
  );
}

/** Applies the patch locally, approximating the server's result. */
export const patchLocally = (item: Item, live: JsonObject, patch: JsonObject): JsonObject => {
  const schema = schemaFor(item);
  return schema ? applyStrategicMergePatch(live, patch, schema) : applyMergePatch(live, patch);
};

const TRIES_AFTER_CONFLICT = 5;

/** Sends the patch. After a conflict, it is recomputed against the current object. */
export function* patchLive(shell: Shell, item: Item, live: JsonObject, first: JsonObject, options?: RequestOptions): Task<JsonObject> {
  const type = item.kind.schema === undefined ? 'merge' : 'strategic';
  const patching = (body: JsonObject): Task<ApiResponse> =>
    send(shell, withWriteOptions(shell, patchRequest(gvrOf(item.kind), item.namespace, item.name, type, body), options));
  let patch = first;
  let response = yield* patching(patch);
  for (let i = 1; i <= TRIES_AFTER_CONFLICT && response.code === 409; i++) {
    if (i > 1) yield { type: 'sleep', us: SECOND_US };
    patch = patchFor(item, yield* fetch<JsonObject>(shell, getRequest(gvrOf(item.kind), item.namespace, item.name)));
    response = yield* patching(patch);
  }
  if (!isErrorResponse(response)) return response.body as JsonObject;
  if (shell.flags.on('force') && (response.code === 409 || response.code === 422)) return yield* replaceLive(shell, item, live);
  throw serverError(
    response,
    `error when applying patch:\n${goJson(sortedKeys(patch))}\nto:\n${resourceLines(item)}\nfor: "${item.file}": error when patching "${item.file}": `,
  );
}

/** --force: deletes and recreates the object, restoring the old one if the create fails. */
function* replaceLive(shell: Shell, item: Item, live: JsonObject): Task<JsonObject> {
  const modified = withLastApplied(item.object);
  const failed = `error when applying patch:\n${goJson(sortedKeys(modified))}\n\nto:\n${resourceLines(item)}\nfor: "${item.file}": `;
  yield* fetch(shell, deleteRequest(gvrOf(item.kind), item.namespace, item.name, deleteOptions(shell)));
  const isGone = yield* poll(shell, SECOND_US, shell.flags.durationUs('timeout'), function* () {
    const response = yield* send(shell, getRequest(gvrOf(item.kind), item.namespace, item.name));
    return response.code === 404 ? true : undefined;
  });
  if (!isGone) throw new KubectlError(`${failed}context deadline exceeded`);
  const response = yield* send(shell, withWriteOptions(shell, createRequest(gvrOf(item.kind), modified, item.namespace)));
  if (!isErrorResponse(response)) return response.body as JsonObject;
  const { resourceVersion: _version, uid: _uid, ...metadata } = live['metadata'] as JsonObject;
  yield* send(shell, withWriteOptions(shell, createRequest(gvrOf(item.kind), { ...live, metadata }, item.namespace)));
  throw serverError(response, failed);
}

function resourceLines({ kind: { group, version, plural, kind }, name, namespace }: Item): string {
  const apiVersion = `${group}/${version}`;
  return `Resource: "${apiVersion}, Resource=${plural}", GroupVersionKind: "${apiVersion}, Kind=${kind}"\nName: "${name}", Namespace: "${namespace}"`;
}
