// Parses a lesson from YAML. The text is untrusted, so its size, depth and patterns are limited.
import { type Document, LineCounter, isMap, isNode, isScalar, isSeq, parseDocument, visit } from 'yaml';
import { isObject } from '#lib/base/is-object.ts';
import { sha256Hex } from '#lib/base/sha256.ts';
import { re2 } from '#lib/go/lazy-modules.ts';
import type { Lesson } from '../lesson.ts';
import { variantId } from '../variant.ts';
import { lessonOf } from './convert.ts';
import { fieldIssuesOf } from './issues.ts';
import { manifestEdits } from './lazy-edits.ts';
import { includes, siteLessons } from './lazy-modules.ts';
import { type FieldIssue, LessonError, type LessonProblem } from './problems.ts';
import { referenceIssues } from './references.ts';
import { type ValidDocument, lessonSchema } from './schema.ts';
import { isColonError, withUnquotedTexts } from './unquoted.ts';
import { withVariables } from './variables.ts';
import { sortedJson } from '#lib/base/sorted-json.ts';
import { readText } from '#app/state/read-text.ts';

export const SOURCE_MAX = 256 * 1024;
/** A character takes up to four bytes, and so does a byte-order mark. */
export const SOURCE_MAX_BYTES = 4 * SOURCE_MAX + 4;
const DEPTH_MAX = 24;
const VALUES_MAX = 5_000;
const PROBLEMS_MAX = 20;
const HASH_LENGTH = 10;

const failure = (code: LessonProblem['code'], line = 1, params: LessonProblem['params'] = {}): LessonError =>
  new LessonError([{ line, field: '', code, params }]);

const tooLarge = (): LessonError => failure('tooLarge', 1, { max: SOURCE_MAX / 1024 });

/** Whether a value is within the limits once its aliases are expanded. Circular values are not. */
export function isWithinLimits(root: unknown): boolean {
  let [values, characters] = [0, 0];
  const fits = (value: unknown, depth: number): boolean => {
    if (typeof value === 'string') characters += value.length;
    if (++values > VALUES_MAX || depth > DEPTH_MAX || characters > 2 * SOURCE_MAX) return false;
    return typeof value !== 'object' || value === null || Object.values(value).every((child) => fits(child, depth + 1));
  };
  return fits(root, 0);
}

/** Rejects duplicate keys. The parser's own check takes quadratic time. */
function refuseDuplicateKeys(document: Document, lines: LineCounter): void {
  visit(document, {
    Map(_key, { items }) {
      const seen = new Set<unknown>();
      for (const { key } of items) {
        if (!isScalar(key)) continue;
        if (seen.has(key.value)) throw failure('duplicate', lines.linePos(key.range?.[0] ?? 0).line, { name: String(key.value) });
        seen.add(key.value);
      }
    },
  });
}

function readYaml(source: string, lines: LineCounter): { readonly document: Document; readonly value: unknown } {
  try {
    const document = parseDocument(source, { lineCounter: lines, prettyErrors: false, uniqueKeys: false, logLevel: 'error' });
    const [error] = document.errors;
    if (error?.code === 'MULTIPLE_DOCS') throw failure('notALesson', lines.linePos(error.pos[0]).line);
    if (error) {
      const { line } = lines.linePos(error.pos[0]);
      if (isColonError(error.code, source.split('\n')[line - 1] ?? '')) throw failure('colonInValue', line);
      throw failure('syntax', line, { reason: error.message });
    }
    refuseDuplicateKeys(document, lines);
    return { document, value: document.toJS() };
  } catch (error) {
    // The parser throws on unknown or excessive aliases, and runs out of stack on deep nesting.
    throw error instanceof LessonError ? error : failure('syntax', 1, { reason: error instanceof Error ? error.message : '' });
  }
}

/** Returns the offset of a field or, if it is missing, of its nearest ancestor. */
function offsetOf(document: Document, path: FieldIssue['path']): number {
  let node: unknown = document.contents;
  let offset = document.contents?.range?.[0] ?? 0;
  for (const step of path) {
    const pair = isMap(node) ? node.items.find(({ key }) => isScalar(key) && String(key.value) === String(step)) : undefined;
    node = pair ? pair.value : isSeq(node) ? node.items[Number(step)] : undefined;
    const start = pair ? pair.key : node;
    if (isNode(start)) offset = start.range?.[0] ?? offset;
  }
  return offset;
}

