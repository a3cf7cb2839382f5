// The rules for LimitRanges and RuntimeClasses.
import type { LimitRange, LimitRangeItem, RuntimeClass } from '../generated/types.ts';
import { internalForm } from '../internal-form.ts';
import { canonicalQuantity, compareQuantities, milliValue, parseQuantity } from '../quantity.ts';
import { tolerations } from './affinity.ts';
import type { Check, Rules } from './engine.ts';
import { compile } from './engine.ts';
import { labels } from './labels.ts';
import { dns1123Label, qualifiedName } from './names.ts';
import { overhead } from './requirements.ts';
import type { ResourceList } from './resources.ts';
import { containerResourceName, isOvercommitAllowed, resourceName } from './resources.ts';
import {
  cases,
  derived,
  duplicate,
  each,
  entries,
  first,
  forbidden,
  format,
  immutable,
  key,
  missing,
  must,
  reportAt,
  required,
  unique,
  when,
} from './rules.ts';
import type { Create, Update, UpdateRules } from './updates.ts';
import { asOnCreate, metadataChange, validateCreate, validateUpdate } from './updates.ts';

const BOUNDS = ['max', 'min', 'default', 'defaultRequest', 'maxLimitRequestRatio'] as const;
type Bound = (typeof BOUNDS)[number];

/** The bounds that one item of a LimitRange sets for one resource, in canonical text. */
type Bounds = { readonly name: string } & Partial<Record<Bound, string>>;

const titles: Partial<Record<Bound, string>> = { defaultRequest: 'default request' };
const compare = (a: string, b: string): number => compareQuantities(parseQuantity(a), parseQuantity(b));

/** Reports at `place[NAME]` whatever `fault` returns. */
const bound =
  (place: Bound, shown: Bound, fault: (bounds: Bounds) => string | false | undefined): Check<Bounds> =>
  (bounds, at) => {
    const detail = fault(bounds);
    if (detail) at.errors.invalid(at.path.child(place).key(bounds.name), bounds[shown], detail);
  };

const ordered = (low: Bound, high: Bound, place: Bound, shown: Bound, highTitle = titles[high] ?? high): Check<Bounds> =>
  bound(
    place,
    shown,
    ({ [low]: a, [high]: b }) => a && b && compare(a, b) > 0 && `${titles[low] ?? low} value ${a} is greater than ${highTitle} value ${b}`,
  );

const ratio = (fault: (value: string, bounds: Bounds) => string | false | undefined): Check<Bounds> =>
  bound(
    'maxLimitRequestRatio',
    'maxLimitRequestRatio',
    (bounds) => bounds.maxLimitRequestRatio && fault(bounds.maxLimitRequestRatio, bounds),
  );

const consistent = compile<Bounds, unknown, unknown>([
  ordered('min', 'max', 'min', 'min'),
  ordered('min', 'defaultRequest', 'defaultRequest', 'defaultRequest'),
  ordered('defaultRequest', 'max', 'defaultRequest', 'defaultRequest'),
  ordered('defaultRequest', 'default', 'defaultRequest', 'defaultRequest', 'default limit'),
  ordered('min', 'default', 'default', 'min'),
  ordered('default', 'max', 'default', 'max'),
  ratio((value) => compare(value, '1') < 0 && `ratio ${value} is less than 1`),
  ratio((value, { min, max }) => {
    const highest = min && max ? milliValue(max) / milliValue(min) : Infinity;
    return milliValue(value) / 1000 > highest && `ratio ${value} is greater than max/min = ${highest.toFixed(6)}`;
  }),
  bound(
    'defaultRequest',
    'defaultRequest',
    ({ name, default: limit, defaultRequest: request }) =>
      limit &&
      request &&
      !isOvercommitAllowed(name) &&
      compare(limit, request) !== 0 &&
      `default value ${limit} must equal to defaultRequest value ${request} in ${name}`,
  ),
]);

function boundsOf(item: LimitRangeItem): readonly Bounds[] {
  const byName = new Map<string, Bounds>();
  for (const field of BOUNDS.filter((each) => item.type !== 'Pod' || !each.startsWith('default')))
    for (const [name, amount] of Object.entries(item[field] ?? {}))
      byName.set(name, { ...byName.get(name), name, [field]: canonicalQuantity(amount) });
  return [...byName.values()];
}

const names: Check<ResourceList, unknown, LimitRangeItem> = entries(
  key(cases((_, { parent }) => parent.type, { Pod: containerResourceName, Container: containerResourceName }, resourceName)),
);

const defaults: Check<ResourceList, unknown, LimitRangeItem> = cases(
  (_, { parent }) => parent.type,
  { Pod: forbidden("may not be specified when `type` is 'Pod'") },
  names,
);

const limitRange: Rules<LimitRange> = {
  spec: {
    limits: each(
      {
        type: [
          first(
            format(qualifiedName),
            must((type) => /\/|^(Pod|Container|PersistentVolumeClaim)$/.test(type), 'must be a standard limit type or fully qualified'),
          ),
          unique(),
        ],
        max: names,
        min: names,
        default: defaults,
        defaultRequest: defaults,
      },
      when(
        ({ type, min, max }) => type === 'PersistentVolumeClaim' && (min?.['storage'] ?? max?.['storage']) === undefined,
        reportAt('limits', missing('either minimum or maximum storage value is required, but neither was provided')),
      ),
      { maxLimitRequestRatio: names },
      derived(boundsOf, each(reportAt('..', consistent))),
    ),
  },
};

const runtimeClass: Rules<RuntimeClass> = {
  handler: required(format(dns1123Label)),
  overhead: { podFixed: reportAt('..', overhead) },
  scheduling: {
    nodeSelector: labels,
    tolerations: [
      tolerations,
      each(
        unique({
          by: (toleration) =>
            JSON.stringify([toleration.key, toleration.operator, toleration.value, toleration.effect].map((text) => text ?? '')),
          repeat: duplicate((toleration) => internalForm(toleration, 'core.Toleration')),
        }),
      ),
    ],
  },
};

const runtimeClassUpdate: UpdateRules<RuntimeClass> = [asOnCreate, metadataChange, { handler: immutable() }];

export const validateLimitRange = (...args: Create<LimitRange>): void => validateCreate(limitRange, ...args);
export const validateRuntimeClass = (...args: Create<RuntimeClass>): void => validateCreate(runtimeClass, ...args);
export const validateRuntimeClassUpdate = (...args: Update<RuntimeClass>): void => validateUpdate(runtimeClassUpdate, ...args);
