import { type MachineState, nodeState } from '#app/scenes/diagram/pods.ts';
import { useShown } from '#app/state/shown.ts';

/** Returns the present state of a node by its name. A machine that has not joined the cluster is `bare`. */
export function useNodeState(name: string): MachineState {
  return useShown(({ model }) => (model.nodes.has(name) ? nodeState(model.nodes.get(name)) : 'bare'));
}
