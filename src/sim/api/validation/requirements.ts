// The rules for the requests and limits of containers and pods.
import { aggregateResources } from '../defaults/container-totals.ts';
import type { PodSpec, ResourceClaim, ResourceRequirements } from '../generated/types.ts';
import type { QuantityText } from '../quantity.ts';
import { compareQuantities, formatQuantity, parseQuantity, quantityError, value } from '../quantity.ts';
import type { Check, Rules } from './engine.ts';
import { Preformatted } from './field.ts';
import { dns1123Label } from './names.ts';
import type { InPod } from './pod-context.ts';
import type { ResourceList } from './resources.ts';
import { containerResourceName, isHugePages, isOvercommitAllowed, resourceAmount, resourceName } from './resources.ts';
import { cases, derived, each, entries, first, forbidden, invalid, key, missing, must, oneOf, reportAt, when } from './rules.ts';

const compare = (a: QuantityText, b: QuantityText): number => compareQuantities(parseQuantity(a), parseQuantity(b));

function isWholePages(name: string, amount: QuantityText): boolean {
  const size = name.slice('hugepages-'.length);
  return quantityError(size) === undefined && value(size) > 0 && value(amount) >= 0 && value(amount) % value(size) === 0;
}

const wholePages: Check<QuantityText> = must(
  (amount, at) => !isHugePages(at.key) || isWholePages(at.key, amount),
  (amount, at) => `${amount} is not positive integer multiple of ${at.key}`,
);

interface Request {
  readonly name: string;
  readonly amount: QuantityText;
  readonly limit: QuantityText | undefined;
}

const offLimit = (relation: string): Check<Request> =>
  reportAt(
    '..',
    invalid(
      ({ name, limit }) => `must be ${relation} ${name} limit of ${limit}`,
      ({ amount }) => amount,
    ),
  );

const withinLimit: Check<Request> = cases(({ name }) => isOvercommitAllowed(name), {
  true: when(({ amount, limit = amount }) => compare(amount, limit) > 0, offLimit('less than or equal to')),
  false: [
    when(
      ({ limit }) => limit === undefined,
      reportAt(['..', '..', 'limits'], missing('Limit must be set for non overcommitable resources')),
    ),
    when(({ amount, limit = amount }) => compare(amount, limit) !== 0, offLimit('equal to')),
  ],
});

function hasOnlyHugePages({ limits, requests }: ResourceRequirements): boolean {
  const hasBase = (list?: ResourceList): boolean => list?.['cpu'] !== undefined || list?.['memory'] !== undefined;
  return !hasBase(requests) && !hasBase(limits) && Object.keys({ ...limits, ...requests }).some(isHugePages);
}

const amounts = (name: Check<string>): Rules<ResourceRequirements> => [
  {
    limits: entries(key(name), resourceAmount, wholePages),
    requests: entries(
      key(name),
      resourceAmount,
      derived((amount, at): Request => ({ name: at.key, amount, limit: at.parent.limits?.[at.key] }), withinLimit),
      wholePages,
    ),
  },
  when(hasOnlyHugePages, forbidden('HugePages require cpu or memory')),
];

const containerAmounts = amounts(containerResourceName);

/** The overhead of a pod or RuntimeClass is reported as if it were limits. */
export const overhead: Check<ResourceList> = derived((limits: ResourceList): ResourceRequirements => ({ limits }), containerAmounts);

/** A container may use a whole claim or some of its requests, but nothing twice. */
const usedOnce: Check<ResourceClaim> = ({ name, request }, at) => {
  const used = at.seenInList(usedOnce);
  const entry = request ? `${name}/${request}` : name;
  const whole = [name, entry].find((each) => used.has(each));
  const overlaps = whole ? [whole] : [...used].flatMap((each) => (!request && String(each).startsWith(`${name}/`) ? name : []));
  if (whole !== name) {
    if (request) at.errors.invalidAll(at.path.child('request'), request, dns1123Label(request));
    used.add(entry);
  }
  for (const overlap of overlaps) at.errors.duplicate(at.path, overlap);
};

const declaredClaim: Check<ResourceClaim, InPod> = ({ name }, at) => {
  const declared = (at.context.spec.resourceClaims ?? []).flatMap((each) => each.name || []).sort();
  if (declared.includes(name)) return;
  const choices = declared.length > 0 ? `: ${declared.join(', ')}` : ' which is empty';
  at.errors.notFound(at.path, new Preformatted(`${JSON.stringify(name)}: must be one of the names in pod.spec.resourceClaims${choices}`));
};

const claims: Check<readonly ResourceClaim[], InPod> = each(cases(({ name }) => name, { '': missing() }, [usedOnce, declaredClaim]));

export const containerResources: Rules<ResourceRequirements, InPod> = [containerAmounts, { claims }];

const podResourceName: Check<string> = first(
  resourceName,
  when((name) => !isHugePages(name), oneOf(['cpu', 'memory'], ['cpu', 'hugepages-', 'memory'])),
);

/** The pod must offer what its containers ask for together. */
const coversContainers =
  (part: 'requests' | 'limits', applies: (name: string) => boolean): Check<ResourceList, InPod> =>
  (list, at) => {
    for (const [name, sum] of Object.entries(aggregateResources(at.context.spec, part))) {
      const amount = list[name];
      if (applies(name) && amount !== undefined && compareQuantities(parseQuantity(amount), sum) < 0)
        at.errors.invalid(
          at.path.key(name),
          amount,
          `must be greater than or equal to aggregate container ${part} of ${formatQuantity(sum)}`,
        );
    }
  };

const belowPodLimit: Check<QuantityText, InPod> = must(
  (amount, at) => compare(amount, at.context.spec.resources?.limits?.[at.key] ?? amount) <= 0,
  (_, at) => `must be less than or equal to pod limits of ${at.context.spec.resources?.limits?.[at.key]}`,
);

const containerLimits: Rules<PodSpec, InPod> = {
  containers: each(derived(({ resources }): ResourceList | undefined => resources?.limits, entries(reportAt('limits', belowPodLimit)))),
};

export const podResources: Rules<ResourceRequirements, InPod> = cases(
  (_, { context }) => context.spec.os?.name,
  { windows: forbidden('may not be set for a windows pod') },
  [
    { claims: forbidden('claims may not be set for Resources at pod-level') },
    amounts(podResourceName),
    { claims, requests: coversContainers('requests', () => true), limits: coversContainers('limits', isHugePages) },
    derived<ResourceRequirements, InPod, unknown, PodSpec>((_, { context }) => context.spec, containerLimits),
  ],
);
