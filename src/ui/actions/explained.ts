// After a miss in a lesson, one place explains each error, and the others point to it. The editor comes first, because it has the line
// and the fix, then the task's feedback, and then the caption.
import { useEffect } from 'react';
import { create } from 'zustand';
import { useLesson } from '../../lessons/state.ts';
import type { Caption, StoryFrame } from '../../protocol/index.ts';
import { useWorld } from '../../state/store.ts';
import { useTabbed } from '../kit/screen.ts';

/** Stands for the refusal of an applied file, beside the ids of findings. */
export const REFUSAL = 'refusal';

const FAILURES: ReadonlySet<Caption['code']> = new Set(['failed', 'failedRefused']);

/** `lists` has the errors of each component below the editor. */
const useExplained = create<{ readonly isEditorShown: boolean; readonly lists: readonly (readonly string[])[] }>()(() => ({
  isEditorShown: false,
  lists: [],
}));

export function useEditorShown(isEditorShown: boolean): void {
  useEffect(() => {
    useExplained.setState({ isEditorShown });
    return () => useExplained.setState({ isEditorShown: false });
  }, [isEditorShown]);
}

/** Records that a component below the editor explains some errors. */
export function useExplains(errors: readonly string[]): void {
  const joined = errors.join('\n');
  useEffect(() => {
    const list = joined.split('\n');
    useExplained.setState(({ lists }) => ({ lists: [...lists, list] }));
    return () => useExplained.setState(({ lists }) => ({ lists: lists.filter((each) => each !== list) }));
  }, [joined]);
}

/** A screen that shows one panel at a time repeats nothing, so each panel there keeps its own words. */
export function useIsExplainedBelowEditor(error: string | undefined): boolean {
  const isTabbed = useTabbed();
  const isExplained = useExplained(({ isEditorShown, lists }) => isEditorShown && lists.some((list) => error && list.includes(error)));
  return isExplained && !isTabbed;
}

/** Returns a caption that only points to the explanation of an outcome, if that is on screen elsewhere. */
export function usePointerCaption({ caption, result, findingId, inputIndex }: StoryFrame): Caption | undefined {
  const isTabbed = useTabbed();
  const feedback = useLesson((state) => (state.solved || state.hidesCauses ? undefined : state.feedback));
  const last = useWorld(({ model }) => (inputIndex === model.inputs.length - 1 ? model.inputs.at(-1) : undefined));
  const isErrorExplained =
    last !== undefined && feedback !== undefined && 'explainsErrorAt' in feedback && feedback.explainsErrorAt === last.position;
  const hasFailed = FAILURES.has(caption.code) || isErrorExplained;
  const isApply = last?.input.type === 'kubectl' && last.input.args[0] === 'apply';
  const isBelowEditor = useIsExplainedBelowEditor(hasFailed && isApply ? REFUSAL : findingId);
  if (isTabbed || !last || result !== 'problem' || (feedback?.state !== 'missed' && feedback?.state !== 'noProgress')) return undefined;

  const { reason } = feedback;
  const isBelowTask = hasFailed ? isErrorExplained : reason?.code === 'diagnosis' && reason.finding.id === findingId;
  // Without a miss, the caption is the only word on what has happened to the application.
  if (!isBelowTask && !(isBelowEditor && (hasFailed || feedback.state === 'missed'))) return undefined;

  const variant = isBelowEditor ? 'belowEditor' : 'belowTask';
  return { code: hasFailed ? 'failed' : 'problem_hidden', params: { variant }, workloads: [] };
}
