// Describes a kind. Storage, routes, discovery, OpenAPI, tables and admission are all derived from this description. To add a kind, add a
// file under kinds/ and a line in kinds/index.ts.
import type { ApiObject, FieldError, GroupVersionResource } from './meta.ts';

export type Verb = 'create' | 'delete' | 'deletecollection' | 'get' | 'list' | 'patch' | 'update' | 'watch';
export type SubresourceName =
  | 'status'
  | 'scale'
  | 'binding'
  | 'eviction'
  | 'ephemeralcontainers'
  | 'resize'
  | 'log'
  | 'exec'
  | 'attach'
  | 'portforward'
  | 'proxy'
  | 'token'
  | 'finalize'
  | 'approval';

/** Context passed to a strategy. Times are RFC 3339 in UTC, in whole seconds. */
export interface StrategyContext {
  readonly now: string;
  /** True for writes that are not persisted (dryRun=All). */
  readonly dryRun: boolean;
  /** The user who creates the object. */
  readonly user?: {
    readonly name: string;
    readonly uid: string;
    readonly groups: readonly string[];
    readonly extra: Readonly<Record<string, readonly string[]>>;
  };
}

export interface Column {
  readonly name: string;
  readonly type: 'string' | 'integer' | 'number' | 'boolean' | 'date';
  readonly format?: string;
  readonly description: string;
  readonly priority: number;
}
export type Cell = string | number | boolean | null;

/**
 * Models a kind's REST strategy (registry/…/strategy.go), its scheme defaults and its table printer. All functions are pure, and return the
 * same object if nothing changes.
 */
export interface Kind {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
  readonly plural: string;
  readonly singular: string;
  readonly shortNames: readonly string[];
  readonly categories: readonly string[];
  readonly namespaced: boolean;
  readonly verbs: readonly Verb[];
  readonly subresources: readonly SubresourceName[];
  /** Key in generated/schemas.json. */
  readonly schema: string;

  /** PUT to a name that does not exist creates it (AllowCreateOnUpdate). */
  readonly createOnUpdate: boolean;
  /** PUT without resourceVersion is accepted (AllowUnconditionalUpdate). */
  readonly unconditionalUpdate: boolean;
  /** The propagationPolicy of a DELETE that sets none. Most kinds use background. */
  readonly defaultPropagation: 'background' | 'orphan';
  /** False for kinds whose metadata.generation the server does not manage. */
  readonly hasGeneration: boolean;

  /**
   * Set for versions that are stored as another kind: HorizontalPodAutoscaler v1 and events.k8s.io Events. The kind's functions still take
   * and return its own version; only storage and watches use the other kind's form.
   */
  readonly storedAs?: {
    /** The kind under which these objects are stored. */
    readonly apiVersion: string;
    readonly kind: string;
    toStored(object: ApiObject): ApiObject;
    fromStored(object: ApiObject): ApiObject;
  };

  /** Annotations that exist only in this version. They encode fields of the internal form, from which tables and metadata are built. */
  readonly versionAnnotations?: readonly string[];

  /** `stored`: the existing object on update, whose fields are already defaulted. */
  applyDefaults(object: ApiObject, stored?: ApiObject): ApiObject;
  prepareForCreate(object: ApiObject, ctx: StrategyContext): ApiObject;
  prepareForUpdate(next: ApiObject, old: ApiObject, ctx: StrategyContext): ApiObject;
  /** Applies defaults that depend on the result of prepareForCreate. The real server applies them when it decodes the stored object. */
  asRead?(object: ApiObject): ApiObject;
  /** Validates the whole object, including metadata. Called on create. */
  validate(object: ApiObject): readonly FieldError[];
  validateUpdate(next: ApiObject, old: ApiObject): readonly FieldError[];
  /** Strategy of the status subresource; absent where the kind has none. */
  readonly status?: {
    prepareForUpdate(next: ApiObject, old: ApiObject, ctx: StrategyContext): ApiObject;
    validateUpdate(next: ApiObject, old: ApiObject): readonly FieldError[];
  };
  /** Strategies of subresources that write the object itself (ephemeralcontainers, resize, finalize, approval). */
  readonly writeSubresources?: Partial<
    Record<
      SubresourceName,
      {
        prepareForUpdate(next: ApiObject, old: ApiObject, ctx: StrategyContext): ApiObject;
        validateUpdate(next: ApiObject, old: ApiObject): readonly FieldError[];
      }
    >
  >;
  /** Accessors for the scale subresource. `selector` returns the selector as a string. */
  readonly scale?: {
    /** Path of the desired replica count: `['spec', 'replicas']`. */
    readonly path: readonly string[];
    /** Returns undefined if a custom resource does not set it. */
    replicas(object: ApiObject): number | undefined;
    statusReplicas(object: ApiObject): number;
    selector(object: ApiObject): string;
    withReplicas(object: ApiObject, replicas: number): ApiObject;
  };
  /** Returns the grace period of a DELETE. Undefined means immediate deletion, which applies to all kinds but Pods. */
  gracePeriodSeconds?(object: ApiObject, requested: number | undefined): number | undefined;
  /** Returns the reason why the named object may not be deleted, if any. */
  deletionForbiddenReason?(name: string): string | undefined;
  /** An object created without a name is given a UUID as its name. */
  readonly namesItself?: true;
  warnings?(object: ApiObject, old: ApiObject | undefined): readonly string[];
  /** Warnings for a new object, computed before prepareForCreate and returned even if it is invalid. */
  earlyWarnings?(object: ApiObject): readonly string[];
  /** Values for field selectors, `metadata.name` and `metadata.namespace` included. */
  selectableFields(object: ApiObject): Readonly<Record<string, string>>;
  readonly columns: readonly Column[];
  /** Returns the cells in the order of `columns`. `nowMs` is used to compute ages. */
  row(object: ApiObject, nowMs: number): readonly Cell[];
  /** Sort order of table rows, if not by name. */
  rowOrder?(a: ApiObject, b: ApiObject): number;
  /** Returns the row's Completed condition, which is set for finished pods. */
  rowCondition?(object: ApiObject): { readonly reason: string; readonly message: string } | undefined;
}

export function gvrOf(kind: Pick<Kind, 'group' | 'version' | 'plural'>): GroupVersionResource {
  return { group: kind.group, version: kind.version, resource: kind.plural };
}
