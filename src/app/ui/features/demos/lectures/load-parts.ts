// Loads the parts of a lecture for its plan or its worksheet.
import type { Explainer } from '#app/explainers/explainer.ts';
import { type ClusterBefore, beforeFirstPoll, beforeFirstQuestion } from '#app/lectures/first-question.ts';
import { type Lecture, minutesOfDemo } from '#app/lectures/lecture.ts';
import type { ClusterDriver } from '#app/state/driver.ts';
import { inBackground } from '../open.ts';
import { type LectureSlide, loadEntryExplainer, slidesOf } from './entries.ts';
import { type Part, ownPart, readyPart } from './parts.ts';

/** Example: "- **Filter**: which?\n- **Score**: best?" becomes "Filter: which? Score: best?". */
export const inOneLine = (markdown: string): string =>
  markdown
    .replaceAll(/^[->] |^```\w*|^\| ---.*|\*\*|`/gm, '')
    .replaceAll(/\s+/g, ' ')
    .trim();

const wordsOf = (slides: readonly LectureSlide[]): string =>
  inOneLine(slides.map(({ page, notes }) => `${page.text}\n${notes}`).join('\n'));

/** A ready lecture names each part by the slide that leads into it. The demo's own question could give a vote away. */
function partOf(lecture: Lecture, index: number, explainer: Explainer): Part {
  const [before, after] = [slidesOf(lecture, index, 'before'), slidesOf(lecture, index, 'after')];
  const title = before[index === 0 ? 1 : 0]?.title;
  if (title === undefined) return readyPart(explainer);

  const minutes = minutesOfDemo(explainer, before.length + after.length);
  return { ...readyPart(explainer), title, minutes, leadIn: wordsOf(before), summary: wordsOf(after.slice(-1)) };
}

async function loadPart(lecture: Lecture, index: number, cluster?: ClusterDriver): Promise<Part> {
  // A picture that cannot be made leaves a gap.
  const pictured = async (find: (driver: ClusterDriver) => Promise<ClusterBefore | undefined>): Promise<ClusterBefore | undefined> =>
    cluster && find(cluster).catch(() => undefined);

  const own = lecture.entries[index]?.own;
  if (own) return { ...ownPart(own), before: await pictured((driver) => beforeFirstQuestion(own.session, driver)) };

  const explainer = await loadEntryExplainer(lecture, index, '');
  return { ...partOf(lecture, index, explainer), before: await pictured((driver) => beforeFirstPoll(explainer, driver)) };
}

export const loadPlanParts = (lecture: Lecture): Promise<readonly Part[]> =>
  Promise.all(lecture.entries.map((_, index) => loadPart(lecture, index)));

export const loadWorksheetParts = (lecture: Lecture): Promise<readonly Part[]> =>
  inBackground(async (cluster) => {
    const parts: Part[] = [];
    for (const index of lecture.entries.keys()) parts.push(await loadPart(lecture, index, cluster));
    return parts;
  });
