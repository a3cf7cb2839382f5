// The file that a student hands in. docs/formats.md lists its versions.
import { isObject } from '#lib/base/is-object.ts';
import type { SavedSession } from '#protocol/index.ts';
import type { LessonProgress } from '#app/state/clusters/cluster.ts';
import { checkProgress } from '#app/state/clusters/progress.ts';
import { checkSession } from '#app/state/saved-session.ts';
import { readText } from '#app/state/read-text.ts';
import { cleanName, formatOf, parseJson } from './text.ts';

export const ASSIGNMENT_FORMAT = 'wheelhouse-assignment';
export const HAND_IN_FORMAT = 'wheelhouse-hand-in';
const FORMAT = 'wheelhouse-attempt';
const VERSION = 2;
export const ATTEMPT_EXTENSION = '.attempt.json';
export const ATTEMPT_MAX_MB = 8;
const MAX_BYTES = ATTEMPT_MAX_MB * 1024 * 1024;

export interface Attempt {
  readonly student: string;
  readonly progress: LessonProgress;
  readonly session: SavedSession;
  /** A random id from the student's browser. Two attempts share it only if one was made from the other. */
  readonly recording?: string;
}

export type FileProblem = 'notAnAttempt' | 'damaged' | 'newer' | 'tooLarge' | 'unreadable';

/** Omits the lesson's source, because grading uses the teacher's copy. */
export function savedPartOf({ progress: { id, revision, task, site, records }, session, recording }: Attempt): Omit<Attempt, 'student'> {
  return { progress: { id, revision, task, ...(site && { site }), records }, session, recording };
}

export function formatAttempt(attempt: Attempt): string {
  // Version 2 adds the revision, so any other attempt stays readable for pages that know only version 1.
  const version = attempt.progress.revision === undefined ? 1 : VERSION;
  return `${JSON.stringify({ format: FORMAT, version, student: attempt.student, ...savedPartOf(attempt) })}\n`;
}

/** Recognises a Wheelhouse file by its content, because course platforms rename uploaded files. */
export async function readFormat(blob: Blob): Promise<string | undefined> {
  const decoded = await readText(blob, MAX_BYTES);
  return typeof decoded === 'object' ? formatOf(decoded.text) : undefined;
}

/** Whether a file is a single attempt, or the hand-in for an assignment. */
export const isAttempt = async (blob: Blob): Promise<boolean> => [FORMAT, HAND_IN_FORMAT].includes((await readFormat(blob)) ?? '');

export function checkAttempt(value: unknown, student: unknown): Attempt | 'damaged' | 'newer' {
  if (!isObject(value)) return 'damaged';
  const session = checkSession(value['session']);
  const progress = checkProgress(value['progress']);
  if (session === 'version') return 'newer';
  if (session === 'broken' || !progress || typeof student !== 'string') return 'damaged';
  const { recording } = value;
  return { student: cleanName(student), progress, session, ...(typeof recording === 'string' && { recording: cleanName(recording) }) };
}

export function parseAttempt(text: string): Attempt | FileProblem {
  const value = parseJson(text);
  if (value === undefined) return text.includes(FORMAT) ? 'damaged' : 'notAnAttempt';
  if (!isObject(value) || value['format'] !== FORMAT) return 'notAnAttempt';
  const { version, student } = value;
  return typeof version === 'number' && version > VERSION ? 'newer' : checkAttempt(value, student);
}

export async function readAttempt(blob: Blob): Promise<Attempt | FileProblem> {
  const decoded = await readText(blob, MAX_BYTES);
  if (decoded === 'binary' || decoded === 'richText') return 'notAnAttempt';
  return typeof decoded === 'string' ? decoded : parseAttempt(decoded.text);
}
