// The what-if edits of the current attempt. They last while the view is open.
import { useEffect } from 'react';
import { create } from 'zustand';
import { editableNode, editablePod, fixedNode } from '#app/scenes/scheduling/fixes.ts';
import { world } from '#app/state/store.ts';
import { setLinkedWhatIf, useSharedWhatIf, useWhatIfs } from '#app/state/what-if.ts';
import { type Fix, changesPod, fixedPod } from '#protocol/pending/fixes.ts';
import { yamlText } from '#app/scenes/yaml-text.ts';
import type { FoundAttempt, WhatIfEdits } from '#protocol/index.ts';

export interface EditState {
  readonly messageId: number;
  readonly edits: WhatIfEdits;
  /** The node whose text is on screen. */
  readonly node: string;
}

export const NO_EDITS: WhatIfEdits = { pod: undefined, nodes: [], configuration: undefined, weights: {}, disabled: [] };
export const useEdits = create<EditState>(() => ({ messageId: 0, edits: NO_EDITS, node: '' }));

export const podText = (found: FoundAttempt): string => yamlText(editablePod(found.pod));

/** Resets the edits, unless they already belong to this attempt. */
export function beginEdits(messageId: number): void {
  if (useEdits.getState().messageId !== messageId) useEdits.setState({ messageId, edits: NO_EDITS, node: '' });
}

export function resetEdits(): void {
  useEdits.setState({ edits: NO_EDITS });
}

export function edit(change: Partial<WhatIfEdits>): void {
  useEdits.setState(({ edits }) => ({ edits: { ...edits, ...change } }));
}

export function editNode(name: string, text: string): void {
  const { edits } = useEdits.getState();
  edit({ nodes: [...edits.nodes.filter((each) => each.name !== name), { name, text }] });
}

export function chooseNode(node: string): void {
  useEdits.setState({ node });
}

export function setWeight(plugin: string, weight: number | undefined): void {
  const { [plugin]: _old, ...others } = useEdits.getState().edits.weights;
  edit({ weights: weight === undefined ? others : { ...others, [plugin]: weight } });
}

export function setTakesPart(plugin: string, takesPart: boolean): void {
  const others = useEdits.getState().edits.disabled.filter((name) => name !== plugin);
  edit({ disabled: takesPart ? others : [...others, plugin] });
}

export async function nodeText(messageId: number, node: string): Promise<string> {
  const { object } = await world.query({ type: 'nodeObject', messageId, node });
  return object ? yamlText(editableNode(object)) : '';
}

/** Replaces the edits with fixes of the pod and of one node. */
export async function tryFixes(messageId: number, { pod }: FoundAttempt, fixes: readonly Fix[]): Promise<void> {
  const [name = ''] = fixes.flatMap((fix) => ('node' in fix ? fix.node : []));
  const { object: node } = await world.query({ type: 'nodeObject', messageId, node: name });
  const edits = {
    ...NO_EDITS,
    // Last first: removing a list entry shifts the paths of those after it.
    pod: fixes.some(changesPod) ? yamlText(editablePod(fixes.reduceRight(fixedPod, pod))) : undefined,
    nodes: node ? [{ name, text: yamlText(editableNode(fixes.reduce(fixedNode, node))) }] : [],
  };
  useEdits.setState({ messageId, edits, node: name });
}

/** Puts the edits into new links, and takes those of a link that was opened. */
export function useLinkedEdits({ attempt: { pod }, attempts: attempt }: FoundAttempt, messageId: number, edits: WhatIfEdits): void {
  useSharedWhatIf(edits === NO_EDITS ? undefined : { kind: 'details', pod, attempt, edits });

  const linked = useWhatIfs((state) => state.linked);
  useEffect(() => {
    if (linked?.kind !== 'details' || linked.pod !== pod || linked.attempt !== attempt) return;
    useEdits.setState({ messageId, edits: { ...NO_EDITS, ...linked.edits }, node: linked.edits.nodes[0]?.name ?? '' });
    setLinkedWhatIf(undefined);
  }, [linked, pod, attempt, messageId]);
}
