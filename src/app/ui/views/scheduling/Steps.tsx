import { type Sequence, useSequence } from '#app/state/sequence.ts';

/** Lends a picture's steps to the transport and the caption. */
export function Steps(sequence: Sequence): null {
  useSequence(sequence);
  return null;
}
