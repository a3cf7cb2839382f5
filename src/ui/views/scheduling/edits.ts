// The what-if edits of the current attempt. They last while the view is open.
import { create } from 'zustand';
import { editableNode, editablePod } from '../../../view/scheduling/fixes.ts';
import { remedyEdits } from '../../../view/scheduling/remedies.ts';
import type { Remedy, Trial } from '../../../view/scheduling/remedies.ts';
import { world } from '../../../state/store.ts';
import { yamlText } from '../../../view/yaml-text.ts';
import type { FoundAttempt, WhatIfEdits } from '../../../protocol/index.ts';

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

/** Returns the interface for trying remedies against the scheduler's state at that attempt. */
export function trialOf(messageId: number, { pod }: FoundAttempt): Trial {
  return {
    pod,
    node: async (node) => (await world.query({ type: 'nodeObject', messageId, node })).object,
    schedules: async (edits) => (await world.query({ type: 'whatIf', messageId, edits })).attempt?.outcome === 'scheduled',
  };
}

/** Replaces the edits with those of a remedy. */
export async function tryRemedy(messageId: number, found: FoundAttempt, remedy: Remedy): Promise<void> {
  const edits = await remedyEdits(remedy, trialOf(messageId, found));
  useEdits.setState({ messageId, edits, node: edits.nodes[0]?.name ?? '' });
}
