// The steps that each ready lecture shows.
import type { ReadyLectureId } from '../lecture.ts';
import { INTRODUCTION } from './introduction.ts';
import { RUNNING } from './running.ts';
import { SCHEDULING } from './scheduling.ts';
import type { SelectionsOf } from './selection.ts';
import { TRAFFIC } from './traffic.ts';

export const SELECTIONS: { readonly [Id in ReadyLectureId]: SelectionsOf<Id> } = {
  introduction: INTRODUCTION,
  scheduling: SCHEDULING,
  traffic: TRAFFIC,
  running: RUNNING,
};