const valueAt = (root: unknown, path: FieldIssue['path']): unknown =>
  path.reduce((value, step): unknown => (typeof value === 'object' && value !== null ? Reflect.get(value, step) : undefined), root);

const fieldOf = (path: FieldIssue['path']): string =>
  path.map((step, index) => (typeof step === 'number' ? `[${step}]` : `${index > 0 ? '.' : ''}${String(step)}`)).join('');

/**
 * Returns the hash of a lesson's parsed content, followed by the hashes of its text, by which earlier releases named it. An editor may since
 * have added or removed final newlines.
 */
function hashesOf(content: unknown, source: string): readonly string[] {
  const trimmed = source.trimEnd();
  const texts = new Set([sortedJson(content), source, trimmed, `${trimmed}\n`, `${trimmed}\n\n`, `${source}\n`, source.replace(/\n$/, '')]);
  return [...texts].map((text) => sha256Hex(text).slice(0, HASH_LENGTH));
}

interface ParseOptions {
  readonly builtIn?: boolean;
  /** Chooses a variant. 0 is the lesson itself. */
  readonly seed?: number;
}

interface Parsed {
  readonly lesson: Lesson;
  readonly document: ValidDocument;
}

/** Like `parseLesson`, but also returns the document from which `lessonOf` has made the lesson. */
export function parseWithDocument(written: string, { builtIn = false, seed = 0 }: ParseOptions = {}): Parsed {
  if (written.length > SOURCE_MAX) throw tooLarge();
  const source = written.replace(/^\uFEFF/, '').replaceAll('\r\n', '\n');
  const lines = new LineCounter();
  const { document, value } = readYaml(source, lines);
  if (!isObject(value) || 'apiVersion' in value) throw failure('notALesson');
  const filled = isWithinLimits(value) ? withVariables(value, seed) : undefined;
  if (!filled || !isWithinLimits(filled)) throw failure('tooComplex');
  const errorOf = (issues: readonly FieldIssue[]): LessonError =>
    new LessonError(
      issues
        .slice(0, PROBLEMS_MAX)
        .map(({ path, code, params = {} }) => ({ line: lines.linePos(offsetOf(document, path)).line, field: fieldOf(path), code, params }))
        .toSorted((a, b) => a.line - b.line),
    );
  const result = lessonSchema.safeParse(filled, { reportInput: true });
  if (!result.success) throw errorOf(withUnquotedTexts(fieldIssuesOf(result.error.issues), document));
  const { data } = result;
  const ids = builtIn ? [data.id] : hashesOf(value, source).map((hash) => `${data.id}.${hash}`);
  const [id = '', ...aliases] = ids.map((each) => variantId(each, data.variables ? seed : 0));
  const lesson = lessonOf(data, { id, aliases, source, builtIn });
  const issues = referenceIssues(lesson, data.setup?.length ?? 0, (path) => Array.isArray(valueAt(data, path)));
  if (issues.length > 0) throw errorOf(issues);
  return { lesson, document: data };
}

/** Parses and validates a lesson. Throws LessonError. */
export const parseLesson = (written: string, options?: ParseOptions): Lesson => parseWithDocument(written, options).lesson;

/** Downloads what `parseLesson` may need for a lesson that is not built in: RE2 to check its patterns, the files that it can include, and the site. */
export async function loadParserParts(): Promise<void> {
  await Promise.all([re2.load(), includes.load(), manifestEdits.load(), siteLessons.load()]);
}

/** Reads a lesson's file, in the page and in `wheelhouse check`. Returns undefined if it is not text, and throws like `parseLesson`. */
export async function readLesson(file: Blob): Promise<Lesson | undefined> {
  const [decoded] = await Promise.all([readText(file, SOURCE_MAX_BYTES), loadParserParts()]);
  if (decoded === 'tooLarge') throw tooLarge();
  return typeof decoded === 'string' ? undefined : parseLesson(decoded.text);
}
