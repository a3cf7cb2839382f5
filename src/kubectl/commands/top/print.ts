// Formats the tables of kubectl top.
import { compare } from '../../../base/order.ts';
import { milliValue, value } from '../../../sim/api/quantity.ts';
import type { NodeMetrics, PodMetrics } from '../../../sim/api/metrics.ts';
import type { Shell } from '../../shell.ts';
import { alignedLines } from '../../table-text.ts';

type Resource = 'cpu' | 'memory' | 'swap';
/** CPU is in millicores; the other resources are in bytes. */
type ResourceUsage = Readonly<Record<Resource, number>>;
/** metrics-server does not report swap, but other providers may. */
type Usage = NodeMetrics['usage'] & { readonly swap?: string };
/** A node's available resources. Swap is absent if the node has none. */
export type Available = Readonly<Partial<Record<Resource, number>>>;

const MIB = 1024 * 1024;
const UNKNOWN = '<unknown>';

const resourcesOf = ({ flags }: Shell): readonly Resource[] => ['cpu', 'memory', ...(flags.on('show-swap') ? ['swap' as const] : [])];

const parseUsage = (usage: Usage): ResourceUsage => ({
  cpu: milliValue(usage.cpu),
  memory: value(usage.memory),
  swap: value(usage.swap ?? 0),
});
const sumOf = (all: readonly ResourceUsage[]): ResourceUsage =>
  all.reduce((sum, { cpu, memory, swap }) => ({ cpu: sum.cpu + cpu, memory: sum.memory + memory, swap: sum.swap + swap }), {
    cpu: 0,
    memory: 0,
    swap: 0,
  });
const podUsage = ({ containers }: PodMetrics): ResourceUsage => sumOf(containers.map(({ usage }) => parseUsage(usage)));

const cell = (resource: Resource, used: ResourceUsage): string =>
  resource === 'cpu' ? `${used.cpu}m` : `${Math.floor(used[resource] / MIB)}Mi`;

interface Row {
  readonly used: ResourceUsage;
  readonly key: string;
}

/** Sorts by highest usage, or by name. */
function sortRows<T extends Row>(rows: readonly T[], by: string): readonly T[] {
  return rows.toSorted((a, b) => (by === 'cpu' || by === 'memory' ? compare(b.used[by], a.used[by]) : compare(a.key, b.key)));
}

/** Prints aligned rows. As in kubectl, every cell ends with a tab, so the last column is padded too. */
function printRows(shell: Shell, rows: readonly (readonly string[])[]): void {
  for (const line of alignedLines(rows.map((row) => [...row, '']))) shell.print(line);
}

export function printNodes(shell: Shell, metrics: readonly NodeMetrics[], available: ReadonlyMap<string, Available>): void {
  const resources = resourcesOf(shell);
  const header = [
    'NAME',
    'CPU(cores)',
    'CPU(%)',
    'MEMORY(bytes)',
    'MEMORY(%)',
    ...(resources.includes('swap') ? ['SWAP(bytes)', 'SWAP(%)'] : []),
  ];
  const rows = sortRows(
    metrics.map(({ metadata: { name = '' }, usage }) => ({ key: name, used: parseUsage(usage) })),
    shell.flags.text('sort-by'),
  );
  const measured = new Set(rows.map(({ key }) => key));
  const missing = [...available.keys()].filter((name) => !measured.has(name));
  printRows(shell, [
    ...(shell.flags.on('no-headers') ? [] : [header]),
    ...rows.map(({ key, used }) => [key, ...resources.flatMap((resource) => shares(resource, used, available.get(key) ?? {}))]),
    ...missing.map((name) => [name, ...resources.flatMap(() => [UNKNOWN, UNKNOWN])]),
  ]);
}

function shares(resource: Resource, used: ResourceUsage, available: Available): readonly string[] {
  const whole = available[resource];
  if (whole === undefined) return resource === 'swap' ? [UNKNOWN, UNKNOWN] : [cell(resource, used)];
  return [cell(resource, used), `${whole === 0 ? 0 : Math.trunc((used[resource] / whole) * 100)}%`];
}

export function printPods(shell: Shell, metrics: readonly PodMetrics[]): void {
  if (metrics.length === 0) return;
  const { flags } = shell;
  const [resources, by, withNamespace, withContainers] = [
    resourcesOf(shell),
    flags.text('sort-by'),
    flags.on('all-namespaces'),
    flags.on('containers'),
  ];
  const header = [
    ...(withNamespace ? ['NAMESPACE'] : []),
    ...(withContainers ? ['POD'] : []),
    'NAME',
    'CPU(cores)',
    'MEMORY(bytes)',
    ...(resources.includes('swap') ? ['SWAP(bytes)'] : []),
  ];
  const pods = sortRows(
    metrics.map((pod) => ({
      pod,
      used: podUsage(pod),
      key: `${withNamespace ? `${pod.metadata.namespace}\u0000` : ''}${pod.metadata.name}`,
    })),
    by,
  );
  const rows = pods.flatMap(
    ({
      pod: {
        metadata: { namespace = '', name = '' },
        containers,
      },
      used,
    }) => {
      const place = withNamespace ? [namespace] : [];
      if (!withContainers) return [[...place, name, ...resources.map((resource) => cell(resource, used))]];
      return sortRows(
        containers.map((each) => ({ key: each.name, used: parseUsage(each.usage) })),
        by,
      ).map((each) => [...place, name, each.key, ...resources.map((resource) => cell(resource, each.used))]);
    },
  );
  printRows(shell, [
    ...(flags.on('no-headers') ? [] : [header]),
    ...rows,
    ...(flags.on('sum') ? sumRows(shell, sumOf(pods.map(({ used }) => used)), header.length) : []),
  ]);
}

/** Builds the rows for --sum. With --no-headers the real kubectl undercounts the columns, which shifts the sum to the left. */
function sumRows(shell: Shell, used: ResourceUsage, columns: number): readonly (readonly string[])[] {
  const resources = resourcesOf(shell);
  const width = shell.flags.on('no-headers') ? resources.length + 1 : columns;
  const blanks = (count: number): readonly string[] => Array.from({ length: count }, () => '');
  return [
    [...blanks(width - 2), '________', '________'],
    [...blanks(width - 3), '', ...resources.map((resource) => cell(resource, used))],
  ];
}
