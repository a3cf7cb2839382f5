// The lecture that is being given, and the place in it.
import { create } from 'zustand';
import type { Lecture } from './lecture.ts';

export interface LectureState {
  readonly lecture: Lecture | undefined;
  /** The index of the entry whose cluster is open. */
  readonly index: number;
  /** Another entry is being opened. */
  readonly isJoining: boolean;
  /** A step's lanes are a screen of their own, which follows its picture. */
  readonly showsLanes: boolean;
  /** The last screen is shown, after the last entry. */
  readonly isOver: boolean;
}

const NO_LECTURE: LectureState = { lecture: undefined, index: 0, isJoining: false, showsLanes: false, isOver: false };

export const useLecture = create<LectureState>()(() => NO_LECTURE);

export const changeLecture = (change: Partial<LectureState>): void => useLecture.setState(change);

export const forgetLecture = (): void => useLecture.setState(NO_LECTURE);
