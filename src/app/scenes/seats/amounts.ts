// Amounts as a seat writes them, so that a request and the room on a node are easy to compare.
import { MEBI } from '../scheduling/requests.ts';

const GIBI = 1024 * MEBI;

/** `{ cpu: 1500, memory: 7068 * MEBI }` is `1.5 CPU · 6.9Gi`. Memory is rounded down. */
export function amountsText({ cpu, memory }: Readonly<Record<'cpu' | 'memory', number>>): string {
  const bytes = Math.max(0, memory);
  const memoryText = bytes >= GIBI ? `${Math.floor((10 * bytes) / GIBI) / 10}Gi` : `${Math.floor(bytes / MEBI)}Mi`;
  return `${Math.max(0, cpu) / 1000} CPU · ${memoryText}`;
}
