// CustomResourceDefinitions (models apiextensions-apiserver's pkg/registry/customresourcedefinition).
import { internalSpec } from '../custom/internal.ts';
import { customResources } from '../custom/lazy-modules.ts';
import { change, fill } from '../defaults/fill.ts';
import type { CustomResourceDefinition, CustomResourceDefinitionSpec, CustomResourceDefinitionStatus } from '../generated/types.ts';
import { metadataPath, validateObjectMeta } from '../validation/metadata.ts';
import { subdomainName } from '../validation/names.ts';
import { defineKind, restoreFields } from './define.ts';

function defaultSpec(spec: CustomResourceDefinitionSpec): CustomResourceDefinitionSpec {
  const kind = spec.names?.kind ?? '';
  const names = kind === '' ? spec.names : fill(spec.names, { singular: kind.toLowerCase(), listKind: `${kind}List` });
  const named = fill(names === spec.names ? spec : { ...spec, names }, { conversion: { strategy: 'None' } });
  return change(named, 'conversion', (conversion) =>
    change(conversion, 'webhook', (webhook) =>
      change(webhook, 'clientConfig', (client) => change(client, 'service', (service) => fill(service, { port: 443 }))),
    ),
  );
}

function storageVersion({ versions }: CustomResourceDefinitionSpec): string | undefined {
  return versions?.find(({ storage }) => storage)?.name;
}

/** Adds the storage version to status.storedVersions as soon as it is declared. */
function withStorageVersion(crd: CustomResourceDefinition, status: CustomResourceDefinitionStatus): CustomResourceDefinition {
  const name = storageVersion(crd.spec);
  const stored = status.storedVersions ?? [];
  if (name === undefined || stored.includes(name)) return { ...crd, status };
  return { ...crd, status: { ...status, storedVersions: [...stored, name] } };
}

function emptyStatus(): CustomResourceDefinitionStatus {
  const nothing = null as unknown as undefined;
  return { conditions: nothing, acceptedNames: { plural: '', kind: '' }, storedVersions: nothing } as CustomResourceDefinitionStatus;
}

/** Lists unrecognised formats in all schemas. A schema shared by all versions counts once. */
function unknownFormats(spec: CustomResourceDefinitionSpec): readonly string[] {
  const { validation, versions } = internalSpec(spec);
  return [validation, ...versions.map(({ schema }) => schema)].flatMap((schema) =>
    schema?.openAPIV3Schema === undefined ? [] : customResources.get().unrecognizedFormats(schema.openAPIV3Schema),
  );
}

export const customResourceDefinitionKind = defineKind<CustomResourceDefinition>({
  group: 'apiextensions.k8s.io',
  version: 'v1',
  kind: 'CustomResourceDefinition',
  plural: 'customresourcedefinitions',
  shortNames: ['crd', 'crds'],
  categories: ['api-extensions'],
  namespaced: false,
  subresources: ['status'],
  schema: 'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinition',
  unconditionalUpdate: false,
  generation: ['spec'],
  nameRule: subdomainName,
  checksMetadata: false,
  anyFinalizers: true,
  columnsLike: '',
  defaults: (crd) => {
    const filled = change(crd, 'spec', defaultSpec);
    const name = storageVersion(filled.spec);
    return (filled.status?.storedVersions ?? []).length > 0 || name === undefined
      ? filled
      : { ...filled, status: { ...emptyStatus(), ...filled.status, storedVersions: [name] } };
  },
  prepareForCreate: (crd) => withStorageVersion(crd, emptyStatus()),
  prepareForUpdate: (next, old) => withStorageVersion(next, old.status ?? emptyStatus()),
  validate: (crd, errors) => {
    const required = `${crd.spec.names?.plural ?? ''}.${crd.spec.group ?? ''}`;
    validateObjectMeta(
      crd.metadata,
      false,
      (name, prefix) => [...subdomainName(name, prefix), ...(name === required ? [] : ['must be spec.names.plural+"."+spec.group'])],
      metadataPath,
      errors,
    );
    customResources.get().validateDefinition(crd, errors);
  },
  validateUpdate: (next, old, errors, checks) => {
    checks.metadata();
    customResources.get().validateDefinition(next, errors, old);
  },
  status: {
    prepareForUpdate: (next, old) => restoreFields(next, old, 'spec'),
    validateUpdate: (next, _old, errors, checks) => {
      checks.metadata();
      customResources.get().validateDefinitionStatus(next, errors);
    },
  },
  warnings: ({ spec }, old) => {
    const before = old === undefined ? [] : unknownFormats(old.spec);
    return unknownFormats(spec)
      .filter((format) => !before.includes(format))
      .map((format) => `unrecognized format "${format}"`);
  },
});
