// The desired state of a volume or a claim. A sync names a phase and a binding, and a table gives the value of each field for them.
//
// Example: `boundTo(claim)` gives an Available volume a `claimRef` and the bound-by-controller annotation in one write, and the phase Bound
// in a second.
import type { PersistentVolume, PersistentVolumeClaim } from '../../api/generated/types.ts';
import type { ApiObject } from '../../api/meta.ts';
import { compareQuantities } from '../../api/quantity.ts';
import { BIND_COMPLETED, storageOf, meetsCriteria } from '../../api/volumes.ts';
import { BOUND_BY_CONTROLLER, hasAnnotation } from './claims.ts';

export interface DesiredState {
  readonly phase: string;
  /** Binds or unbinds the object. Undefined leaves its binding as it is. */
  readonly binding?: 'bound' | 'unbound';
  /** The claim that a volume is bound to, or the volume that a claim is bound to. */
  readonly counterpart?: ApiObject;
  /** Reported only if the phase changes. */
  readonly warning?: { readonly reason: string; readonly message: string };
}

export const UNBOUND: DesiredState = { phase: 'Available', binding: 'unbound' };
export const boundTo = (counterpart: ApiObject): DesiredState => ({ phase: 'Bound', binding: 'bound', counterpart });

/** The API server takes an object's status and the rest of it in separate writes. */
export type Part = 'object' | 'status';

/** The object and its counterpart. The counterpart exists only for the `bound` rules. */
interface RuleInput extends DesiredState {
  readonly volume: PersistentVolume;
  readonly claim: PersistentVolumeClaim;
  readonly isNewPhase: boolean;
}

const KEEP = Symbol('keep');
/** Returns the value of a field: KEEP to leave it as it is, or undefined to remove it. */
type Rule = (input: RuleInput) => unknown;

/** A field follows the rule for the desired binding, or else `otherwise`. */
interface Field extends Partial<Record<'bound' | 'unbound' | 'otherwise', Rule>> {
  readonly path: readonly string[];
  /** Whether the field becomes the last key of its parent. Key order matters, because it is part of a message's digest. */
  readonly goesLast?: (input: RuleInput) => boolean;
}

const removeField: Rule = () => undefined;
const ifPhaseChanges = ({ isNewPhase }: RuleInput): boolean => isNewPhase;
const isNewVolume = ({ claim, volume }: RuleInput): boolean => claim.spec?.volumeName !== volume.metadata.name;
const hasEqualCapacity = ({ claim: { status }, volume: { spec } }: RuleInput): boolean =>
  status?.capacity !== undefined && compareQuantities(storageOf(status.capacity), storageOf(spec?.capacity)) === 0;

const PHASE: Field = { path: ['status', 'phase'], otherwise: ({ phase }) => phase };

const CLAIM_FIELDS: readonly Field[] = [
  { path: ['spec', 'volumeName'], bound: ({ volume }) => volume.metadata.name },
  { path: ['metadata', 'annotations', BOUND_BY_CONTROLLER], bound: (input) => (isNewVolume(input) ? 'yes' : KEEP) },
  {
    path: ['metadata', 'annotations', BIND_COMPLETED],
    bound: (input) => (isNewVolume(input) || !hasAnnotation(input.claim, BIND_COMPLETED) ? 'yes' : KEEP),
  },
  { path: ['status', 'accessModes'], bound: ({ volume }) => volume.spec?.accessModes, otherwise: removeField, goesLast: ifPhaseChanges },
  {
    // After binding, the capacity belongs to the resizer.
    path: ['status', 'capacity'],
    bound: (input) => (input.isNewPhase && !hasEqualCapacity(input) ? input.volume.spec?.capacity : KEEP),
    otherwise: removeField,
    goesLast: ifPhaseChanges,
  },
  {
    path: ['status', 'currentVolumeAttributesClassName'],
    bound: ({ claim, volume }) => (claim.status?.phase === 'Pending' ? volume.spec?.volumeAttributesClassName : KEEP),
    otherwise: removeField,
    goesLast: ifPhaseChanges,
  },
  PHASE,
];

const VOLUME_FIELDS: readonly Field[] = [
  {
    path: ['spec', 'claimRef'],
    bound({ volume, claim }) {
      const { namespace, name, uid, resourceVersion } = claim.metadata;
      const isComplete = meetsCriteria(volume, claim, 'reserved') && volume.spec?.claimRef?.uid === uid;
      return isComplete ? KEEP : { kind: 'PersistentVolumeClaim', namespace, name, uid, apiVersion: 'v1', resourceVersion };
    },
    // A reservation that a user made stays, for the next claim of that name.
    unbound: ({ volume }) => (hasAnnotation(volume, BOUND_BY_CONTROLLER) ? undefined : { ...volume.spec?.claimRef, uid: undefined }),
    goesLast: ({ binding }) => binding === 'unbound',
  },
  {
    path: ['metadata', 'annotations', BOUND_BY_CONTROLLER],
    bound: ({ volume, claim }) => (hasAnnotation(volume, BOUND_BY_CONTROLLER) || meetsCriteria(volume, claim, 'reserved') ? KEEP : 'yes'),
    unbound: removeField,
  },
  PHASE,
  {
    path: ['status', 'message'],
    otherwise: ({ isNewPhase, warning }) => (isNewPhase ? warning?.message || undefined : KEEP),
    goesLast: ifPhaseChanges,
  },
];

export const isVolume = ({ kind }: ApiObject): boolean => kind === 'PersistentVolume';
export const phaseOf = (object: ApiObject): string | undefined => (object as PersistentVolume).status?.phase;

/** Returns `parent` itself if the field need not change. */
function withField(parent: unknown, [key = '', ...rest]: readonly string[], value: unknown, goesLast: boolean): unknown {
  const { [key]: before, ...others } = (parent ?? {}) as Readonly<Record<string, unknown>>;
  if (rest.length > 0) {
    const inner = withField(before, rest, value, goesLast);
    return inner === before ? parent : { ...(parent as object), [key]: inner };
  }
  const after = value === KEEP ? before : value;
  if (!goesLast && JSON.stringify(after) === JSON.stringify(before)) return parent;
  if (after !== undefined) return { ...(goesLast ? others : (parent as object)), [key]: after };
  return Object.keys(others).length > 0 ? others : undefined;
}

/** Returns the object with one part in the desired state, or the object itself if that changes nothing. */
export function wantedObject<T extends ApiObject>(object: T, part: Part, desired: DesiredState): T {
  const [volume, claim] = isVolume(object) ? [object, desired.counterpart] : [desired.counterpart, object];
  const input = { ...desired, volume, claim, isNewPhase: phaseOf(object) !== desired.phase } as RuleInput;
  return (isVolume(object) ? VOLUME_FIELDS : CLAIM_FIELDS)
    .filter(({ path }) => (part === 'status' ? path[0] === 'status' : path[0] !== 'status'))
    .reduce((wanted, field) => {
      const rule = field[desired.binding ?? 'otherwise'] ?? field.otherwise;
      return rule ? (withField(wanted, field.path, rule(input), field.goesLast?.(input) ?? false) as T) : wanted;
    }, object);
}
