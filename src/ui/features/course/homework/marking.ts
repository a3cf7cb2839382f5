// The teacher's table of grades. It is held only in memory, and never modifies a saved cluster.
import '../texts.ts';
import '../../../kit/texts/lessons.ts';
import i18next from 'i18next';
import { create } from 'zustand';
import { backgroundCluster } from '../../../../lessons/background.ts';
import { readLesson } from '../../../../lessons/format/parse.ts';
import { LessonError } from '../../../../lessons/format/problems.ts';
import { type Attempt, readAttempt } from '../../../../lessons/homework/attempt.ts';
import { type MarkProblem, Marker, type Marks } from '../../../../lessons/homework/marker.ts';
import { type Lesson, hasId } from '../../../../lessons/lesson.ts';
import { latestLessonFor, loadLessonFor } from '../../../../lessons/lookup.ts';
import { useLesson } from '../../../../lessons/state.ts';
import { importCluster, library, openSavedCluster } from '../../../../state/clusters/open.ts';
import { useCluster } from '../../../../state/clusters/current.ts';
import { useWorld, world } from '../../../../state/store.ts';
import { closeLessonMenu, openLessonMenu } from '../../../actions/course-menu.ts';
import { MAX_FILES, type PickedFile } from '../../../actions/files/read-files.ts';
import { notify } from '../../../kit/notices.ts';
import { anchor, locate } from '../../../../state/clusters/solved-moments.ts';

export interface Row {
  /** Attempts are read again when they are needed, so that a large folder does not fill the memory. */
  readonly file: PickedFile;
  /** The student's name, or else the file's. */
  readonly name: string;
  /** Undefined if the file is not a valid attempt. */
  readonly lessonId: string | undefined;
  /** Undefined until the attempt is graded. */
  readonly result: Marks | MarkProblem | undefined;
}

interface MarkingState {
  readonly lesson: Lesson | undefined;
  /** Whether the teacher chose the lesson. If so, it also applies to the next folder. */
  readonly isChosen: boolean;
  readonly rows: readonly Row[];
  readonly isRunning: boolean;
  readonly problem: 'tooMany' | 'noFiles' | undefined;
  /** The reason why the teacher's lesson file was rejected. */
  readonly lessonError?: string;
}

export const useMarking = create<MarkingState>()(() => ({
  lesson: undefined,
  isChosen: false,
  rows: [],
  isRunning: false,
  problem: undefined,
}));

let marker: Marker | undefined;
/** Incremented whenever grading is stopped, so that results from an earlier run are discarded. */
let turn = 0;

export function stopMarking(): void {
  turn++;
  marker?.close();
  marker = undefined;
  useMarking.setState(({ rows, isRunning }) => ({
    isRunning: false,
    rows: isRunning ? rows.map((row) => ({ ...row, result: row.result ?? 'stopped' })) : rows,
  }));
}

async function markRows(lesson: Lesson | undefined, given: readonly Row[]): Promise<void> {
  stopMarking();
  const rows = given.map((row) => (row.lessonId === undefined ? row : { ...row, result: undefined }));
  useMarking.setState({ lesson, rows, isRunning: lesson !== undefined });
  if (!lesson) return;
  const mine = turn;
  const own = (marker = new Marker(lesson, backgroundCluster, (revision) => loadLessonFor({ id: lesson.id, revision, task: 0 })));
  for (const [index, row] of rows.entries()) {
    if (row.result) continue;
    const attempt = await readAttempt(row.file.blob);
    if (mine !== turn) return;
    const result = typeof attempt === 'string' ? attempt : await own.mark(attempt);
    if (mine !== turn) return;
    useMarking.setState((state) => ({ rows: state.rows.with(index, { ...row, result }) }));
  }
  stopMarking();
}

/** Regrades the table against a lesson. If none is given, infers it from the attempts. */
export function chooseLesson(lesson: Lesson | undefined): void {
  const { rows } = useMarking.getState();
  useMarking.setState({ isChosen: lesson !== undefined, lessonError: undefined });
  void markRows(lesson ?? likelyLesson(rows), rows);
}

