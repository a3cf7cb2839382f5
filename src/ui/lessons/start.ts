// A lesson and the editor: its files are laid out at the beginning and cleared away at the end, what the visitor wrote stays.
import './texts.ts';
import i18next from 'i18next';
import { type Lesson, appliedFile, filesBefore, inputOf } from '../../lessons/lesson.ts';
import { begin, leave, next, resume } from '../../lessons/player.ts';
import { askedLesson, useLesson } from '../../lessons/state.ts';
import { closeScheduling } from '../../state/scheduling.ts';
import { world } from '../../state/store.ts';
import type { FileText } from '../../protocol/index.ts';
import { activateFile, addFile, closeFile, fileNamed, flushEdits, freeName, renameFile, useFiles, writeFile } from '../editor/files.ts';
import { notify } from '../shared/notices.ts';
import { closeInspector, foldEditor } from '../frame/layout.ts';
import { useLog } from '../terminal/log.ts';

/** Puts a file in front. Another one of its name steps aside. */
function layOut({ name, text }: FileText): void {
  const same = fileNamed(name);
  if (same?.text === text) return activateFile(same.id);
  if (same) renameFile(same.id, freeName(useFiles.getState().files, name));
  addFile(name, text);
}

/** Closes the files that say only what the lesson itself would have written by some task. */
function clearAway(lesson: Lesson): void {
  flushEdits();
  const given = [...lesson.tasks, undefined].flatMap((_task, at) => filesBefore(lesson, at));
  for (const { id, name, text } of useFiles.getState().files)
    if (given.some((file) => file.name === name && file.text === text)) closeFile(id);
}

export async function startLesson(lesson: Lesson): Promise<void> {
  const { lesson: last } = useLesson.getState();
  if (last) clearAway(last);
  closeInspector();
  closeScheduling();
  for (const file of lesson.files) layOut(file);
  if (lesson.files[0]) {
    layOut(lesson.files[0]);
    foldEditor(false);
  }
  useLog.setState({ entries: [] });
  await begin(lesson);
}

/** The next task. Its file comes to the front. */
export function goOn(): void {
  next();
  const { lesson, at } = useLesson.getState();
  const task = lesson?.tasks[at];
  const file = lesson && task?.kind === 'deed' && task.solution && appliedFile(task.solution, filesBefore(lesson, at));
  const open = file && fileNamed(file.name);
  if (open) activateFile(open.id);
}

export async function leaveLesson(): Promise<void> {
  const { lesson } = useLesson.getState();
  if (lesson) clearAway(lesson);
  useLog.setState({ entries: [] });
  await leave();
  notify(i18next.t('left', { ns: 'lessons' }));
}

/** Does the task in the editor and in the cluster, for who is stuck. */
export async function showSolution(): Promise<void> {
  const { lesson, at } = useLesson.getState();
  const task = lesson?.tasks[at];
  if (!lesson || task?.kind !== 'deed' || !task.solution) return;
  const files = filesBefore(lesson, at);
  const file = appliedFile(task.solution, files);
  if (file) writeFile(file.name, file.text);
  await world.input(inputOf(task.solution, files));
}

/** The lesson that the address or the tab names. `opened`: with the session of a link. */
export async function openAskedLesson(opened: boolean): Promise<void> {
  const fresh = resume(opened);
  if (fresh === 'unknown') notify(i18next.t('unknown', { ns: 'lessons', id: askedLesson() }), { kind: 'problem' });
  else if (fresh) await startLesson(fresh);
}
