// Converts between the edits on the picture and the `whatIf` field of a share link.
import type { LinkedWhatIf } from '#app/state/what-if-link.ts';
import type { FoundAttempt } from '#protocol/index.ts';
import { NO_PICTURE_EDITS, type PictureEdits, editedPodText } from '#app/scenes/scheduling/plans.ts';

export function linkOfEdits(found: FoundAttempt, edits: PictureEdits): LinkedWhatIf {
  return {
    kind: 'picture',
    pod: found.attempt.pod,
    attempt: found.attempts,
    ...edits,
    requests: { ...found.requests, ...edits.requests },
    podText: edits.podText === undefined ? undefined : editedPodText(found, edits),
    toggles: [],
  };
}

export function editsOfLink(linked: Exclude<LinkedWhatIf, { kind: 'workload' }>): PictureEdits {
  if (linked.kind === 'details') {
    const { pod, nodes, configuration, weights, disabled } = linked.edits;
    return { ...NO_PICTURE_EDITS, isAtAttempt: true, podText: pod, nodeTexts: nodes, configuration, weights, disabled };
  }

  const { isAtAttempt = false, podText, requests, rules = [], configuration, weights, disabled = [] } = linked;
  const { nodeTexts = [], toggles, nodes = [] } = linked;
  const pod = podText === undefined ? { requests, rules } : { requests: {}, rules: [] };
  const toggled = toggles.map((toggle) => ({ type: 'toggle', ...toggle }) as const);
  return { isAtAttempt, podText, ...pod, nodeTexts, nodes: [...toggled, ...nodes], configuration, weights, disabled };
}
