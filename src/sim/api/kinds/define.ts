// Builds a generic Kind from a description that is typed for one kind.
import type { ObjectMeta } from '../generated/types.ts';
import { jsonEqual } from '../json-equal.ts';
import type { Cell, Column, Kind, StrategyContext, SubresourceName, Verb } from '../kind.ts';
import type { ApiObject } from '../meta.ts';
import { withMeta } from '../meta.ts';
import { columnsOf } from '../printing.ts';
import type { NameRule } from '../validation/names.ts';
import { pathSegmentName, subdomainName } from '../validation/names.ts';
import type { Errors } from '../validation/field.ts';
import {
  collect,
  metadataPath,
  validateCommonUpdate,
  validateName,
  validateObjectMeta,
  validateObjectMetaUpdate,
  validateStandardFinalizer,
} from '../validation/metadata.ts';
import type { UpdateChecks } from '../validation/updates.ts';

/** The strategy of a subresource that writes the object. */
export interface WriteStrategy<T extends ApiObject> {
  /** Selects the parts of `next` that this subresource may write. */
  prepareForUpdate(next: T, old: T, ctx: StrategyContext): T;
  validateUpdate(next: T, old: T, errors: Errors, checks: UpdateChecks): void;
}

export interface KindDescription<T extends ApiObject> {
  readonly group: string;
  readonly version: string;
  readonly kind: T['kind'];
  readonly plural: string;
  readonly singular?: string;
  readonly shortNames?: readonly string[];
  readonly categories?: readonly string[];
  readonly namespaced: boolean;
  readonly verbs?: readonly Verb[];
  readonly subresources?: readonly SubresourceName[];
  readonly schema: string;
  readonly storedAs?: {
    readonly apiVersion: string;
    readonly kind: string;
    toStored(object: T): ApiObject;
    fromStored(object: ApiObject): T;
  };
  readonly versionAnnotations?: readonly string[];
  readonly createOnUpdate?: boolean;
  readonly unconditionalUpdate?: boolean;
  readonly defaultPropagation?: 'background' | 'orphan';
  /** Fields whose change increments metadata.generation, which starts at 1. Absent if the generation is not managed. */
  readonly generation?: readonly (keyof T)[];
  /** The validation rule for object names. */
  readonly nameRule: NameRule;
  /** False if the kind's own validation skips metadata, leaving it to the checks shared by all kinds. */
  readonly checksMetadata?: boolean;
  /** If true, finalizers need no domain prefix, because the kind skips the core group's finalizer rules. */
  readonly anyFinalizers?: boolean;
  /** `stored`: the existing object on update, whose fields are already defaulted. */
  defaults?(object: T, stored?: T): T;
  prepareForCreate?(object: T, ctx: StrategyContext): T;
  prepareForUpdate?(next: T, old: T, ctx: StrategyContext): T;
  /** Applies the defaults that decoding from storage would add after the strategy has run. */
  asRead?(object: T): T;
  /** Kind-specific validation, run after the metadata checks. */
  validate?(object: T, errors: Errors): void;
  /** Kind-specific update validation, run after the common checks. */
  validateUpdate(next: T, old: T, errors: Errors, checks: UpdateChecks): void;
  readonly status?: WriteStrategy<T>;
  readonly writeSubresources?: Partial<Record<SubresourceName, WriteStrategy<T>>>;
  readonly scale?: {
    replicas(object: T): number;
    statusReplicas(object: T): number;
    selector(object: T): string;
    withReplicas(object: T, replicas: number): T;
  };
  gracePeriodSeconds?(object: T, requested: number | undefined): number | undefined;
  deletionForbiddenReason?(name: string): string | undefined;
  readonly namesItself?: true;
  warnings?(object: T, old: T | undefined): readonly string[];
  earlyWarnings?(object: T): readonly string[];
  /** Fields for field selectors. metadata.name and metadata.namespace are added to the returned object. */
  selectableFields?(object: T): Record<string, string>;
  /** The kind whose table columns to use. Defaults to this kind; '' means that it has no printer. */
  readonly columnsLike?: string;
  row?(object: T, nowMs: number): readonly Cell[];
  /** Sort order of table rows, if not by name. */
  rowOrder?(a: T, b: T): number;
  rowCondition?(object: T): { readonly reason: string; readonly message: string } | undefined;
}

const replicasPath = ['spec', 'replicas'];

const finalizersPath = metadataPath.child('finalizers');

export const allVerbs: readonly Verb[] = ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'update', 'watch'];

/** A Kind that keeps its name as a literal type. */
export type KindOf<T extends ApiObject> = Kind & { readonly kind: T['kind'] };

