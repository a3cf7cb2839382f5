// The simulated fields of a kustomization, with the type names that kubectl 1.36 prints.
import { BOOL, STRING, STRING_MAP, listOf, strings, struct } from '../unmarshal.ts';

const STRINGS = listOf(STRING);
const RESOURCE_ID = strings('group', 'version', 'kind', 'name', 'namespace');
const SELECTOR = struct('types.Selector', { ...RESOURCE_ID, ...strings('labelSelector', 'annotationSelector') });
const PATCHES = listOf(struct('types.Patch', { ...strings('path', 'patch'), target: SELECTOR, options: struct('types.PatchArgs') }));

const GENERATOR_OPTIONS = struct('types.GeneratorOptions', {
  labels: STRING_MAP,
  annotations: STRING_MAP,
  disableNameSuffixHash: BOOL,
  immutable: BOOL,
});
const GENERATOR = {
  ...strings('name', 'namespace', 'behavior', 'env'),
  literals: STRINGS,
  files: STRINGS,
  envs: STRINGS,
  options: GENERATOR_OPTIONS,
};

const FIELD_OPTIONS = struct('types.FieldOptions', {
  ...strings('delimiter', 'encoding'),
  index: { name: 'int', form: 'integer' },
  create: BOOL,
});
const TARGET = struct('types.TargetSelector', {
  select: SELECTOR,
  reject: listOf(SELECTOR, '[]*types.Selector'),
  fieldPaths: STRINGS,
  options: FIELD_OPTIONS,
});
const REPLACEMENT = struct('types.ReplacementField', {
  ...strings('path', 'sourceValue'),
  source: struct('types.SourceSelector', { ...RESOURCE_ID, fieldPath: STRING, options: FIELD_OPTIONS }),
  targets: listOf(TARGET, '[]*types.TargetSelector'),
});

export const KUSTOMIZATION = struct('types.Kustomization', {
  ...strings('apiVersion', 'kind', 'namespace', 'namePrefix', 'nameSuffix'),
  metadata: struct('types.ObjectMeta'),
  resources: STRINGS,
  bases: STRINGS,
  commonLabels: STRING_MAP,
  commonAnnotations: STRING_MAP,
  labels: listOf(
    struct('types.Label', { pairs: STRING_MAP, includeSelectors: BOOL, includeTemplates: BOOL, fields: listOf(struct('types.FieldSpec')) }),
  ),
  images: listOf(struct('types.Image', strings('name', 'newName', 'newTag', 'tagSuffix', 'digest'))),
  replicas: listOf(struct('types.Replica', { name: STRING, count: { name: 'int64', form: 'integer' } })),
  configMapGenerator: listOf(struct('types.ConfigMapArgs', GENERATOR)),
  secretGenerator: listOf(struct('types.SecretArgs', { ...GENERATOR, type: STRING })),
  generatorOptions: GENERATOR_OPTIONS,
  patches: PATCHES,
  patchesJson6902: PATCHES,
  patchesStrategicMerge: listOf({ name: 'types.PatchStrategicMerge', form: 'text' }),
  replacements: listOf(REPLACEMENT),
});
