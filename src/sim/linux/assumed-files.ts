// Supplies the files that a process needs, and that something which is not simulated may have made.
//
// Example: a sidecar runs `tail -f /logs/app.log`, and fails because the stand-in beside it has written no log. The volume is marked for an
// unknown writer, so the sidecar is tried again with that file. It now keeps running, and the file is stored with its assumption. A file
// that makes no difference is never assumed, so `test ! -f /logs/stop` holds as before.
import type { Assumption } from '#lib/kubernetes/assumptions.ts';
import { type FileEvent, NO_FILES } from '../wire/files.ts';
import { type FileView, type Files, type Lookups, absolute } from './files.ts';

type Volumes = FileView['volumes'];

export interface MissingFile {
  /** The events of which one would supply it: as a file, or as a directory that may hold anything. */
  readonly forms: readonly FileEvent[];
  /** The process has looked for it again and again. */
  readonly isAwaited: boolean;
}

export const NO_MISSING_FILES: readonly MissingFile[] = [];

/** The writer of every assumed file. */
export const ASSUMED_BY = 'assumed';

const AWAITED_LOOKUPS = 3;
const PROGRAM_PATH = /\/s?bin\/[^/]+$/;
/** `any file` is the name with which other code asks whether a directory has unknown entries. */
const NO_FILE_NAME = /\/(?:any file)?$/;

/** Returns why a path may exist although nothing that is simulated has made it, and from when. */
function originOf(files: Files, path: string, lookups: Lookups, ownProgram: string | undefined): readonly [Assumption, number] | undefined {
  const { firstUs, lastUs } = lookups;
  const writer = files.unknownWriterOf(path, lastUs);
  if (writer) return [{ kind: 'writesFile', program: writer.program, path }, Math.max(firstUs, writer.sinceUs)];
  if (files.isMounted(path)) return undefined;

  const mayBeOwn = ownProgram !== undefined && !files.isReadOnly(path) && !PROGRAM_PATH.test(path);
  if (files.layout?.mayHaveUnlisted(path.slice(1))) return [{ kind: 'imageHasFile', path }, firstUs];
  return mayBeOwn ? [{ kind: 'writesFile', program: ownProgram, path }, firstUs] : undefined;
}

function formsOf(files: Files, path: string, assumption: Assumption, atUs: number): readonly FileEvent[] {
  const event = (place: string, is: 'file' | 'folder', mode: number): FileEvent => ({
    ...files.stamp(place, atUs),
    is,
    content: undefined,
    adds: false,
    by: ASSUMED_BY,
    access: { uid: 0, gid: 0, mode },
    assumption,
  });
  if (path.includes('*')) return [event(absolute('..', path), 'folder', 0o777)];

  // A missing program is a mistake, unless it comes from the image or from another container.
  const mayBeProgram = assumption.kind === 'imageHasFile' || files.isMounted(path);
  return [event(path, 'file', mayBeProgram ? 0o777 : 0o666), event(path, 'folder', 0o777)];
}

function isMissing(files: Files, path: string, atUs: number): boolean {
  if (NO_FILE_NAME.test(path) || files.hasHistory(path)) return false;
  // The kubelet makes an empty directory for a subPath that its volume lacks.
  const isSubPath = files.isTop(path) && files.stamp(path, atUs).path !== '';
  return isSubPath ? files.below(path, atUs).length === 0 : !files.exists(path, atUs);
}

/**
 * Lists the files that a process has missed and that may exist on a real cluster, the latest first. `ownProgram` is a program in the same
 * container that is not simulated.
 */
export function missingFiles(files: Files, ownProgram: string | undefined): readonly MissingFile[] {
  if (files.lookups.size === 0) return NO_MISSING_FILES;

  const latestFirst = [...files.lookups].sort(([, a], [, b]) => b.lastUs - a.lastUs);
  return latestFirst.flatMap(([path, lookups]) => {
    const origin = originOf(files, path, lookups, ownProgram);
    if (!origin || !isMissing(files, path, lookups.lastUs)) return [];
    return { forms: formsOf(files, path, ...origin), isAwaited: lookups.count >= AWAITED_LOOKUPS };
  });
}

export function withFiles(volumes: Volumes | undefined, files: readonly FileEvent[]): Volumes {
  return { get: (volume) => [...(volumes?.get(volume) ?? NO_FILES), ...files.filter((file) => file.volume === volume)] };
}

/** One evaluation of a process or a request. */
export interface Attempt<Result> {
  readonly result: Result;
  /** When it does what a working application would not do. Undefined if it never does. */
  readonly failsAtUs: number | undefined;
  /** It has used something whose content is not known, so its failure proves nothing. */
  readonly isUncertain?: boolean;
  readonly missing: readonly MissingFile[];
}

/** These two bound the number of evaluations. */
const FILES_MAX = 8;
const CANDIDATES_MAX = 4;

/** Whether an attempt with one more file has got further than the one before. */
function isBetter({ failsAtUs, isUncertain = false }: Attempt<unknown>, before: Attempt<unknown>): boolean {
  if (failsAtUs === undefined) return true;
  if (before.failsAtUs === undefined) return false;
  return failsAtUs > before.failsAtUs || (isUncertain && !before.isUncertain);
}

/** Evaluates something, and adds missing files for as long as each ends a wait or postpones a failure. */
export function attemptWithAssumedFiles<Result>(
  volumes: Volumes | undefined,
  attempt: (volumes: Volumes | undefined) => Attempt<Result>,
): { readonly result: Result; readonly assumedFiles: readonly FileEvent[] } {
  let best = attempt(volumes);
  let assumedFiles = NO_FILES;

  while (assumedFiles.length < FILES_MAX) {
    const before = best;
    const needed = before.missing.filter(({ isAwaited }) => isAwaited || before.failsAtUs !== undefined);
    const earlierFiles = assumedFiles;

    for (const form of needed.slice(0, CANDIDATES_MAX).flatMap(({ forms }) => forms)) {
      const files = [...earlierFiles, form];
      const next = attempt(withFiles(volumes, files));
      if (isBetter(next, best)) [best, assumedFiles] = [next, files];
      if (next.failsAtUs === undefined) break;
    }
    if (best === before) break;
  }
  return { result: best.result, assumedFiles };
}
