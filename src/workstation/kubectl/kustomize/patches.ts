// Patches of a kustomization: strategic merge patches, and JSON patches with a target (models its PatchTransformer).
import { isObject } from '#lib/base/is-object.ts';
import type { Json, JsonObject } from '#sim/api/generated/types.ts';
import { applyJsonPatch } from '#sim/api/patch/json.ts';
import { applyMergePatch } from '#sim/api/patch/merge.ts';
import { applyStrategicMergePatch } from '#sim/api/patch/strategic.ts';
import { schemaOf } from '#sim/api/schema.ts';
import { KubectlError } from '../errors.ts';
import { builtInMapping } from '../mapping.ts';
import { parseManifest } from '../manifest.ts';
import { fileNamed } from '../paths.ts';
import { problemAtPath } from '../settings-file.ts';
import type { Shell } from '../shell.ts';
import { joinPath } from './kustomization.ts';
import type { Kustomization, PatchRule } from './kustomization.ts';
import { groupVersionOf, idOf, isTarget, kindOf, metaOf, withObject } from './resource.ts';
import type { Resource } from './resource.ts';

const MISCONFIGURED = 'trouble configuring builtin PatchTransformer';

function applyMergePatchTo({ object }: Resource, patch: JsonObject): JsonObject {
  const schema = builtInMapping(object)?.schema;
  const { name, namespace } = metaOf({ object });
  const changed = schema === undefined ? applyMergePatch(object, patch) : applyStrategicMergePatch(object, patch, schemaOf(schema));
  // The name in a patch only selects the target, so restore the original name.
  const metadata = { ...((changed as JsonObject)['metadata'] as JsonObject), ...(name && { name }), ...(namespace && { namespace }) };
  return { ...(changed as JsonObject), kind: object['kind'] ?? '', metadata };
}

function apply(resources: readonly Resource[], patch: Json, target: PatchRule['target']): readonly Resource[] {
  if (Array.isArray(patch)) {
    if (!target) throw new KubectlError('must specify a target for JSON patch');
    return resources.map((resource) =>
      isTarget(resource, target) ? withObject(resource, applyJsonPatch(resource.object, patch)) : resource,
    );
  }
  const wanted = { object: patch as JsonObject };
  const isPatchTarget = (resource: Resource): boolean =>
    target
      ? isTarget(resource, target)
      : kindOf(resource) === kindOf(wanted) &&
        groupVersionOf(resource).group === groupVersionOf(wanted).group &&
        resource.names.includes(metaOf(wanted).name ?? '');
  if (!target && !resources.some(isPatchTarget)) {
    const id = idOf(wanted);
    throw new KubectlError(
      `no resource matches strategic merge patch "${id}": no matches for Id ${id}; failed to find unique target for patch ${id}`,
    );
  }
  if ((patch as JsonObject)['$patch'] === 'delete') return resources.filter((resource) => !isPatchTarget(resource));
  return resources.map((resource) =>
    isPatchTarget(resource) ? withObject(resource, applyMergePatchTo(resource, patch as JsonObject)) : resource,
  );
}

/** Parses a patch. A top-level list is a JSON patch; it is wrapped in an object because the manifest parser only accepts objects. */
function readPatch(name: string, text: string, file: string | undefined): readonly Json[] {
  const isList = /^\s*(?:#[^\n]*\n\s*)*(?:-(?!--)|\[)/.test(text);
  const { documents, problems } = parseManifest({ name, text: isList ? `patch:\n${text.replaceAll(/^/gm, '  ')}` : text }, false, 'words');
  const [problem] = problems;
  if (problem) {
    const place = isList && { line: problem.line - 1, column: problem.column - 2 };
    throw new KubectlError(problem.message.replace(/^error: /, ''), {
      problems: file === undefined ? [] : [{ ...problem, ...place, file }],
    });
  }

  const patches = documents.map(({ object }) => (isList ? (object['patch'] ?? null) : object));
  const stray = Array.isArray(patches[0]) ? patches[0].findIndex((operation) => !isObject(operation)) : -1;
  if (stray < 0) return patches;

  const source = file === undefined ? `patch: ${JSON.stringify(text)}` : `path: ${JSON.stringify(name)}`;
  const message = `${MISCONFIGURED}: unable to parse SM or JSON patch from [${source}]`;
  throw new KubectlError(message, { problems: file === undefined ? [] : [problemAtPath({ name: file, text }, [stray], message)] });
}

export function applyPatches(
  shell: Shell,
  directory: string,
  resources: readonly Resource[],
  kustomization: Kustomization,
): readonly Resource[] {
  const { patches = [], patchesStrategicMerge = [], patchesJson6902 = [] } = kustomization;
  const inline = patchesStrategicMerge.map((each): PatchRule => (/[\n{]/.test(each) ? { patch: each } : { path: each }));
  let all = resources;
  for (const { path, patch, target } of [...inline, ...patches, ...patchesJson6902]) {
    if (path === undefined && patch === undefined) throw new KubectlError(`${MISCONFIGURED}: must specify one of patch and path`);

    const place = joinPath(directory, path ?? '');
    const text = patch ?? fileNamed(shell, place)?.text;
    if (text === undefined)
      throw new KubectlError(
        `failed to get the patch file from path(${path}): evalsymlink failure on '/${place}' : lstat /${place}: no such file or directory`,
      );
    for (const each of readPatch(path ?? 'patch', text, patch === undefined ? place : undefined)) all = apply(all, each, target);
  }
  return all;
}
