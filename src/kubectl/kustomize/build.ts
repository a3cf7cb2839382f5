// kubectl kustomize and -k: puts the layers of a kustomization together (models kustomize's KustTarget and its legacy order).
import type { JsonObject } from '../../sim/api/generated/types.ts';
import { KubectlError } from '../errors.ts';
import { fileNamed } from '../paths.ts';
import type { Shell } from '../shell.ts';
import { generate } from './generators.ts';
import { joined, readKustomization, readResources } from './kustomization.ts';
import { withAffixes, withHashes } from './names.ts';
import { patched } from './patches.ts';
import { withReplacements } from './replacements.ts';
import { groupVersionOf, idOf, kindOf, metaOf, newResource } from './resource.ts';
import type { Resource } from './resource.ts';
import { transform } from './transformers.ts';

/** Kinds that others depend on come first. */
const FIRST = [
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
    return FIRST.includes(kind) ? FIRST.indexOf(kind) : FIRST.length + LAST.indexOf(kind) + 1;
  };
  const text = (resource: Resource): string => {
    const { group, version } = groupVersionOf(resource);
    const { namespace, name = '' } = metaOf(resource);
    return [group || '~G', version, kindOf(resource), namespace || '~X', name].join('|');
  };
  return rank(a) - rank(b) || (text(a) < text(b) ? -1 : 1);
}

function layer(shell: Shell, directory: string, asked: string, above: readonly string[]): readonly Resource[] {
  if (above.includes(directory))
    throw new KubectlError(`cycle detected: candidate root '/${directory}' contains visited root '/${directory}'`);
  const kustomization = readKustomization(shell, directory, asked);
  const resources: Resource[] = [];
  for (const path of [...(kustomization.resources ?? []), ...(kustomization.bases ?? [])]) {
    const place = joined(directory, path);
    const isFolder = !fileNamed(shell, place) && shell.files.some(({ name }) => name.startsWith(`${place}/`));
    const found = isFolder
      ? layer(shell, place, path, [...above, directory])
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
  const changed = transform(patched(shell, directory, generated, kustomization), kustomization);
  const named = withAffixes(changed, kustomization.namePrefix ?? '', kustomization.nameSuffix ?? '');
  return withReplacements(named, kustomization.replacements);
}

/** The objects of a directory's kustomization. Throws KubectlError. */
export function buildKustomization(shell: Shell, directory: string): readonly JsonObject[] {
  return withHashes(layer(shell, joined('', directory), directory, []))
    .toSorted(compare)
    .map(({ object }) => object);
}
