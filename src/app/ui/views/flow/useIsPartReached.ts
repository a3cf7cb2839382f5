import { kindOf } from '#lib/kubernetes/actor-id.ts';
import type { RailStage } from '#protocol/index.ts';
import { useIsReached, useIsStageReached } from '../../actions/useIsReached.ts';
import { useFocus } from './focus.ts';

/** The stage that brings each of a node's components, also if the user skips its steps. */
const STAGES: Readonly<Record<string, RailStage>> = { kubelet: 'run', 'container-runtime': 'run', cni: 'plugins', 'csi-node': 'plugins' };

/** Whether a story has reached this kind of component, by its stage or by a message. It then appears on all nodes. */
export function useIsPartReached(actor: string): boolean {
  const kind = kindOf(actor);
  const isAtStage = useIsStageReached(STAGES[kind]);
  const isInvolved = useFocus(({ actors }) => actors.has(kind));
  return useIsReached(kind, isAtStage || isInvolved);
}
