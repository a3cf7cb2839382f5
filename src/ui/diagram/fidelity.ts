import type { PodSummary } from '../../protocol/index.ts';

/** Names the label of a pod that does not behave exactly as a real one would. */
export function fidelityLabel({ standIn, partlySimulated }: PodSummary): 'standIn' | 'partlySimulated' | undefined {
  if (standIn) return 'standIn';
  return partlySimulated ? 'partlySimulated' : undefined;
}
