// The classes of resource names, and the rules for a name and its amount.
import type { QuantityText } from '../quantity.ts';
import { parseQuantity } from '../quantity.ts';
import type { Check } from './engine.ts';
import { qualifiedName } from './names.ts';
import { first, format, must, when } from './rules.ts';

export type ResourceList = Readonly<Record<string, QuantityText>>;

const COUNTED =
  /^(pods|resourcequotas|replicationcontrollers|secrets|configmaps|persistentvolumeclaims|services(\.nodeports|\.loadbalancers)?)$/;
const MEASURED = /^((requests\.|limits\.)?(cpu|memory|ephemeral-storage)|requests\.storage)$|^(requests\.)?hugepages-/;

export const isHugePages = (name: string): boolean => name.startsWith('hugepages-');
export const isNativeResource = (name: string): boolean => !name.includes('/') || name.includes('kubernetes.io/');
export const isOvercommitAllowed = (name: string): boolean => isNativeResource(name) && !isHugePages(name);
export const isQuotaResource = (name: string): boolean => MEASURED.test(name) || COUNTED.test(name);
export const isExtendedResource = (name: string): boolean =>
  !isNativeResource(name) && !name.startsWith('requests.') && qualifiedName(`requests.${name}`).length === 0;

export const resourceName: Check<string> = first(
  format(qualifiedName),
  must((name) => isQuotaResource(name) || name === 'storage' || name.includes('/'), 'must be a standard resource type or fully qualified'),
);

export const containerResourceName: Check<string> = when(
  (name) => name !== 'cpu' && name !== 'memory' && name !== 'ephemeral-storage',
  resourceName,
  must((name) => name.includes('/') || isHugePages(name), 'must be a standard resource for containers'),
  must((name) => isNativeResource(name) || isExtendedResource(name), "doesn't follow extended resource name standard"),
);

export function amountProblems(name: string, amount: QuantityText): readonly string[] {
  const { nano } = parseQuantity(amount);
  const isPartial = (COUNTED.test(name) || isExtendedResource(name)) && nano % 1_000_000_000n !== 0n;
  return [...(nano < 0n ? ['must be greater than or equal to 0'] : []), ...(isPartial ? ['must be an integer'] : [])];
}

/** Inside `entries`, checks an amount of the resource that the key names. */
export const resourceAmount: Check<QuantityText> = (amount, at) => {
  for (const message of amountProblems(at.key, amount)) at.errors.invalid(at.path, amount, message);
};
