// Benchmarks the scheduler alone. See scheduler-perf.ts for the workloads.
import { type Benchmark, formatValue } from './lib.ts';
import { SHAPES, measure } from './scheduler-perf.ts';

export const benchmarks: readonly Benchmark[] = SHAPES.map((shape) => ({
  name: `scheduler: ${shape.name}, ${formatValue(shape.pods)} pods after ${formatValue(shape.initPods)}`,
  unit: 'pods/s',
  better: 'higher',
  run: () => measure(shape),
}));
