// A session file: clusters with their history, and the editor's files. docs/formats.md lists its versions.
import { isObject } from '#lib/base/is-object.ts';
import type { LessonProgress } from '../clusters/cluster.ts';
import { checkProgress } from '../clusters/progress.ts';
import { checkSession } from '../saved-session.ts';
import type { SavedSession } from '#protocol/index.ts';
import { type SavedFile, checkFiles, savedFileOf } from './saved-files.ts';

const FORMAT = 'wheelhouse-session';
const VERSION = 1;
export const SESSION_FILE_EXTENSION = '.wheelhouse.json';

export interface ExportedCluster {
  readonly name?: string;
  readonly lesson?: LessonProgress;
  readonly session: SavedSession;
}

export interface SessionFile {
  readonly clusters: readonly ExportedCluster[];
  readonly files: readonly SavedFile[];
}

export function formatSessionFile({ clusters, files }: SessionFile): string {
  return `${JSON.stringify({ format: FORMAT, version: VERSION, clusters, files: files.map(savedFileOf) })}\n`;
}

/** Recognises a session file, even if it was renamed or truncated. */
export function isSessionFile(name: string, text: string): boolean {
  return name.endsWith(SESSION_FILE_EXTENSION) || (/^\s*\{/.test(text) && new RegExp(String.raw`"format"\s*:\s*"${FORMAT}"`).test(text));
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Returns the contents, or why they cannot be read: the file is damaged, or it comes from a newer release. */
export function parseSessionFile(text: string): SessionFile | 'damaged' | 'newer' {
  const value = parseJson(text);
  if (!isObject(value) || value['format'] !== FORMAT) return 'damaged';
  const { version, clusters: listed } = value;
  const files = checkFiles(value['files']);
  if (typeof version === 'number' && version > VERSION) return 'newer';
  if (version !== VERSION || !Array.isArray(listed) || !files) return 'damaged';
  const clusters = checkClusters(listed);
  return typeof clusters === 'string' ? clusters : { clusters, files };
}

export function checkClusters(listed: readonly unknown[]): readonly ExportedCluster[] | 'damaged' | 'newer' {
  const clusters: ExportedCluster[] = [];
  for (const entry of listed) {
    if (!isObject(entry)) return 'damaged';
    const [session, lesson, name] = [checkSession(entry['session']), checkProgress(entry['lesson']), entry['name']];
    if (typeof session === 'string') return session === 'version' ? 'newer' : 'damaged';
    clusters.push({ session, ...(lesson && { lesson }), ...(typeof name === 'string' && name !== '' && { name }) });
  }
  return clusters;
}
