// Amounts of resources in the scheduler's units.
import type { QuantityText } from './quantity.ts';
import { milliValue, value } from './quantity.ts';

export type ResourceList = { readonly [name: string]: QuantityText };

const NATIVE = new Set(['cpu', 'memory', 'ephemeral-storage', 'pods']);

/** Whether the scheduler counts a resource as a scalar: extended resources, huge pages and attachable volumes. */
export function isScalarResource(name: string): boolean {
  if (NATIVE.has(name)) return false;
  if (name.startsWith('hugepages-') || name.startsWith('attachable-volumes-')) return true;
  if (name.startsWith('requests.')) return false;
  return name.includes('/');
}

/** Amounts by resource: thousandths of a cpu, bytes, and whole numbers for the rest. */
export class Resources {
  milliCPU = 0;
  memory = 0;
  ephemeralStorage = 0;
  scalar: Map<string, number> | undefined = undefined;

  get(name: string): number {
    switch (name) {
      case 'cpu':
        return this.milliCPU;
      case 'memory':
        return this.memory;
      case 'ephemeral-storage':
        return this.ephemeralStorage;
      default:
        return this.scalar?.get(name) ?? 0;
    }
  }

  set(name: string, amount: number): void {
    switch (name) {
      case 'cpu':
        this.milliCPU = amount;
        break;
      case 'memory':
        this.memory = amount;
        break;
      case 'ephemeral-storage':
        this.ephemeralStorage = amount;
        break;
      default:
        if (isScalarResource(name)) (this.scalar ??= new Map()).set(name, amount);
    }
  }

  addList(list: ResourceList | undefined): void {
    for (const name in list) this.set(name, this.get(name) + amountOf(name, list[name] ?? 0));
  }

  add(other: Resources, times = 1): void {
    this.milliCPU += times * other.milliCPU;
    this.memory += times * other.memory;
    this.ephemeralStorage += times * other.ephemeralStorage;
    if (other.scalar) for (const [name, amount] of other.scalar) this.set(name, this.get(name) + times * amount);
  }

  raiseTo(other: Resources): void {
    this.milliCPU = Math.max(this.milliCPU, other.milliCPU);
    this.memory = Math.max(this.memory, other.memory);
    this.ephemeralStorage = Math.max(this.ephemeralStorage, other.ephemeralStorage);
    other.scalar?.forEach((amount, name) => this.set(name, Math.max(this.get(name), amount)));
  }
}

/** Converts a quantity to the scheduler's unit for that resource: millicores for cpu, whole units otherwise. */
export function amountOf(name: string, quantity: QuantityText): number {
  return name === 'cpu' ? milliValue(quantity) : value(quantity);
}
