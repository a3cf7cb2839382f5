// Gathers what a lecture's entries hold for paper: their steps, notes and questions.
import type { Explainer } from '#app/explainers/explainer.ts';
import { type Outline, topicsIn } from '#app/explainers/outline.ts';
import { withoutMarkup } from '#app/explainers/recorder.ts';
import type { ClusterBefore } from '#app/lectures/first-question.ts';
import { type LectureEntry, type OwnMaterial, minutesOf, minutesOfDemo } from '#app/lectures/lecture.ts';
import { chaptersOf } from '#app/scenes/story/chapters.ts';
import type { ChapterMark, DemoText } from '#protocol/index.ts';
import { titleText } from '../../../actions/demos/chapters.ts';

export type PrintedStep = Pick<ChapterMark, 'name' | 'note' | 'question' | 'options' | 'right' | 'answer' | 'closing' | 'deeper'> & {
  /** For each wrong option in order, why it is wrong. */
  readonly whyNot?: readonly DemoText[] | undefined;
};

export interface Part {
  readonly title: DemoText;
  readonly minutes: number;
  /** The id of the explainer whose still stands for it. */
  readonly stillId?: string;
  readonly steps: readonly PrintedStep[];
  readonly summary: DemoText | undefined;
  /** The words and the notes of the slides that lead into it. */
  readonly leadIn?: string;
  /** The cluster before its first question. */
  readonly before?: ClusterBefore | undefined;
}

/** A sheet is not read for this estimate. Each of its headings counts as a step. */
function headingsOf(sheet: string): readonly string[] {
  const shown = sheet.replaceAll(/^(```|~~~)[^]*?^\1|<!--[^]*?-->/gm, '');
  return [...shown.matchAll(/^#{1,3} +(\S.*)$/gm)].map(([, heading = '']) => heading);
}

export function ownPart({ title, session: { demo, sheet, inputs } }: OwnMaterial): Part {
  // The marks are saved in the order in which they were edited.
  const steps: readonly PrintedStep[] = demo?.marks.length
    ? chaptersOf(inputs, demo.marks).map((chapter) => ({ ...chapter.mark, name: chapter.mark.name ?? titleText(chapter.title) }))
    : headingsOf(sheet?.text ?? '').map((name) => ({ name }));
  return { title, minutes: minutesOf(steps.length, steps.filter(({ question }) => question).length), steps, summary: demo?.summary?.text };
}

export function readyPart(explainer: Explainer): Part {
  const { id, question, answer, stops } = explainer;
  const steps = stops.map(({ name, text, note = text, isDeeper, poll, branches }): PrintedStep => ({
    ...poll,
    name,
    note: note && withoutMarkup(note),
    closing: withoutMarkup(branches[0].says),
    deeper: isDeeper || !text || undefined,
  }));
  return { title: question, minutes: minutesOfDemo(explainer), stillId: id, steps, summary: withoutMarkup(answer) };
}

export function minutesOfEntry({ id, own }: LectureEntry, outline: Outline): number {
  return own ? ownPart(own).minutes : (topicsIn(outline).find((topic) => topic.id === id)?.minutes ?? 0);
}
