// Adapts the Flow view's tiles and links to machines that may not be nodes yet.
import { instanceOf, kindOf } from '#lib/kubernetes/actor-id.ts';
import type { NodeSummary } from '#protocol/index.ts';
import type { MachineSummary, SetupFacts } from '#protocol/setup.ts';
import { useShown } from '#app/state/shown.ts';
import type { Box } from '#app/scenes/diagram/curve.ts';
import { nodeState } from '#app/scenes/diagram/pods.ts';
import type { NodeState } from '#app/scenes/diagram/pods.ts';
import type { TileLayout } from '#app/scenes/flow/tile.ts';
import { areaAboveTaints, countBelowPods } from '#app/scenes/flow/taints.ts';

/** The height of the row of settings, and the least height that a row of pods needs above it. */
const SETTINGS_HEIGHT = 18;
const PODS_HEIGHT = 16;

export interface StatusProps {
  readonly machine: MachineSummary;
  readonly isNode: boolean;
  /** The free height above the settings, in px. */
  readonly freeHeight: number;
}

interface MachineTile {
  readonly state: NodeState | 'bare';
  readonly podBox: Box;
  /** The kinds of component that have stopped, and those that have not been set up yet. */
  readonly stopped: readonly string[];
  readonly absent: readonly string[];
  readonly controlled: Pick<NodeSummary, 'name' | 'up' | 'unschedulable'> | undefined;
  /** Present if the tile shows the machine's settings. A low tile gives their place to its pods. */
  readonly status?: StatusProps;
}

export function useMachineTile(node: string, summary: NodeSummary | undefined, tile: TileLayout, podCount: number): MachineTile {
  const machine = useShown(({ model }) => model.facts.setup?.machines.find(({ name }) => name === node));
  if (!machine) {
    const podBox = areaAboveTaints(tile.pods, countBelowPods(summary, tile.style), podCount);
    return { state: nodeState(summary), podBox, stopped: summary?.stopped ?? [], absent: [], controlled: summary };
  }
  const height = tile.pods.height - SETTINGS_HEIGHT;
  const hasSettings = machine.isOn && tile.style !== 'open' && tile.style !== 'strip' && (podCount === 0 || height >= PODS_HEIGHT);
  return {
    state: summary || !machine.isOn ? nodeState(summary) : 'bare',
    podBox: hasSettings ? { ...tile.pods, height: Math.max(0, height) } : tile.pods,
    stopped: machine.missing.filter((kind) => kind === 'container-runtime' || (kind === 'kubelet' && machine.isConfigured)),
    absent: machine.missing,
    controlled: summary ?? { name: node, up: machine.isOn, unschedulable: false },
    ...(hasSettings && { status: { machine, isNode: summary !== undefined, freeHeight: podCount === 0 ? height : 0 } }),
  };
}

/** Whether an actor has started. Always true in a cluster that did not start as bare machines. */
export function isRunning(setup: SetupFacts | undefined, actor: string): boolean {
  const machine = setup?.machines.find(({ name }) => name === instanceOf(actor));
  return !(machine ?? setup)?.missing.includes(kindOf(actor));
}
