// kubectl kustomize and -k: builds a kustomization and its bases (models kustomize's KustTarget and its legacy sort order).
import type { JsonObject } from '#sim/api/generated/types.ts';
import { KubectlError } from '../errors.ts';
import { fileNamed } from '../paths.ts';
import type { KustomizationDecoder, Shell } from '../shell.ts';
import { decodeKustomization } from './decode.ts';
import { generate } from './generators.ts';
import { joinPath, readKustomization, readResources } from './kustomization.ts';
import { withAffixes, withHashes } from './names.ts';
import { applyPatches } from './patches.ts';
import { withReplacements } from './replacements.ts';
import { groupVersionOf, idOf, kindOf, metaOf, newResource } from './resource.ts';
import type { Resource } from './resource.ts';
import { transform } from './transformers.ts';

/** Kinds that others depend on come first. */
const FIRST_KINDS = [
  'Namespace',
  'ResourceQuota',
  'StorageClass',
  'CustomResourceDefinition',
  'ServiceAccount',
  'PodSecurityPolicy',
  'Role',
  'ClusterRole',
  'RoleBinding',
  'ClusterRoleBinding',
  'ConfigMap',
  'Secret',
  'Endpoints',
  'Service',
  'LimitRange',
  'PriorityClass',
  'PersistentVolume',
  'PersistentVolumeClaim',
  'Deployment',
  'StatefulSet',
  'CronJob',
  'PodDisruptionBudget',
];
const LAST = ['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration'];

function compare(a: Resource, b: Resource): number {
  const rank = (resource: Resource): number => {
    const kind = kindOf(resource);
    return FIRST_KINDS.includes(kind) ? FIRST_KINDS.indexOf(kind) : FIRST_KINDS.length + LAST.indexOf(kind) + 1;
  };
  const sortKey = (resource: Resource): string => {
    const { group, version } = groupVersionOf(resource);
    const { namespace, name = '' } = metaOf(resource);
    return [group || '~G', version, kindOf(resource), namespace || '~X', name].join('|');
  };
  return rank(a) - rank(b) || (sortKey(a) < sortKey(b) ? -1 : 1);
}

function buildLayer(
  shell: Shell,
  directory: string,
  asked: string,
  above: readonly string[],
  decode: KustomizationDecoder,
): readonly Resource[] {
  if (above.includes(directory))
    throw new KubectlError(`cycle detected: candidate root '/${directory}' contains visited root '/${directory}'`);
  const kustomization = readKustomization(shell, directory, asked, decode);
  const resources: Resource[] = [];
  for (const path of [...(kustomization.resources ?? []), ...(kustomization.bases ?? [])]) {
    const place = joinPath(directory, path);
    const isFolder = !fileNamed(shell, place) && shell.files.some(({ name }) => name.startsWith(`${place}/`));
    const found = isFolder
      ? buildLayer(shell, place, path, [...above, directory], decode)
      : readResources(shell, directory, path).map((object) => newResource(object));
    for (const resource of found) {
      const id = idOf(resource);
      if (resources.some((each) => idOf(each) === id))
        throw new KubectlError(
          `accumulating resources: accumulation err='merging resources from '${path}': may not add resource with an already registered id: ${id}': must build at directory: '/${place}': file is not directory`,
        );
      resources.push(resource);
    }
  }
  const generated = generate(shell, directory, resources, kustomization);
  const changed = transform(applyPatches(shell, directory, generated, kustomization), kustomization);
  const named = withAffixes(changed, kustomization.namePrefix ?? '', kustomization.nameSuffix ?? '');
  return withReplacements(named, kustomization.replacements);
}

/** Builds the kustomization in a directory and returns its objects. Throws KubectlError. */
export function buildKustomization(shell: Shell, directory: string): readonly JsonObject[] {
  const build = (decode = decodeKustomization): readonly Resource[] =>
    withHashes(buildLayer(shell, joinPath('', directory), directory, [], decode));
  return shell
    .runKustomize(build)
    .toSorted(compare)
    .map(({ object }) => object);
}
