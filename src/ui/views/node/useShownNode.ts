import { useMemo, useState } from 'react';
import { useSelection } from '../../../state/selection.ts';
import { useWorld } from '../../../state/store.ts';
import { commandTarget, defaultNode, nodeOfKey } from '../../../view/node/follow.ts';
import { useMachines } from './useMachines.ts';

/** Returns the node to draw, taken from the selection or the latest command, whichever changed last. */
export function useShownNode(): string {
  const inputs = useWorld(({ model }) => model.inputs);
  const nodes = useMachines();
  const pods = useWorld(({ model }) => model.pods);
  const podsByNode = useWorld(({ model }) => model.podsByNode);
  const selection = useSelection((state) => state.selection);
  const key = selection?.type === 'object' ? selection.key : selection?.type === 'component' ? selection.actor : '';
  const selected = nodeOfKey(key, { nodes, pods });
  const target = useMemo(
    () =>
      commandTarget(
        inputs.map(({ input }) => input),
        { nodes, pods },
      ),
    [inputs, nodes, pods],
  );
  const fallback = useMemo(() => defaultNode({ nodes, podsByNode }), [nodes, podsByNode]);
  const command = target?.index ?? -1;
  const [last, setLast] = useState({ selection, selected, command, node: selected ?? target?.node });
  if (selection !== last.selection || selected !== last.selected) setLast({ ...last, selection, selected, node: selected ?? last.node });
  // Only a newer command changes the node. An older one can become the target when the newer one's pod is deleted.
  else if (command !== last.command) setLast({ ...last, command, node: command > last.command ? target?.node : last.node });
  return last.node !== undefined && nodes.has(last.node) ? last.node : fallback;
}
