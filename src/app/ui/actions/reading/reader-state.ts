// Where the reader is in the open explainer, and what they have answered and done there.
import { create } from 'zustand';
import { type Explainer, type Paragraph, type Stop, paragraphsOf } from '#app/explainers/explainer.ts';
import type { Invitation, Variant } from '#app/explainers/invitation.ts';
import type { ReadingStep } from '#app/state/reading.ts';

export interface ReaderState {
  /** Undefined if the page's first explainer is unknown, or could not be downloaded. */
  readonly explainer: Explainer | undefined;
  readonly step: ReadingStep;
  /** The reader has gone on from the last paragraph to the short answer. */
  readonly isAtSummary: boolean;
  /** The option that is chosen in the closing question. */
  readonly quizOption: number | undefined;
  /** In a core topic's check: the index of the case that has taken the place of the stops, and the reason that the reader has chosen. */
  readonly checkCase: number | undefined;
  readonly reason: number | undefined;
  /** The index of the paragraph, and of its chosen branch. */
  readonly paragraph: number;
  readonly branch: number;
  /** At `shown`, the picture rests: at the end of that branch, or wherever its motion waits. At `closed`, another cluster is being opened. */
  readonly status: 'starting' | 'moving' | 'shown' | 'failed' | 'closed';
  readonly failure?: string;
  /** The keys of the pods that the stop has created. */
  readonly newPods: readonly string[];
  /** The branch that the cluster has taken. Two branches may end at one position, so the views start afresh when it changes. */
  readonly recordedBranch: number;
  /** The picture still shows another paragraph. */
  readonly isBehind: boolean;
  /** The stop has a cluster of its own, and does not go on from the one before. */
  readonly isOtherCluster: boolean;
  /** The current paragraph's question is open, and the picture shows the cluster before its stop. */
  readonly isAsking: boolean;
  /** The index of the furthest paragraph whose result has been shown. Only later ones still ask their questions. */
  readonly revealedThrough: number;
  /** The option that the reader has chosen, by the index of the paragraph. */
  readonly guesses: Readonly<Partial<Record<number, number>>>;
  /** The indexes of the paragraphs behind “Go deeper” that the reader has opened. */
  readonly unfolded: readonly number[];
  /** What the reader can do in the picture to play the stop. */
  readonly invitation: Invitation | undefined;
  /** The index of the first paragraph whose invitation has been played. It says that the reader may go on touching. */
  readonly firstActed: number | undefined;
  readonly variant: Variant | undefined;
  /** The reader's own actions after the stop, each as a further stop. */
  readonly touches: readonly Stop[];
}

export const useReader = create<ReaderState>()(() => ({
  explainer: undefined,
  step: 'question',
  isAtSummary: false,
  quizOption: undefined,
  checkCase: undefined,
  reason: undefined,
  paragraph: 0,
  branch: 0,
  status: 'starting',
  newPods: [],
  recordedBranch: 0,
  isBehind: false,
  isOtherCluster: false,
  isAsking: false,
  revealedThrough: 0,
  guesses: {},
  unfolded: [],
  invitation: undefined,
  firstActed: undefined,
  variant: undefined,
  touches: [],
}));

export const changeReader = (change: Partial<ReaderState>): void => useReader.setState(change);

export function resetReader(start: Partial<ReaderState>): void {
  useReader.setState({ ...useReader.getInitialState(), ...start }, true);
}

/** Whether a paragraph has a question that the reader has not come to, answered or passed. */
export const isUnasked = ({ poll }: Paragraph, index: number, revealedThrough: number): boolean =>
  poll !== undefined && index > revealedThrough;

/** Whether a paragraph is behind “Go deeper”. A reader who has come with a question gets them all. */
export const isFolded = ({ isDeeper }: Paragraph, index: number, { step, unfolded }: Pick<ReaderState, 'step' | 'unfolded'>): boolean =>
  step === 'read' && isDeeper === true && !unfolded.includes(index);

/** Returns the indexes of the paragraphs through which the main button leads. */
export function shownIndexes(state: Pick<ReaderState, 'explainer' | 'step' | 'unfolded'>): readonly number[] {
  const paragraphs = state.explainer ? paragraphsOf(state.explainer) : [];
  return paragraphs.flatMap((paragraph, index) => (isFolded(paragraph, index, state) ? [] : index));
}

export const showSummary = (): void => useReader.setState({ isAtSummary: true });

export const chooseQuizOption = (quizOption: number): void => useReader.setState({ quizOption });
