// In a section that is laid out by CSS, a story step is a row of legs. In each leg, some things travel from one card to another.
import type { Route } from '../../diagram/edges.ts';

export interface Transfer {
  /** The anchors of two cards. */
  readonly from: string;
  readonly to: string;
  readonly text: string;
  /** It takes away what its text names. */
  readonly isRemoval?: boolean;
  readonly route?: Route;
}

export interface Leg<Answer> {
  readonly transfers: readonly Transfer[];
  /** The section's answer while the leg is under way. */
  readonly shown: Answer;
}

export const withoutEmptyLegs = <Answer>(legs: readonly Leg<Answer>[]): readonly Leg<Answer>[] =>
  legs.filter(({ transfers }) => transfers.length > 0);
