// Measures how reading and checking pasted nodes grows with their number.
import { configOf } from '#app/state/config.ts';
import type { WorldConfig } from '#protocol/index.ts';
import { NODE_TABLE_LIMITS } from '#protocol/node-table.ts';
import { type Benchmark, cpuUs, median } from './lib.ts';

const COMMANDS = ['get nodes -o wide --show-labels', 'describe nodes', 'get nodes -o yaml', 'get nodes -o json'];
const FACTOR = 10;
const ROUNDS = 5;

/** The names form no series, so that each node gets its own row. */
function configWith(count: number): WorldConfig {
  const config = configOf(count);
  return { ...config, addons: [], nodes: config.nodes.map((node) => ({ ...node, name: `${node.name}.internal` })) };
}

async function run(): Promise<number> {
  // This loads the whole simulator, which would fill the heap of every other benchmark.
  const { PageCluster } = await import('#testing/page-cluster.ts');
  const page = new PageCluster();
  const small = new PageCluster(configWith(NODE_TABLE_LIMITS.nodes / FACTOR));
  const large = new PageCluster(configWith(NODE_TABLE_LIMITS.nodes));

  const paste = (text: string): void => {
    const { rows } = page.query({ type: 'pastedNodes', text });
    if (rows.length === 0 || page.query({ type: 'nodePlan', rows }).plan.action !== 'rebuild') throw new Error('the nodes were not read');
  };

  const ratios = COMMANDS.map((command) => {
    // Both sides cover as many nodes, so that the garbage collector has the same share in each.
    const smallTexts = Array.from<string>({ length: FACTOR }).fill(small.kubectl(command));
    const largeText = large.kubectl(command);
    paste(largeText);

    const round = (): number => (FACTOR * cpuUs(() => paste(largeText))) / cpuUs(() => smallTexts.forEach(paste));
    return median(Array.from({ length: ROUNDS }, round));
  });
  return Math.max(...ratios);
}

export const benchmarks: readonly Benchmark[] = [
  { name: 'pasted nodes: CPU to read 200 against 20, worst kubectl format', unit: '×', limit: 15, better: 'lower', run },
];
