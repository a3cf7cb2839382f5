import { kindOf } from '#lib/kubernetes/actor-id.ts';
import type { RailStage } from '#protocol/index.ts';
import { useShown } from '#app/state/shown.ts';
import { useIsReached, useIsStageReached } from '../../actions/useIsReached.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { useFocus } from './focus.ts';

/** The stage that brings each of a node's components, also if the user skips its steps. */
const STAGES: Readonly<Record<string, RailStage>> = { kubelet: 'run', 'container-runtime': 'run', cni: 'plugins', 'csi-node': 'plugins' };

/**
 * Whether a story has reached this kind of component, by its stage or by a message. It then appears on all nodes.
 * Beside prose it appears only while it acts, unless the machines are being set up, where each part is installed in turn.
 */
export function useIsPartReached(actor: string): boolean {
  const kind = kindOf(actor);
  const isAtStage = useIsStageReached(STAGES[kind]);
  const isInvolved = useFocus(({ actors }) => actors.has(kind));
  const isReached = useIsReached(kind, isAtStage || isInvolved);

  const isSparse = useViewRules((rules) => rules.isIllustration || rules.isSlide);
  const isSetUp = useShown(({ model }) => model.facts.setup !== undefined && kind !== 'csi-controller');
  return isSparse && !isSetUp ? isInvolved : isReached;
}