/** Builds a Kind from a typed description. The casts are safe because callers only pass objects of this kind. */
export function defineKind<T extends ApiObject>(description: KindDescription<T>): KindOf<T> {
  const asKind = (object: ApiObject): T => object as T;
  const rules = strategies(description);
  const columns: readonly Column[] = columnsOf(description.columnsLike ?? description.kind);
  return {
    group: description.group,
    version: description.version,
    kind: description.kind,
    plural: description.plural,
    singular: description.singular ?? description.kind.toLowerCase(),
    shortNames: description.shortNames ?? [],
    categories: description.categories ?? [],
    namespaced: description.namespaced,
    verbs: description.verbs ?? allVerbs,
    subresources: description.subresources ?? [],
    schema: description.schema,
    createOnUpdate: description.createOnUpdate ?? false,
    unconditionalUpdate: description.unconditionalUpdate ?? true,
    defaultPropagation: description.defaultPropagation ?? 'background',
    storedAs: description.storedAs && {
      ...description.storedAs,
      toStored: (object) => description.storedAs?.toStored(asKind(object)) ?? object,
    },
    versionAnnotations: description.versionAnnotations,
    hasGeneration: description.generation !== undefined,
    asRead: description.asRead && ((object) => description.asRead?.(asKind(object)) ?? object),
    ...rules,
    status: description.status && writeStrategy(description, description.status),
    writeSubresources:
      description.writeSubresources &&
      Object.fromEntries(
        Object.entries(description.writeSubresources).map(([name, strategy]) => [name, writeStrategy(description, strategy)]),
      ),
    scale: description.scale && {
      path: replicasPath,
      replicas: (object) => description.scale?.replicas(asKind(object)) ?? 0,
      statusReplicas: (object) => description.scale?.statusReplicas(asKind(object)) ?? 0,
      selector: (object) => description.scale?.selector(asKind(object)) ?? '',
      withReplicas: (object, replicas) => description.scale?.withReplicas(asKind(object), replicas) ?? object,
    },
    gracePeriodSeconds:
      description.gracePeriodSeconds && ((object, requested) => description.gracePeriodSeconds?.(asKind(object), requested)),
    deletionForbiddenReason: description.deletionForbiddenReason && ((name) => description.deletionForbiddenReason?.(name)),
    namesItself: description.namesItself,
    warnings: description.warnings && ((object, old) => description.warnings?.(asKind(object), old && asKind(old)) ?? []),
    earlyWarnings: description.earlyWarnings && ((object) => description.earlyWarnings?.(asKind(object)) ?? []),
    selectableFields: (object) => {
      const fields = description.selectableFields?.(asKind(object)) ?? {};
      fields['metadata.name'] = object.metadata.name ?? '';
      if (description.namespaced) fields['metadata.namespace'] = object.metadata.namespace ?? '';
      return fields;
    },
    columns,
    row: (object, nowMs) =>
      description.row?.(asKind(object), nowMs) ?? [object.metadata.name ?? '', object.metadata.creationTimestamp ?? null],
    rowOrder: description.rowOrder && ((a, b) => description.rowOrder?.(asKind(a), asKind(b)) ?? 0),
    rowCondition: description.rowCondition && ((object) => description.rowCondition?.(asKind(object))),
  };
}

function strategies<T extends ApiObject>(
  description: KindDescription<T>,
): Pick<Kind, 'applyDefaults' | 'prepareForCreate' | 'prepareForUpdate' | 'validate' | 'validateUpdate'> {
  return {
    applyDefaults: (object, stored) => description.defaults?.(object as T, stored as T | undefined) ?? object,
    prepareForCreate: (object, ctx) => {
      const started = description.generation === undefined ? (object as T) : withGeneration(object as T, 1);
      return description.prepareForCreate?.(started, ctx) ?? started;
    },
    prepareForUpdate: (next, old, ctx) => {
      const kept = withGeneration(next as T, old.metadata.generation);
      const prepared = description.prepareForUpdate?.(kept, old as T, ctx) ?? kept;
      return bumpGeneration(prepared, old as T, description.generation ?? []);
    },
    validate: (object) => {
      const found = collect((errors) => validateAll(description, object as T, errors));
      return found.length > 0 ? found : collect((errors) => revalidateMetadata(description, object.metadata, errors));
    },
    validateUpdate: (next, old) =>
      collect((errors) => {
        validateCommonUpdate(next.metadata, old.metadata, description.namespaced, errors);
        description.validateUpdate(next as T, old as T, errors, checksOf(description, next as T, old as T, errors));
      }),
  };
}

