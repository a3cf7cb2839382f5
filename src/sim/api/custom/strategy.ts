// Prepares and validates writes of custom resources.
import type { Json, JsonObject } from '../generated/types.ts';
import { goQuote } from '../../../go/format.ts';
import { jsonEqual } from '../json-equal.ts';
import type { Kind } from '../kind.ts';
import { restoreFields, withGeneration } from '../kinds/define.ts';
import type { ApiObject, FieldError } from '../meta.ts';
import { withMeta } from '../meta.ts';
import { Errors } from '../validation/field.ts';
import { collect, metadataPath, validateObjectMeta, validateObjectMetaUpdate } from '../validation/metadata.ts';
import { qualifiedName, subdomainName } from '../validation/names.ts';
import { validateEmbedded } from './embedded.ts';
import { validateListTypes } from './walks.ts';
import { cel } from '../lazy-modules.ts';
import { validateScaleSpec, validateScaleStatus } from './scale.ts';
import { validateValue } from './values.ts';
import type { Version } from './version.ts';
import { jsonOf } from './version.ts';

function statusOf(object: ApiObject): Json | undefined {
  return (jsonOf(object) as JsonObject)['status'];
}

function withStatus(object: ApiObject, status: Json | undefined): ApiObject {
  return restoreFields(object as ApiObject & { status?: Json }, { ...object, status } as ApiObject & { status?: Json }, 'status');
}

export function strategyOf(version: Version): Pick<Kind, 'prepareForCreate' | 'prepareForUpdate' | 'validate' | 'validateUpdate'> {
  return {
    prepareForCreate: (object) => withGeneration(version.hasStatus ? withStatus(object, undefined) : object, 1),
    prepareForUpdate: (next, old) => {
      const kept = version.hasStatus ? withStatus(next, statusOf(old)) : next;
      const { generation } = old.metadata;
      const changed = !jsonEqual({ ...kept, metadata: undefined }, { ...old, metadata: undefined });
      return withGeneration(kept, changed ? (generation ?? 0) + 1 : generation);
    },
    validate: (object) =>
      validateCustomObject(object, undefined, version, (errors) => {
        validateObjectMeta(object.metadata, version.namespaced, subdomainName, metadataPath, errors);
        validateValue(jsonOf(object), version.props, undefined, errors);
        validateScale(object, version, errors);
        validateEmbedded(jsonOf(object), version.props, false, '', errors);
      }),
    validateUpdate: (next, old) =>
      validateCustomObject(next, old, version, (errors) => {
        validateObjectMetaUpdate(next.metadata, old.metadata, metadataPath, errors);
        validateValue(jsonOf(next), version.props, undefined, errors, { value: jsonOf(old) });
        validateScale(next, version, errors);
        validateEmbedded(jsonOf(next), version.props, false, '', errors);
      }),
  };
}

function validateScale(object: ApiObject, { definition }: Version, errors: Errors): void {
  const scale = definition.subresources?.scale;
  if (scale === undefined) return;
  validateScaleSpec(object, scale, errors);
  validateScaleStatus(object, scale, errors);
}

export function statusStrategyOf(version: Version): NonNullable<Kind['status']> {
  const statusProps = version.props.properties?.['status'];
  return {
    prepareForUpdate: (next, old) => {
      const { managedFields } = next.metadata;
      return withStatus(
        jsonEqual(managedFields, old.metadata.managedFields) ? old : withMeta(old, { managedFields: managedFields ?? [] }),
        statusOf(next),
      );
    },
    validateUpdate: (next, old) =>
      validateCustomObject(next, old, version, (errors) => {
        validateObjectMetaUpdate(next.metadata, old.metadata, metadataPath, errors);
        const status = statusOf(next);
        const before = statusOf(old);
        if (status !== undefined && statusProps !== undefined)
          validateValue(status, statusProps, 'status', errors, before === undefined ? undefined : { value: before });
        const scale = version.definition.subresources?.scale;
        if (scale !== undefined) validateScaleStatus(next, scale, errors);
      }),
  };
}

/** Validates kind and version first, then the write's own checks, then list types and CEL rules. */
function validateCustomObject(
  object: ApiObject,
  old: ApiObject | undefined,
  version: Version,
  validate: (errors: Errors) => void,
): readonly FieldError[] {
  return collect((errors) => {
    if (object.kind !== version.kind) errors.invalid('kind', object.kind, `must be ${version.kind}`);
    if (object.apiVersion !== version.apiVersion) errors.invalid('apiVersion', object.apiVersion, `must be ${version.apiVersion}`);
    if (errors.length > 0) return;
    validate(errors);
    const wasSound = old === undefined || collect((before) => validateListTypes(jsonOf(old), version.props, '', before)).length === 0;
    if (wasSound) validateListTypes(jsonOf(object), version.props, '', errors);
    if (!cel.get().hasRules(version.props)) return;
    if (errors.list.some(({ type }) => blockingErrorTypes.has(type))) {
      errors.invalid(
        '<nil>',
        null,
        'some validation rules were not checked because the object was invalid; correct the existing errors to complete validation',
      );
    } else {
      cel.get().runRules(jsonOf(object), version.props, old && jsonOf(old), errors);
    }
  });
}

/** If one of these errors occurs, the CEL rules are skipped, since they would only repeat it or fail. */
const blockingErrorTypes: ReadonlySet<FieldError['type']> = new Set<FieldError['type']>([
  'FieldValueNotSupported',
  'FieldValueRequired',
  'FieldValueTooLong',
  'FieldValueTooMany',
  'FieldValueTypeInvalid',
]);

/** Returns rule violations in unchanged fields as warnings (ratcheting). */
export function ratchetingWarnings(object: ApiObject, old: ApiObject | undefined, { props }: Version): readonly string[] {
  if (old === undefined || !cel.get().hasRules(props)) return [];
  const unchanged = new Errors();
  cel.get().runRules(jsonOf(object), props, jsonOf(old), new Errors(), unchanged);
  return unchanged.list.map(({ path, message }) => `${path}: ${message}`);
}

const standardFinalizers = ['kubernetes', 'orphan', 'foregroundDeletion'];

export function finalizerWarnings({ metadata }: ApiObject, old: ApiObject | undefined): readonly string[] {
  const before = old?.metadata.finalizers ?? [];
  const added = [...new Set(metadata.finalizers)].filter((name) => !before.includes(name)).sort();
  return added.flatMap((name) => {
    const at = `metadata.finalizers: ${goQuote(name)}`;
    const problems = qualifiedName(name).map((message) => `${at}: ${message}`);
    if (name.includes('/') || standardFinalizers.includes(name)) return problems;
    return [
      ...problems,
      `${at}: prefer a domain-qualified finalizer name${name.includes('.') ? ' including a path (/)' : ''} to avoid accidental conflicts with other finalizer writers`,
    ];
  });
}
