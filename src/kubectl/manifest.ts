import { LineCounter, isMap, isScalar, isSeq, parseAllDocuments, visit } from 'yaml';
import type { Document, Tags } from 'yaml';
import type { JsonObject } from '../sim/api/generated/types.ts';
import { parseGoJson } from '../go/json.ts';
import { withQuotesIndented, yamlProblem } from '../sim/api/yaml-problem.ts';
import { invalidKey, jsonTags } from '../sim/api/yaml.ts';
import type { FileText } from './messages.ts';
import type { FieldProblem } from './errors.ts';

/** One YAML document (or JSON object) of a file. */
export interface ManifestDocument extends Pick<FieldProblem, 'file' | 'document' | 'item'> {
  readonly object: JsonObject;
}
export interface Manifest {
  readonly documents: readonly ManifestDocument[];
  readonly problems: readonly FieldProblem[];
}

/** Far above any real manifest; the API server itself refuses objects over 3 MiB. */
const MAX_TEXT_BYTES = 8 * 1024 * 1024;
const MAX_DOCUMENTS = 20_000;
const MAX_ALIASES = 100;
const MAX_NESTING = 200;

/**
 * Parses a file as kubectl does. With `validates`, kinds are checked before decoding. Documents before the first broken one are kept, since
 * kubectl applies them, and the broken one becomes a problem with a line and column. Follows YAML 1.1 as in sigs.k8s.io/yaml, where `y`,
 * `on` and `0777` are not strings. kustomize passes `words`, which keeps the first two as strings.
 */
export function parseManifest(file: FileText, validates = true, answers: 'booleans' | 'words' = 'booleans'): Manifest {
  const refuse = (message: string, line = 0, column = 0, document = 0): Manifest => ({
    documents: [],
    problems: [{ file: file.name, document, object: '', field: '', message, line, column }],
  });
  if (file.text.length > MAX_TEXT_BYTES) return refuse(`error: ${file.name} is larger than 8 MiB: split it into smaller files`);
  const control = controlCharacter(file.text);
  if (control) return refuse(`error: error parsing ${file.name}: yaml: control characters are not allowed`, control.line, control.column);
  if ((file.text.match(/^---/gm)?.length ?? 0) > MAX_DOCUMENTS)
    return refuse(`error: ${file.name} has more than ${MAX_DOCUMENTS} documents: split it into smaller files`);
  if (tooDeep(file.text)) return refuse(`error: error parsing ${file.name}: yaml: exceeded max depth of ${MAX_NESTING}`);
  const customTags = answers === 'words' ? (tags: Tags): Tags => jsonTags(tags).map(withoutAnswers) : jsonTags;
  const first = parsed(file.text, customTags);
  const mended = first.documents.some(({ errors }) => errors.length > 0) ? withQuotesIndented(file.text) : undefined;
  const { documents, lines } = mended === undefined ? first : parsed(mended, customTags);
  return collect(file, documents, lines, validates);
}

interface Parsed {
  readonly documents: readonly Document.Parsed[];
  readonly lines: LineCounter;
}

function parsed(text: string, customTags: (tags: Tags) => Tags): Parsed {
  const lines = new LineCounter();
  const documents = parseAllDocuments(text, {
    version: '1.1',
    customTags,
    lineCounter: lines,
    prettyErrors: false,
    uniqueKeys: false,
    logLevel: 'silent',
  });
  return { documents: 'empty' in documents ? [] : documents, lines };
}

function collect(file: FileText, parsed: readonly Document.Parsed[], lines: LineCounter, validates: boolean): Manifest {
  const documents: ManifestDocument[] = [];
  for (const [index, doc] of parsed.entries()) {
    const problem = problemOf(file, index, doc, lines, validates);
    if (problem) return { documents, problems: [problem] };
    if (doc.contents === null || (isScalar(doc.contents) && doc.contents.value === null)) continue;
    documents.push(...itemsOf(file.name, index, doc.toJS({ maxAliasCount: MAX_ALIASES }) as JsonObject));
  }
  return { documents, problems: [] };
}

/** Expands a list into its items. Items of a typed list such as `ConfigMapList` may omit their kind. */
function itemsOf(file: string, document: number, object: JsonObject): readonly ManifestDocument[] {
  const { kind, apiVersion, items } = object;
  if (typeof kind !== 'string' || !kind.endsWith('List') || !Array.isArray(items)) return [{ file, document, object }];
  const inferred = kind === 'List' ? {} : { apiVersion: apiVersion ?? '', kind: kind.slice(0, -'List'.length) };
  return (items as readonly JsonObject[]).map((each, item) => ({ file, document, item, object: { ...inferred, ...each } }));
}

