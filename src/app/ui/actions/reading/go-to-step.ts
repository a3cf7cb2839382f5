// Takes the student to a step of the path.
import type { TFunction } from 'i18next';
import { checkLessonId } from '#app/lessons/content/course.ts';
import { CORE_STEPS, type PathStep } from '#app/lessons/path.ts';
import { taskCard } from '#app/lessons/review/store.ts';
import { storedIds } from '#app/lessons/stored-progress.ts';
import { variantId } from '#app/lessons/variant.ts';
import { isEmbedded } from '#app/state/embed.ts';
import { isStaticPage, pageAddress, stepAddress } from '#app/state/reading.ts';
import { openLessonMenu } from '../course-menu.ts';
import { reportFailure } from '../files/actions.ts';

const switching = () => import('./switch.ts');

export const addressOfStep = (step: PathStep): URL =>
  step.kind === 'practise' ? pageAddress({ lesson: step.lesson }) : stepAddress(step.topic, step.kind);

async function openInPlace(step: PathStep): Promise<void> {
  const { leaveReading, openLessonAfterReading, readAt } = await switching();
  await (step.kind === 'practise' ? leaveReading(() => openLessonAfterReading(step.lesson)) : readAt(addressOfStep(step)));
}

/** A static page and an embed go on in the full page. Without a step, the path has ended, and Learn opens. */
export function goToStep(step: PathStep | undefined): void {
  const address = step ? addressOfStep(step) : pageAddress({ learn: 'course' });
  if (isEmbedded) globalThis.open(address, '_blank', 'noreferrer');
  else if (!step) openLessonMenu();
  else if (isStaticPage) globalThis.location.assign(address);
  else openInPlace(step).catch(reportFailure);
}

export const startCourse = (): void => goToStep(CORE_STEPS[0]);

/** Opens the check's task. After an attempt with help, that is another variant. */
export function goToCheckTask(topic: string): void {
  const card = storedIds('solved').has(topic) ? undefined : taskCard(topic);
  goToStep({ kind: 'practise', topic, lesson: variantId(checkLessonId(topic), card ? card.reviews + 1 : 0) });
}

/** Names what the main button does at the end of a step. */
export function labelOfStep(from: PathStep, to: PathStep | undefined, t: TFunction<'path'>): string {
  if (!to) return t('go.choose');

  const isSameTopic = to.topic === from.topic;
  if (to.kind === 'practise') return t(isSameTopic && from.kind !== 'practise' ? 'go.practise' : 'go.lesson');
  return t(isSameTopic ? `go.${to.kind}` : 'go.topic');
}
