// Applies a LimitRange's defaults to pods, and checks its bounds on pods and claims.
import type { Container, LimitRange, LimitRangeItem, PersistentVolumeClaim, Pod, PodSpec } from '../../api/generated/types.ts';
import type { ApiObject } from '../../api/meta.ts';
import { formatQuantity } from '../../api/quantity.ts';
import type { Quantity } from '../../api/quantity.ts';
import { podAmounts } from '../../api/quota/pod-resources.ts';
import { amountsOf } from '../../api/quota/resource-list.ts';
import type { Amounts } from '../../api/quota/resource-list.ts';

const DEFAULTS = [
  { word: 'request', part: 'requests', source: 'defaultRequest' },
  { word: 'limit', part: 'limits', source: 'default' },
] as const;

/** Gives each container the default requests and limits that it lacks, and says so in an annotation. */
export function withDefaults(pod: Pod, range: LimitRange): Pod {
  const entries = (range.spec?.limits ?? []).filter(({ type }) => type === 'Container');
  const notes: string[] = [];
  const completed = (container: Container, title: string): Container =>
    DEFAULTS.reduce((result, { word, part, source }) => {
      const own = container.resources?.[part];
      const defaults = entries.flatMap((entry) => Object.entries(entry[source] ?? {}));
      const added = Object.fromEntries(
        defaults.filter(([name]) => own?.[name] === undefined).map(([name, amount]) => [name, String(amount)]),
      );
      const names = Object.keys(added).sort();
      if (names.length === 0) return result;
      notes.push(`${names.join(', ')} ${word} for ${title} ${container.name}`);
      return { ...result, resources: { ...result.resources, [part]: { ...own, ...added } } };
    }, container);
  const containers = pod.spec?.containers?.map((container) => completed(container, 'container'));
  const initContainers = pod.spec?.initContainers?.map((container) => completed(container, 'init container'));
  if (!pod.spec || notes.length === 0) return pod;
  const annotations = { ...pod.metadata.annotations, 'kubernetes.io/limit-ranger': `LimitRanger plugin set: ${notes.join('; ')}` };
  return {
    ...pod,
    metadata: { ...pod.metadata, annotations },
    spec: { ...pod.spec, ...(containers && { containers }), ...(initContainers && { initContainers }) },
  };
}

type Side = 'request' | 'limit';
type Usage = Readonly<Record<Side, Amounts>>;

/** The things in an object to which an entry of this type applies. */
function subjectsOf(object: ApiObject, type: string): readonly Usage[] {
  if (object.kind !== 'Pod') {
    const request = amountsOf((object as PersistentVolumeClaim).spec?.resources?.requests);
    return type === 'PersistentVolumeClaim' ? [{ request, limit: new Map() }] : [];
  }
  const spec: PodSpec = (object as Pod).spec ?? { containers: [] };
  if (type === 'Pod') return [{ request: podAmounts(spec, 'requests'), limit: podAmounts(spec, 'limits') }];
  const containers = type === 'Container' ? [...(spec.containers ?? []), ...(spec.initContainers ?? [])] : [];
  return containers.map(({ resources }) => ({ request: amountsOf(resources?.requests), limit: amountsOf(resources?.limits) }));
}

/** How one resource breaks a bound, as the end of the message. */
type ConstraintCheck = (amounts: Readonly<Record<Side, Quantity | undefined>>, bound: bigint) => string | undefined;

/** The first side must be given, and no side may be beyond the bound. */
function beyond(kind: 'min' | 'max', ...sides: readonly [Side, ...Side[]]): ConstraintCheck {
  return (amounts, bound) => {
    if (!amounts[sides[0]]) return `.  No ${sides[0]} is specified`;
    for (const side of sides) {
      const amount = amounts[side];
      if (!amount) continue;
      const isBeyond = kind === 'min' ? amount.nano < bound : amount.nano > bound;
      if (isBeyond) return `, but ${side} is ${formatQuantity(amount)}`;
    }
    return undefined;
  };
}

const checkRatio: ConstraintCheck = ({ request, limit }, bound) => {
  if (!request?.nano || !limit?.nano) {
    const side = request?.nano ? 'limit' : 'request';
    return `, but no ${side} is specified or ${side} is 0`;
  }
  if (bound < 0n || limit.nano * 10n ** 9n <= bound * request.nano) return undefined;
  return `, but provided ratio is ${(Number((limit.nano * 10n ** 7n) / request.nano) / 1e7).toFixed(6)}`;
};

function boundsOf({
  type,
  min,
  max,
  maxLimitRequestRatio,
}: LimitRangeItem): readonly (readonly [Amounts, (name: string) => string, ConstraintCheck])[] {
  const isClaim = type === 'PersistentVolumeClaim';
  return [
    [amountsOf(min), (name) => `minimum ${name} usage`, beyond('min', 'request', 'limit')],
    [amountsOf(max), (name) => `maximum ${name} usage`, isClaim ? beyond('max', 'request') : beyond('max', 'limit', 'request')],
    [amountsOf(isClaim ? undefined : maxLimitRequestRatio), (name) => `${name} max limit to request ratio`, checkRatio],
  ];
}

/** The ways in which a pod or a claim breaks the range. */
export function problemsOf(object: ApiObject, range: LimitRange): readonly string[] {
  const problems: string[] = [];
  for (const entry of range.spec?.limits ?? [])
    for (const { request, limit } of subjectsOf(object, entry.type))
      for (const [bounds, title, check] of boundsOf(entry))
        for (const [name, bound] of bounds) {
          const violation = check({ request: request.get(name), limit: limit.get(name) }, bound.nano);
          if (violation) problems.push(`${title(name)} per ${entry.type} is ${formatQuantity(bound)}${violation}`);
        }
  return problems;
}