function problemOf(
  file: FileText,
  document: number,
  doc: Document.Parsed,
  lines: LineCounter,
  validates: boolean,
): FieldProblem | undefined {
  const at = (offset: number, text: string): FieldProblem => {
    const { line, col } = lines.linePos(offset);
    return { file: file.name, document, object: '', field: '', line, column: col, message: `error: error parsing ${file.name}: ${text}` };
  };
  const error = doc.errors[0];
  if (error) return at(error.pos[0], syntaxProblem(file.text) ?? `${IN_YAML}${error.message.toLowerCase().replace(/\.$/, '')}`);
  if (doc.contents && !isMap(doc.contents) && !(isScalar(doc.contents) && doc.contents.value === null)) {
    const type = isSeq(doc.contents)
      ? 'array'
      : typeof (doc.contents as { readonly value?: unknown }).value === 'boolean'
        ? 'bool'
        : typeof (doc.contents as { readonly value?: unknown }).value;
    const message = validates
      ? `error: error validating "${file.name}": error validating data: invalid object to validate; if you choose to ignore these errors, turn validation off with --validate=false`
      : `error: unable to decode "${file.name}": json: cannot unmarshal ${type} into Go value of type unstructured.detector`;
    return { ...at(doc.contents.range[0], ''), message };
  }
  const key = invalidKey(doc);
  if (key) return at(key.offset, `${IN_YAML}${key.message}`);
  const bomb = aliasBomb(doc);
  return bomb === undefined ? undefined : at(bomb, `${IN_YAML}document contains excessive aliasing`);
}

const IN_YAML = 'error converting YAML to JSON: yaml: ';

/** kubectl's syntax error for a text, if any. Text that starts like JSON is parsed as JSON first, and each document separately. */
function syntaxProblem(text: string): string | undefined {
  const json = /^\s*\{/.test(text) ? parseGoJson(text) : undefined;
  if (json?.ok === false)
    return json.offset === undefined
      ? json.message.replace('unexpected end of JSON input', 'unexpected EOF')
      : `json: offset ${json.offset}: ${json.message}`;
  // The odd-numbered parts are the rest of a `---` separator line.
  for (const [i, part] of text.split(/(?<=\n)---([^\n]*\n?)/).entries()) {
    const isSeparator = i % 2 === 1;
    if (isSeparator && /^\s*[^\s#]/.test(part)) return `invalid Yaml document separator: ${part.trim()}`;
    const problem = isSeparator ? undefined : yamlProblem(part);
    if (problem !== undefined) return `${IN_YAML}${problem}`;
  }
  return undefined;
}

/** The offset of an alias if expanding the aliases would exceed the limit. toJS would otherwise throw without a position. */
function aliasBomb(doc: Document.Parsed): number | undefined {
  let first: number | undefined;
  let aliases = 0;
  visit(doc, {
    Alias: (_key, node) => {
      aliases++;
      first ??= node.range?.[0] ?? 0;
    },
  });
  if (aliases === 0) return undefined;
  try {
    doc.toJS({ maxAliasCount: MAX_ALIASES });
    return undefined;
  } catch {
    return first;
  }
}

function controlCharacter(text: string): { readonly line: number; readonly column: number } | undefined {
  // Finds control characters other than tab, line feed and carriage return, and U+FFFD from undecodable bytes.
  for (let i = 0, line = 1, start = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    if (code === 10) {
      line++;
      start = i + 1;
      continue;
    }
    if ((code < 32 && code !== 9 && code !== 13) || code === 127 || code === 0xfffd) return { line, column: i - start + 1 };
  }
  return undefined;
}

/** Flow collections or indentation nested so deeply that a recursive parser would run out of stack. */
function tooDeep(text: string): boolean {
  let depth = 0;
  for (let i = 0; i < text.length; i++) {
    const c = text.charCodeAt(i);
    if (c === 91 || c === 123) {
      if (++depth > MAX_NESTING) return true;
    } else if (c === 93 || c === 125) depth = Math.max(0, depth - 1);
    else if (c === 10) {
      if (text.charCodeAt(i + 1) > 32) depth = 0;
    }
  }
  return /^(?: |- ){400,}/m.test(text);
}

/** Only `true` and `false` are booleans. */
const withoutAnswers = (tag: Tags[number]): Tags[number] =>
  typeof tag === 'object' && tag.tag.endsWith(':bool') && 'test' in tag && tag.test
    ? { ...tag, test: tag.test.test('true') ? /^(?:true|True|TRUE)$/ : /^(?:false|False|FALSE)$/ }
    : tag;
