// The lecture that is being given, and the place in it.
import { create } from 'zustand';
import type { Explainer } from '#app/explainers/explainer.ts';
import type { Lecture } from './lecture.ts';

/** One of a ready lecture's slides before or after the open demo. */
export interface SlidePlace {
  readonly side: 'before' | 'after';
  readonly index: number;
}

export interface LectureState {
  readonly lecture: Lecture | undefined;
  /** The index of the entry whose cluster is open. */
  readonly index: number;
  /** The explainer of that entry, as the lecture shows it. */
  readonly explainer: Explainer | undefined;
  /** The slide that covers the entry. */
  readonly slide: SlidePlace | undefined;
  /** The words that the class has typed for its site. */
  readonly words: string;
  /** Another entry is being opened. */
  readonly isJoining: boolean;
  /** A step's lanes are a screen of their own, which follows its picture. */
  readonly showsLanes: boolean;
  /** The last screen is shown, after the last entry. */
  readonly isOver: boolean;
}

const NO_LECTURE: LectureState = {
  lecture: undefined,
  index: 0,
  explainer: undefined,
  slide: undefined,
  words: '',
  isJoining: false,
  showsLanes: false,
  isOver: false,
};

export const useLecture = create<LectureState>()(() => NO_LECTURE);

export const changeLecture = (change: Partial<LectureState>): void => useLecture.setState(change);

export const forgetLecture = (): void => useLecture.setState(NO_LECTURE);

export const useIsLectureSlide = (): boolean => useLecture(({ slide, isOver }) => slide !== undefined && !isOver);