function validateNames<T extends ApiObject>(description: KindDescription<T>, { metadata }: T, errors: Errors): void {
  validateObjectMeta(metadata, description.namespaced, description.nameRule, metadataPath, errors);
  validateFinalizers(description, metadata, errors);
}

/** rest.BeforeCreate validates every kind's metadata again. If the kind has already done so, only the name rule differs. */
function revalidateMetadata<T extends ApiObject>(description: KindDescription<T>, metadata: ObjectMeta, errors: Errors): void {
  if (description.checksMetadata === false) validateObjectMeta(metadata, description.namespaced, pathSegmentName, metadataPath, errors);
  // Every subdomain is a valid path segment.
  else if (description.nameRule !== subdomainName && description.nameRule !== pathSegmentName)
    validateName(metadata, pathSegmentName, metadataPath, errors);
}

function validateFinalizers<T extends ApiObject>(description: KindDescription<T>, { finalizers }: ObjectMeta, errors: Errors): void {
  if (description.anyFinalizers !== true)
    finalizers?.forEach((name, i) => validateStandardFinalizer(name, finalizersPath.index(i), errors));
}

function validateAll<T extends ApiObject>(description: KindDescription<T>, object: T, errors: Errors): void {
  if (description.checksMetadata !== false) validateNames(description, object, errors);
  description.validate?.(object, errors);
}

function checksOf<T extends ApiObject>(description: KindDescription<T>, next: T, old: T, errors: Errors): UpdateChecks {
  return {
    all: () => validateAll(description, next, errors),
    metadata: () => {
      validateObjectMetaUpdate(next.metadata, old.metadata, metadataPath, errors);
      validateFinalizers(description, next.metadata, errors);
    },
    names: () => validateNames(description, next, errors),
  };
}

function writeStrategy<T extends ApiObject>(description: KindDescription<T>, strategy: WriteStrategy<T>): NonNullable<Kind['status']> {
  return {
    prepareForUpdate: (next, old, ctx) => strategy.prepareForUpdate(withGeneration(next as T, old.metadata.generation), old as T, ctx),
    validateUpdate: (next, old) =>
      collect((errors) => {
        validateCommonUpdate(next.metadata, old.metadata, description.namespaced, errors);
        strategy.validateUpdate(next as T, old as T, errors, checksOf(description, next as T, old as T, errors));
      }),
  };
}

export function withGeneration<T extends ApiObject>(object: T, generation: number | undefined): T {
  if (object.metadata.generation === generation) return object;
  if (generation !== undefined) return withMeta(object, { generation });
  const { generation: _, ...metadata } = object.metadata;
  return { ...object, metadata };
}

export function annotationsOf(object: ApiObject): Readonly<Record<string, string>> {
  return object.metadata.annotations ?? noAnnotations;
}

const noAnnotations: Readonly<Record<string, string>> = {};

/** Increments the generation if any of the given fields changed. */
export function bumpGeneration<T extends ApiObject>(next: T, old: T, parts: readonly (keyof T)[]): T {
  const changed = parts.some((part) => !jsonEqual(next[part], old[part]));
  return changed ? withGeneration(next, (old.metadata.generation ?? 0) + 1) : next;
}

/** Restores the old values of fields that the client may not write here. */
export function restoreFields<T extends object>(next: T, old: T, ...parts: readonly (keyof T)[]): T {
  let out = next;
  for (const part of parts) {
    if (out[part] === old[part]) continue;
    if (old[part] === undefined) {
      const { [part]: _, ...rest } = out;
      out = rest as T;
    } else {
      out = { ...out, [part]: old[part] };
    }
  }
  return out;
}

/** Keeps the old labels. */
export function keepLabels<T extends ApiObject>(next: T, old: T): T {
  if (next.metadata.labels === old.metadata.labels) return next;
  const { labels: _, ...metadata } = next.metadata;
  return { ...next, metadata: old.metadata.labels === undefined ? metadata : { ...metadata, labels: old.metadata.labels } };
}

/** Keeps the old metadata that a status update may not change (models metav1.ResetObjectMetaForStatus). */
export function resetMetaForStatus<T extends ApiObject>(next: T, old: T): T {
  const { deletionTimestamp, generation, selfLink, labels, annotations, finalizers, ownerReferences } = old.metadata;
  const kept = { deletionTimestamp, generation, selfLink, labels, annotations, finalizers, ownerReferences };
  const metadata: Record<string, unknown> = { ...next.metadata, ...kept };
  for (const key of Object.keys(kept)) if (metadata[key] === undefined) delete metadata[key];
  return { ...next, metadata: metadata as ObjectMeta };
}
