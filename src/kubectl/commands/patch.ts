// kubectl patch (models kubectl's pkg/cmd/patch).
import type { Json, JsonObject } from '../../sim/api/generated/types.ts';
import { parseGoJson } from '../../go/json.ts';
import { gvrOf } from '../../sim/api/kind.ts';
import { PatchError, applyJsonPatch, applyMergePatch, applyStrategicMergePatch, jsonEqual } from '../../sim/api/patch/patch.ts';
import { schemaOf } from '../../sim/api/schema.ts';
import type { PatchType } from '../../sim/wire/api.ts';
import { patchRequest } from '../../sim/client/requests.ts';
import type { Command } from '../command.ts';
import { KubectlError, isErrorResponse, serverError } from '../errors.ts';
import { FILE_FLAGS } from '../files.ts';
import { bool, flag } from '../flags.ts';
import { parseYaml } from '../../sim/api/yaml.ts';
import { readFileText } from '../paths.ts';
import { resetPrinter, dryRunOf, requirePrinter, printResult } from '../print.ts';
import type { Task } from '../program.ts';
import { getObject } from '../resources.ts';
import type { Item } from '../resources.ts';
import { visit } from '../selection.ts';
import { send } from '../shell.ts';
import type { Shell } from '../shell.ts';
import { RECORD, withChangeCause, writeFlags, withWriteOptions } from '../writes.ts';
import { formatProblem } from '../../sim/api/yaml-problem.ts';

const TYPES: Readonly<Record<string, PatchType | undefined>> = { json: 'json', merge: 'merge', strategic: 'strategic' };
const MEDIA_TYPES: Readonly<Record<PatchType, string>> = {
  json: 'application/json-patch+json',
  merge: 'application/merge-patch+json',
  strategic: 'application/strategic-merge-patch+json',
  apply: 'application/apply-patch+yaml',
};

export const patch: Command = {
  name: 'patch',
  about: 'Update fields of a resource using strategic merge patch, a JSON merge patch, or a JSON patch.',
  flags: [
    ...FILE_FLAGS,
    ...writeFlags('kubectl-patch'),
    RECORD,
    flag('patch', 'string', { short: 'p' }),
    flag('patch-file'),
    flag('type', 'string', { initial: 'strategic' }),
    flag('subresource'),
    bool('local'),
  ],
  *run(shell) {
    const { flags } = shell;
    const [text, file, typeName, isLocal] = [flags.text('patch'), flags.text('patch-file'), flags.text('type'), flags.on('local')];
    dryRunOf(shell);
    if (text !== '' && file !== '') throw new KubectlError('cannot specify --patch and --patch-file together');
    if (text === '' && file === '') throw new KubectlError('must specify --patch or --patch-file containing the contents of the patch');
    if (isLocal && shell.words.length > 0) throw new KubectlError('cannot specify --local and server resources');
    if (isLocal && dryRunOf(shell) === 'server')
      throw new KubectlError('cannot specify --local and --dry-run=server - did you mean --dry-run=client?');
    const type = TYPES[typeName.toLowerCase() || 'strategic'];
    if (!type) throw new KubectlError(`--type must be one of [json merge strategic], not ${JSON.stringify(typeName)}`);
    const read = readerOf(
      text,
      file === '' ? text : readFileText(shell, file, (problem) => `unable to read patch file: open ${file}: ${problem}`),
      type,
    );
    requirePrinter(shell);
    const count = yield* visit(shell, shell.words, {}, (item) => patchItem(shell, item, type, read));
    if (count === 0 && shell.errors.length === 0) throw new KubectlError('no objects passed to patch');
  },
};

/** Returns a function that supplies the parsed patch. JSON text is parsed lazily, after the object is fetched; YAML is parsed up front. */
function readerOf(shown: string, text: string, type: PatchType): (isHere: boolean) => Json {
  if (/^\s*\{/.test(text)) {
    const parsed = parseGoJson(text);
    return (isHere) => {
      if (parsed.ok) return parsed.document.value as Json;
      if (isHere)
        throw new KubectlError(type === 'strategic' ? 'invalid JSON document' : type === 'merge' ? 'Invalid JSON Patch' : parsed.message);
      const message = type === 'strategic' ? parsed.message : `error decoding patch: ${parsed.message}`;
      throw new KubectlError(message, { status: { reason: 'BadRequest', code: 400, message } });
    };
  }
  const parsed = parseYaml(text);
  if (parsed.problem) throw new KubectlError(`unable to parse ${JSON.stringify(shown)}: ${formatProblem(text, parsed.problem)}`);
  return () => parsed.value;
}

function* patchItem(shell: Shell, item: Item, type: PatchType, read: (isHere: boolean) => Json): Task {
  const { kind, namespace, name } = item;
  const subresource = shell.flags.text('subresource');
  const before = subresource === '' ? item.object : ((yield* getObject(shell, item, subresource)).body as JsonObject);
  const isHere = shell.flags.on('local') || dryRunOf(shell) === 'client';
  const body = read(isHere);
  const after = isHere ? patchLocally(item, before, type, body) : yield* patchedThere();
  printResult(resetPrinter(shell), jsonEqual(before, after) ? 'patched (no change)' : 'patched', after);

  function* patchedThere(): Task<JsonObject> {
    const response = yield* send(shell, withWriteOptions(shell, patchRequest(gvrOf(kind), namespace, name, type, body, subresource)));
    if (response.code === 415) {
      const { group, version } = kind;
      throw new KubectlError(
        `${MEDIA_TYPES[type]} is not supported by ${group}/${version}, Kind=${kind.kind}: ${serverError(response).message}`,
      );
    }
    if (isErrorResponse(response)) throw serverError(response);
    return (yield* record(shell, item)) ?? (response.body as JsonObject);
  }
}

/** Implements --record as a separate patch afterwards, ignoring server errors. */
export function* record(shell: Shell, { kind, namespace, name }: Item): Task<JsonObject | undefined> {
  if (!shell.flags.on('record')) return undefined;
  const response = yield* send(shell, patchRequest(gvrOf(kind), namespace, name, 'merge', withChangeCause(shell, {})));
  return isErrorResponse(response) ? undefined : (response.body as JsonObject);
}

function patchLocally({ kind: { schema, group, version, kind } }: Item, object: JsonObject, type: PatchType, body: Json): JsonObject {
  if (type === 'strategic' && schema === undefined)
    throw new KubectlError(`strategic merge patch is not supported for ${group}/${version}, Kind=${kind} locally, try --type merge`);
  try {
    return type === 'json'
      ? applyJsonPatch(object, body)
      : type === 'merge' || schema === undefined
        ? applyMergePatch(object, body)
        : applyStrategicMergePatch(object, body, schemaOf(schema));
  } catch (error) {
    if (error instanceof PatchError) throw new KubectlError(error.message);
    throw error;
  }
}
