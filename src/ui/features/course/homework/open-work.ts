// Opens a student's attempt from the table of marks.
import i18next from 'i18next';
import type { Attempt } from '../../../../lessons/homework/attempt.ts';
import type { Work } from '../../../../lessons/homework/book.ts';
import type { Miss } from '../../../../lessons/homework/summary.ts';
import { useCluster } from '../../../../state/clusters/current.ts';
import { importCluster, library, openSavedCluster } from '../../../../state/clusters/open.ts';
import { anchor, locate } from '../../../../state/clusters/solved-moments.ts';
import { useWorld, world } from '../../../../state/store.ts';
import { closeLessonMenu, openLessonMenu } from '../../../actions/course-menu.ts';
import { showLessonView } from '../../../actions/lesson-view.ts';
import { showLastFile } from '../../../actions/session/links.ts';
import { notify } from '../../../kit/notices.ts';
import { storage } from './marking.ts';

const t = i18next.getFixedT(null, 'homework');

/** Maps each attempt, with the name that it was opened under, to the id of its last cluster. */
const copies = new Map<string, string>();

/** Opens an attempt as a separate cluster outside the lesson, so that the teacher's progress is unaffected. */
async function openCopy({ key }: Work, name: string): Promise<Attempt | undefined> {
  const attempt = await storage.get(key);
  closeLessonMenu();
  if (!attempt) {
    notify(t('problems.unreadable'), { kind: 'problem' });
    return undefined;
  }
  const earlier = (await library.list()).find(({ id, changeOrder }) => id === copies.get(key + name) && changeOrder === 0);
  const outcome = await (earlier ? openSavedCluster(earlier.id) : importCluster(attempt.session, { origin: 'file', name }));
  const id = useCluster.getState().info?.id;
  if (outcome !== 'opened' || id === undefined) return undefined;
  copies.set(key + name, id);
  return attempt;
}

const offerReturn = (text: string): void => notify(text, { action: { label: t('backToMarks'), run: () => openLessonMenu('homework') } });

/** Opens a student's cluster at the time of submission, or at the time when they finished `task`. */
export async function openWork(work: Work, name: string, task?: number): Promise<void> {
  const attempt = await openCopy(work, name);
  if (!attempt) return;
  const solvedAt = task === undefined ? undefined : attempt.progress.records?.[task]?.solvedAt;
  const { inputs, position, nowUs } = attempt.session;
  const moment = locate(anchor(solvedAt ?? { position, atUs: nowUs }, inputs), useWorld.getState().model.inputs);
  if (moment.position !== useWorld.getState().model.position) await world.seek({ position: moment.position });
  if (moment.atUs !== useWorld.getState().model.nowUs) await world.seek({ timeUs: moment.atUs });
  offerReturn(t('opened', { name }));
}

/** Opens a typical wrong cluster in the task's view, with the file that was applied last and without the student's name. */
export async function openTypical({ typical, lesson, place }: Miss): Promise<void> {
  const attempt = typical && (await openCopy(typical, t('summary.typicalName')));
  if (!attempt) return;
  await world.seek({ position: useWorld.getState().model.endPosition });
  const { name, section } = lesson.tasks.slice(0, place.task + 1).findLast(({ view }) => view)?.view ?? lesson.view;
  showLessonView({ name, section });
  await showLastFile(attempt.session);
  offerReturn(t('summary.typicalOpened'));
}
