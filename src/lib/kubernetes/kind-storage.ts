// kind's only StorageClass keeps each volume on one node, and refuses a claim that several nodes could use.
import { isObject } from '#lib/base/is-object.ts';

const MULTI_NODE_MODES: ReadonlySet<unknown> = new Set(['ReadWriteMany', 'ReadOnlyMany']);

function fieldOf(value: unknown, ...path: readonly string[]): unknown {
  return path.reduce((parent, key) => (isObject(parent) ? parent[key] : undefined), value);
}

const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

/** Finds the specs of claim templates at any depth: those of a StatefulSet, and those of a pod's ephemeral volumes. */
function templateSpecsIn(value: unknown): readonly unknown[] {
  if (Array.isArray(value)) return value.flatMap(templateSpecsIn);
  if (!isObject(value)) return [];

  const templates = [...listOf(value['volumeClaimTemplates']), value['volumeClaimTemplate']];
  const specs = templates.map((template) => fieldOf(template, 'spec')).filter(isObject);
  return [...specs, ...Object.values(value).flatMap(templateSpecsIn)];
}

function claimSpecsOf(object: unknown): readonly unknown[] {
  const spec = fieldOf(object, 'spec');
  return fieldOf(object, 'kind') === 'PersistentVolumeClaim' ? [spec] : templateSpecsIn(spec);
}

function isRefused(claim: unknown, volumes: readonly unknown[]): boolean {
  const modes = listOf(fieldOf(claim, 'accessModes'));
  const className = fieldOf(claim, 'storageClassName') ?? 'standard';
  const fits = (volume: unknown): boolean =>
    fieldOf(volume, 'storageClassName') === className && modes.every((mode) => listOf(fieldOf(volume, 'accessModes')).includes(mode));

  // A claim without a class, or with a fitting volume of its own, asks nothing of the provisioner.
  const needsProvisioner = className !== '' && !volumes.some(fits);
  return needsProvisioner && modes.some((mode) => MULTI_NODE_MODES.has(mode));
}

/** Names the objects that are such a claim or have a template for one, as in `PersistentVolumeClaim shop/uploads`. */
export function claimsRefusedByKind(objects: readonly unknown[]): readonly string[] {
  const volumes = objects.filter((object) => fieldOf(object, 'kind') === 'PersistentVolume').map((volume) => fieldOf(volume, 'spec'));

  return objects
    .filter((object) => claimSpecsOf(object).some((claim) => isRefused(claim, volumes)))
    .map((object) => {
      const path = [fieldOf(object, 'metadata', 'namespace'), fieldOf(object, 'metadata', 'name')].filter(Boolean).join('/');
      return `${String(fieldOf(object, 'kind'))} ${path}`;
    });
}