export async function chooseLessonFile(file: File): Promise<void> {
  try {
    const lesson = await readLesson(file);
    if (lesson) chooseLesson(lesson);
    else useMarking.setState({ lessonError: i18next.t('open.notText', { ns: 'lessons', name: file.name }) });
  } catch (error) {
    if (!(error instanceof LessonError)) throw error;
    useMarking.setState({ lessonError: i18next.t('lessonInvalid', { ns: 'homework', name: file.name, line: error.problems[0]?.line }) });
  }
}

/** Returns the teacher's own copy of the lesson that most attempts name: the open lesson, a built-in one or a drill. */
function likelyLesson(rows: readonly Row[]): Lesson | undefined {
  const ids = rows.flatMap(({ lessonId }) => lessonId ?? []);
  const count = (id: string): number => ids.filter((each) => each === id).length;
  const [id] = [...new Set(ids)].toSorted((a, b) => count(b) - count(a));
  const { lesson } = useLesson.getState();
  return id === undefined ? undefined : lesson && hasId(lesson, id) ? lesson : latestLessonFor({ id, task: 0 });
}

/** Files that operating systems add to folders. */
const isClutter = ({ path }: PickedFile): boolean => /(?:^|\/)(?:\.[^/]*|Thumbs\.db|desktop\.ini)$|(?:^|\/)__MACOSX\//i.test(path);

/** Replaces the table with these files, and marks them. */
export async function markFiles(picked: readonly PickedFile[]): Promise<void> {
  openLessonMenu('homework');
  const files = picked.filter((file) => !isClutter(file));
  const problem = files.length > MAX_FILES ? 'tooMany' : files.length === 0 ? 'noFiles' : undefined;
  useMarking.setState({ problem });
  if (problem) return;
  stopMarking();
  const mine = turn;
  const rows: Row[] = [];
  for (const file of files) {
    const attempt = await readAttempt(file.blob);
    const name = file.path.slice(file.path.lastIndexOf('/') + 1);
    rows.push(
      typeof attempt === 'string'
        ? { file, name, lessonId: undefined, result: attempt }
        : { file, name: attempt.student || name, lessonId: attempt.progress.id, result: undefined },
    );
  }
  if (mine !== turn) return;
  const { lesson, isChosen } = useMarking.getState();
  const byName = new Intl.Collator(i18next.language, { numeric: true });
  await markRows(
    isChosen ? lesson : likelyLesson(rows),
    rows.toSorted((a, b) => byName.compare(a.name, b.name)),
  );
}

/** Maps each attempt to the id of the cluster that it was last opened in. */
const copies = new WeakMap<Blob, string>();

/** Opens an attempt as a separate cluster outside the lesson, so that the teacher's progress and files are unaffected. */
async function openCopy({ file, name }: Row, { session }: Attempt): Promise<boolean> {
  const earlier = (await library.list()).find(({ id, changeOrder }) => id === copies.get(file.blob) && changeOrder === 0);
  const outcome = await (earlier ? openSavedCluster(earlier.id) : importCluster(session, { origin: 'file', name }));
  const id = useCluster.getState().info?.id;
  if (outcome === 'opened' && id !== undefined) copies.set(file.blob, id);
  return outcome === 'opened';
}

/** Opens a student's cluster at the time of submission, or at the time when they finished `task`. */
export async function openRow(row: Row, task?: number): Promise<void> {
  const t = i18next.getFixedT(null, 'homework');
  const attempt = await readAttempt(row.file.blob);
  closeLessonMenu();
  if (typeof attempt === 'string') return notify(t('problems.unreadable'), { kind: 'problem' });
  if (!(await openCopy(row, attempt))) return;
  const solvedAt = task === undefined ? undefined : attempt.progress.records?.[task]?.solvedAt;
  const { inputs, position, nowUs } = attempt.session;
  const moment = locate(anchor(solvedAt ?? { position, atUs: nowUs }, inputs), useWorld.getState().model.inputs);
  if (moment.position !== useWorld.getState().model.position) await world.seek({ position: moment.position });
  if (moment.atUs !== useWorld.getState().model.nowUs) await world.seek({ timeUs: moment.atUs });
  notify(t('opened', { name: row.name }), { action: { label: t('backToMarks'), run: () => openLessonMenu('homework') } });
}
