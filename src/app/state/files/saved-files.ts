// The editor's files as links and exported files hold them.
import { isObject } from '#lib/base/is-object.ts';
import type { FileText } from '#protocol/index.ts';

export interface SavedFile extends FileText {
  /** Only a lesson's files keep their id. */
  readonly id?: string;
  /** The id of the lesson that it belongs to. Earlier releases did not record this. */
  readonly lesson?: string;
}

const LESSON_FILE = 'lesson-';

/** A lesson's files have fixed ids, so that it finds them again when it is continued. */
export const lessonFileId = (lessonId: string, name: string): string => `${LESSON_FILE}${lessonId}-${name.replaceAll('/', '-')}`;

export function savedFileOf({ id, name, text, lesson }: FileText & { readonly id?: unknown; readonly lesson?: unknown }): SavedFile {
  const keepsId = typeof id === 'string' && id.startsWith(LESSON_FILE);
  return { ...(keepsId && { id }), name, text, ...(typeof lesson === 'string' && { lesson }) };
}

const isFileText = (value: unknown): value is FileText =>
  isObject(value) && typeof value['name'] === 'string' && typeof value['text'] === 'string';

/** Returns undefined if the list is damaged. */
export function checkFiles(value: unknown): readonly SavedFile[] | undefined {
  return Array.isArray(value) && value.every(isFileText) ? value.map(savedFileOf) : undefined;
}
