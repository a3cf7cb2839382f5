// Decides which of its names a CustomResourceDefinition gets. A name belongs to the first definition of its group that was given it.
import { isEstablished } from '../../api/custom/internal.ts';
import type { CustomResourceDefinition, CustomResourceDefinitionNames } from '../../api/generated/types.ts';
import { INITIAL_NAMES, withCondition } from './conditions.ts';

/** Fields of one pool compete for names. The first field with a conflict is the one reported. */
const FIELDS = [
  { field: 'listKind', pool: 'kinds', reason: 'ListKindConflict' },
  { field: 'kind', pool: 'kinds', reason: 'KindConflict' },
  { field: 'shortNames', pool: 'resources', reason: 'ShortNamesConflict' },
  { field: 'singular', pool: 'resources', reason: 'SingularConflict' },
  { field: 'plural', pool: 'resources', reason: 'PluralConflict' },
] as const;

function namesIn(names: CustomResourceDefinitionNames | undefined, field: (typeof FIELDS)[number]['field']): readonly string[] {
  return field === 'shortNames' ? (names?.shortNames ?? []) : [names?.[field] ?? ''];
}

/** Sets `acceptedNames` and the conditions that follow from them. `others` are the other definitions of the group. */
export function withNames(
  definition: CustomResourceDefinition,
  others: readonly CustomResourceDefinition[],
  now: string,
): CustomResourceDefinition {
  const wanted = definition.spec.names;
  const accepted = definition.status?.acceptedNames;
  const isTaken = (name: string, pool: string): boolean =>
    FIELDS.some((each) => each.pool === pool && others.some(({ status }) => namesIn(status?.acceptedNames, each.field).includes(name)));
  const conflicts = FIELDS.map(({ field, pool, reason }) => {
    const names = namesIn(wanted, field).filter((name) => isTaken(name, pool) && !namesIn(accepted, field).includes(name));
    return { field, reason, texts: names.map((name) => `${JSON.stringify(name)} is already in use`) };
  }).filter(({ texts }) => texts.length > 0);
  const granted = Object.entries(wanted).filter(([name, value]) => value !== undefined && !conflicts.some(({ field }) => field === name));
  const acceptedNames = { plural: '', kind: '', ...accepted, ...Object.fromEntries(granted) };

  const [conflict] = conflicts;
  const condition = conflict
    ? {
        status: 'False',
        reason: conflict.reason,
        message: conflict.texts.length > 1 ? `[${conflict.texts.join(', ')}]` : conflict.texts.join(''),
      }
    : { status: 'True', reason: 'NoConflicts', message: 'no conflicts found' };
  const named = withCondition(
    { ...definition, status: { ...definition.status, acceptedNames } },
    { type: 'NamesAccepted', ...condition },
    now,
  );
  const waiting = conflict
    ? { reason: 'NotAccepted', message: 'not all names are accepted' }
    : { reason: 'Installing', message: INITIAL_NAMES };
  return isEstablished(definition) ? named : withCondition(named, { type: 'Established', status: 'False', ...waiting }, now);
}
