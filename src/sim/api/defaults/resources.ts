// Defaults for resources: rounding to milli-units, and requests from limits.
import type { ResourceRequirements } from '../generated/types.ts';
import type { QuantityText } from '../quantity.ts';
import { formatQuantity, parseQuantity } from '../quantity.ts';

type ResourceList = Readonly<Record<string, QuantityText>>;
const nanoPerMilli = 1_000_000n;

/** Rounds amounts up to thousandths (SetDefaults_ResourceList). */
export function roundResources<T extends { readonly limits?: ResourceList; readonly requests?: ResourceList }>(resources: T): T {
  const limits = roundList(resources.limits);
  const requests = roundList(resources.requests);
  return limits === resources.limits && requests === resources.requests ? resources : { ...resources, limits, requests };
}

function roundList(list: ResourceList | undefined): ResourceList | undefined {
  if (list === undefined) return undefined;
  let out: Record<string, QuantityText> | undefined;
  for (const name of Object.keys(list)) {
    const text = list[name] ?? '0';
    // In canonical form, only the suffixes n and u can be finer than a milli-unit, so skip other values.
    if (typeof text === 'string' && !/[nu]$/.test(text)) continue;
    const quantity = parseQuantity(text);
    const milli = quantity.nano / nanoPerMilli + (quantity.nano % nanoPerMilli > 0n ? 1n : 0n);
    out = { ...(out ?? list), [name]: formatQuantity({ nano: milli * nanoPerMilli, format: quantity.format }) };
  }
  return out ?? list;
}

/** A missing request defaults to the limit. */
export function requestsFromLimits(resources: ResourceRequirements): ResourceRequirements {
  const { limits, requests } = resources;
  if (limits === undefined) return resources;
  if (requests === undefined) return { ...resources, requests: limits };
  const missing = Object.keys(limits).some((name) => requests[name] === undefined);
  return missing ? { ...resources, requests: { ...limits, ...requests } } : resources;
}
