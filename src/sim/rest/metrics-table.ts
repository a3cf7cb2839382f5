// Table printers for node and pod metrics (models metrics-server's pkg/api/table.go).
import type { Cell, Column } from '../api/kind.ts';
import { addQuantities, formatQuantity, parseQuantity, ZERO_QUANTITY } from '../api/quantity.ts';
import type { Printer } from './table.ts';
import type { NodeMetrics, PodMetrics } from '../api/metrics.ts';

const column = (name: string, format: string, description = ''): Column => ({ name, type: 'string', format, description, priority: 0 });

/** Returns a node's usage, or the sum over a pod's containers. */
function total(metrics: NodeMetrics | PodMetrics, resource: 'cpu' | 'memory'): Cell {
  const used = 'usage' in metrics ? [metrics.usage] : metrics.containers.map(({ usage }) => usage);
  return formatQuantity(used.reduce((sum, usage) => addQuantities(sum, parseQuantity(usage[resource])), ZERO_QUANTITY));
}

export const metricsTable: Printer = {
  columns: [
    column('Name', 'name', 'Name of the resource'),
    column('cpu', 'quantity'),
    column('memory', 'quantity'),
    column('Window', 'duration'),
  ],
  row: (object) => {
    const metrics = object as unknown as NodeMetrics | PodMetrics;
    return [object.metadata.name ?? '', total(metrics, 'cpu'), total(metrics, 'memory'), metrics.window];
  },
};
