// Keeps the cluster's findings as of the last time that it was at rest.
import i18next from 'i18next';
import { useEffect } from 'react';
import { create } from 'zustand';
import type { TextRange } from '#lib/base/text-range.ts';
import { useLesson } from '#app/lessons/state.ts';
import type { DiagnosisAnswer, Finding } from '#protocol/diagnosis.ts';
import type { Caption, StoryFrame } from '#protocol/index.ts';
import { useWorld, world } from '#app/state/store.ts';
import { withOneGuessNote } from '#app/scenes/findings/guesses.ts';
import { symptomOf } from '#app/scenes/findings/symptom.ts';
import { withoutLongNote } from '#app/scenes/story/caption.ts';
import { useViewRules } from './useViewRules.ts';
import { useAnswer } from './useAnswer.ts';

const NONE: readonly Finding[] = [];
/** Playback that is paused only for a moment, as between two steps, asks for nothing. */
const PAUSE_MS = 300;

export const useFindings = create<{ readonly findings: readonly Finding[]; readonly position: number }>()(() => ({
  findings: NONE,
  position: 0,
}));

export interface CauseMark {
  readonly fileId: string;
  readonly range: TextRange;
  readonly isNote: boolean;
  readonly message: string;
}

/** The lines behind the open row of the trials, which the editor marks like those of a finding. */
export const useCauseMarks = create<{ readonly marks: readonly CauseMark[] }>()(() => ({ marks: [] }));

export const showCauseMarks = (marks: readonly CauseMark[]): void => useCauseMarks.setState({ marks });

export const useFindingsDialog = create<{ readonly isOpen: boolean }>()(() => ({ isOpen: false }));
export const showFindings = (isOpen: boolean): void => useFindingsDialog.setState({ isOpen });

/** The findings whose causes the student may see. Under a demo's question they could give away the answer. */
export function useShownFindings(): readonly Finding[] {
  const hidesCauses = useLesson((state) => state.hidesCauses);
  const isAsking = useViewRules((rules) => rules.isAsking);
  return useFindings(({ findings }) => (hidesCauses || isAsking ? NONE : findings));
}

/** The findings of one object at the playhead, also in the middle of a story. */
export function useObjectDiagnosis(key: string): DiagnosisAnswer | undefined {
  const isUnderWay = useWorld(({ frame }) => frame?.result === undefined);
  return useAnswer({ type: 'diagnosis', key, isUnderWay });
}

export const shownCaption = (frame: StoryFrame, hidesCauses = useLesson.getState().hidesCauses): Caption =>
  hidesCauses ? symptomOf(frame) : withoutLongNote(frame.caption, i18next);

/** Updates the store. One component of a layout calls it. */
export function useFindingsUpdates(): void {
  const position = useWorld((state) => state.model.position);
  // Two tries with other values can end at the same position.
  const inputs = useWorld((state) => state.model.inputs);
  const isUsed = useWorld((state) => state.status === 'ready' && state.model.inputs.length > 0);
  const rest = useWorld(({ frame, playing }) => (frame?.result ? 'outcome' : frame || playing ? undefined : 'paused'));
  useEffect(() => {
    if (!isUsed || position < useFindings.getState().position) useFindings.setState({ findings: NONE, position: 0 });
    if (!isUsed || !rest) return undefined;
    const ask = (): void =>
      void world.query<'findings'>({ type: 'findings', isUnderWay: rest === 'paused' }).then(
        ({ findings }) => useFindings.setState({ findings: findings.length > 0 ? withOneGuessNote(findings) : NONE, position }),
        () => undefined,
      );
    const timer = setTimeout(ask, rest === 'paused' ? PAUSE_MS : 0);
    return () => clearTimeout(timer);
  }, [position, inputs, isUsed, rest]);
}
