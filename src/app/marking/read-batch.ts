// Reads the lessons' hand-ins and attempts in an export.
//
// The student is taken from each hand-in and not from the file's owner, because one file, such as a chat log, may hold the work of several
// students. All archives are opened at once, so that the limits are checked before a table changes.
import { sha256Hex } from '#lib/base/sha256.ts';
import { sortedJson } from '#lib/base/sorted-json.ts';
import { readText } from '#app/state/read-text.ts';
import { splitVariantId } from '#app/lessons/variant.ts';
import { type Assignment, parseAssignment } from '#app/lessons/homework/assignment.ts';
import { ASSIGNMENT_FORMAT, ATTEMPT_MAX_MB } from '#app/lessons/homework/attempt.ts';
import type { AttemptStore, Entry, Work } from './book.ts';
import { type HandIn, filesInText, parseHandIn } from './hand-in.ts';
import { MB, RefusedError, Usage } from './limits.ts';
import type { MarkProblem } from './marker.ts';
import { readProjectHandIn } from './projects/hand-in.ts';
import { type ProjectAssignment, parseProjectAssignment } from './projects/rubric.ts';
import { formatOf } from '#app/lessons/homework/text.ts';
import type { PackedFile } from '#app/state/zip.ts';
import { baseName } from '#lib/shell/paths.ts';
import { readExportFiles } from './exports/read-export.ts';

export interface Batch {
  readonly entries: readonly Entry[];
  /** Those that the hand-ins name, or whose own file was among them. */
  readonly assignments: readonly Assignment[];
  /** The first assignment of students' own projects that a file belongs to. */
  readonly projectAssignment?: ProjectAssignment;
}

class BatchReader {
  readonly entries: Entry[] = [];
  readonly assignments = new Map<string, Assignment>();
  readonly usage = new Usage();
  projectAssignment: ProjectAssignment | undefined;
  private readonly store: AttemptStore;

  constructor(store: AttemptStore) {
    this.store = store;
  }

  async read(file: PackedFile): Promise<void> {
    if (/\.(?:zip|rar|7z|t?gz|tar)$/i.test(file.path)) return this.reject(file.path, 'notUnpacked');
    if (file.size > ATTEMPT_MAX_MB * MB) return this.reject(file.path, 'tooLarge');
    const blob = await file.read().catch(() => undefined);
    const decoded = blob ? await readText(blob, ATTEMPT_MAX_MB * MB) : 'notUnpacked';
    if (decoded === 'binary' || decoded === 'richText') return this.reject(file.path, 'notAnAttempt');
    if (typeof decoded === 'string') return this.reject(file.path, decoded);
    let index = 0;
    for (const text of filesInText(decoded.text)) {
      const path = ++index === 1 ? file.path : `${file.path} (${index})`;
      if (text !== decoded.text) this.usage.count({ files: Number(index > 1), bytes: text?.length ?? MB });
      if (text === undefined) this.reject(path, 'cutText');
      else await this.parse(text, path).catch((error: unknown) => this.rejectUnlessRefused(error, path, 'damaged'));
    }
  }

  private async parse(text: string, path: string): Promise<void> {
    const project = parseProjectAssignment(text) ?? readProjectHandIn(text);
    if (typeof project === 'object') {
      this.projectAssignment ??= 'rubric' in project ? project : project.assignment;
      return this.reject(path, 'isProject');
    }

    const parsed = formatOf(text) === ASSIGNMENT_FORMAT ? parseAssignment(text) : parseHandIn(text);
    if (typeof parsed === 'string') return this.reject(path, parsed);
    if ('attempts' in parsed) return this.add(parsed, path);
    this.assignments.set(parsed.id, parsed);
    // A student may have sent it by mistake.
    this.reject(path, 'isAssignment');
  }

  private async add(handIn: HandIn, path: string): Promise<void> {
    const { name, number, handedInAt, assignment, attempts } = handIn;
    const key = sha256Hex(sortedJson(handIn) + (name === '' ? path : '')).slice(0, 24);
    const works: Work[] = [];
    for (const [index, attempt] of attempts.entries()) {
      if (!attempt) continue;
      this.usage.count({ attempts: 1 });
      const { id, revision = 1 } = attempt.progress;
      const lessonId = id.slice(0, 120);
      const work = { key: `${key}/${index}`, lessonId, revision, column: assignment?.items[index]?.id ?? splitVariantId(lessonId).baseId };
      await this.store.put(work.key, attempt);
      works.push(work);
    }
    if (assignment && !this.assignments.has(assignment.id)) this.assignments.set(assignment.id, assignment);
    this.entries.push({ key, path, name: name || baseName(path), number, handedInAt, assignmentId: assignment?.id, works });
  }

  private reject(path: string, problem: MarkProblem): void {
    this.entries.push({ key: path, path, name: baseName(path), number: '', problem, works: [] });
  }

  private rejectUnlessRefused(error: unknown, path: string, problem: MarkProblem): void {
    if (error instanceof RefusedError) throw error;
    this.reject(path, problem);
  }
}

/** Reads the files and stores their attempts. A bad file becomes an entry with a problem. Throws RefusedError above the limits. */
export async function readBatch(
  given: Iterable<PackedFile>,
  store: AttemptStore,
  onProgress?: (done: number, total: number) => void,
): Promise<Batch> {
  const reader = new BatchReader(store);
  const files = await readExportFiles(given, reader.usage);
  for (const [index, file] of files.entries()) {
    onProgress?.(index, files.length);
    await reader.read(file);
  }
  if (reader.entries.length === 0) throw new RefusedError('noFiles');
  return { entries: reader.entries, assignments: [...reader.assignments.values()], projectAssignment: reader.projectAssignment };
}
