// Says in one set of words what the causes of a cue do, before and after their token has arrived.
import type { ClusterCause } from '#protocol/cluster-cause.ts';

const distinct = (values: readonly unknown[]): readonly string[] => [...new Set(values.map(String))];

/** More names than this are only counted. */
const NAMES_MAX = 3;

/** Returns the first of some causes that happen together, with words that cover all of them. */
export function summaryOf(causes: readonly ClusterCause[]): ClusterCause | undefined {
  const [first] = causes;
  const count = causes.length;
  if (!first || count === 1) return first;

  const { kind, deed } = first;
  const saying = (own: ClusterCause['deed']): ClusterCause => ({ ...first, deed: own, detail: undefined });
  if (kind === 'create') return deed.params?.['count'] === count ? first : saying({ code: 'create', params: { count } });
  if (kind === 'command') return saying({ code: 'sendObjects', params: { count } });
  if (deed.code === 'delete' || deed.code === 'deleteOld') return { ...first, deed: { code: 'deleteSpare', params: { count } } };
  if (deed.code === 'evict') return { ...first, deed: { code: 'evictSeveral', params: { count } } };
  if (deed.code !== 'place') return first;

  const nodes = distinct(causes.map((cause) => cause.deed.params?.['node'])).toSorted();
  return saying(
    nodes.length > NAMES_MAX ? { code: 'placeSeveral', params: { count } } : { code: 'place', params: { node: nodes.join(', ') } },
  );
}

/** Returns the words of a cause while its token is under way. An answer or a refusal is not known before it has arrived. */
export function beforeArrival(cause: ClusterCause): ClusterCause | undefined {
  const { kind, deed, amount } = cause;
  if (kind === 'refuse') return undefined;
  if (kind === 'command') return { ...cause, detail: undefined, tone: 'now' };
  if (deed.code === 'failToMount') return { ...cause, deed: { ...deed, code: 'mount' }, detail: undefined, tone: 'now' };
  if (deed.code === 'failToPull') return { ...cause, deed: { ...deed, code: 'pull' }, detail: undefined, tone: 'now' };
  if (deed.code === 'failToStart') return { ...cause, deed: { code: 'run' }, detail: undefined, tone: 'now' };
  if (kind !== 'probe') return cause;

  const earlier = amount && amount.value > 1 ? { ...amount, value: amount.value - 1 } : undefined;
  const detail = earlier && ({ code: 'probeCount', params: { value: earlier.value, limit: earlier.limit } } as const);
  return { ...cause, deed: { ...deed, code: 'probeAsks' }, detail, amount: earlier, tone: 'now' };
}

/** Whether a request may be the one that the barrier before the API server shows: it only reads, or it is refused. */
export const isJudgedByRbac = ({ kind, deed, tone }: ClusterCause): boolean =>
  kind === 'command' && (deed.code === 'read' || tone === 'bad');
