import { LineCounter, isCollection, isMap, isScalar, isSeq, parseDocument, visit } from 'yaml';
import type { Document, Tags } from 'yaml';
import type { Json } from './generated/types.ts';
import { goSyntax } from '../../go/format.ts';
import { documentOf } from '../../go/json.ts';
import type { ParsedDocument } from '../../go/json.ts';
import { withQuotesIndented, yamlProblem } from './yaml-problem.ts';

const MAX_ALIASES = 100;
/** Real objects are about a dozen levels deep. Go's limit is 10,000, but a recursive parser would overflow the stack first. */
const MAX_DEPTH = 1_000;
const TOO_DEEP = 'yaml: exceeded max depth of 10000';
const CONTROL = /(?![\t\n\r\x85])\p{Cc}|[\ufffe\uffff]/u;

/** Reads YAML as sigs.k8s.io/yaml does: YAML 1.1, first document only, and duplicate keys are reported but not rejected. */
export const readYaml: YamlReader = (text) => readOnce(text, true);

function readOnce(text: string, canMend: boolean): ReturnType<YamlReader> {
  if (CONTROL.test(text)) return { ok: false, message: 'yaml: control characters are not allowed' };
  if (isDeep(text)) return { ok: false, message: TOO_DEEP };
  const lines = new LineCounter();
  const parsed = parseDocument(text, {
    version: '1.1',
    customTags: jsonTags,
    lineCounter: lines,
    prettyErrors: false,
    uniqueKeys: false,
    logLevel: 'silent',
  });
  const error = parsed.errors.find(({ code }) => code !== 'MULTIPLE_DOCS');
  const mended = error && canMend ? withQuotesIndented(text) : undefined;
  if (mended !== undefined) return readOnce(mended, false);
  if (error) return { ok: false, message: `yaml: ${yamlProblem(text) ?? error.message}` };
  const cyclic = cyclicAnchor(parsed);
  if (cyclic !== undefined) return { ok: false, message: `yaml: anchor '${cyclic}' value contains itself` };
  const wrongKey = invalidKey(parsed);
  if (wrongKey) return { ok: false, message: `yaml: ${wrongKey.message}` };
  const errors = repeatedKeys(parsed, lines);
  try {
    return { ok: true, document: documentOf((parsed.toJS({ maxAliasCount: MAX_ALIASES }) ?? null) as Json), errors };
  } catch (thrown) {
    const anchor = /^Unresolved alias .*: (.*)$/.exec(thrown instanceof Error ? thrown.message : '')?.[1];
    return {
      ok: false,
      message: anchor === undefined ? 'yaml: document contains excessive aliasing' : `yaml: unknown anchor '${anchor}' referenced`,
    };
  }
}

/** Whether brackets or indentation nest deeper than anything reasonable; a cheap bound, not the exact depth. */
function isDeep(text: string): boolean {
  let depth = 0;
  for (let i = 0; i < text.length; i++) {
    const character = text[i];
    if (character === '[' || character === '{') depth++;
    else if (character === ']' || character === '}') depth--;
    if (depth > MAX_DEPTH) return true;
  }
  return /^(?:[-?] ?){500}/m.test(text) || new RegExp(`^ {${MAX_DEPTH * 2}}`, 'm').test(text);
}

/** Finds a map or list used as a key, as in `{{ .Values.name }}`, which JSON cannot represent. `offset` is its position. */
export function invalidKey(parsed: Document.Parsed): { readonly offset: number; readonly message: string } | undefined {
  let found: ReturnType<typeof invalidKey>;
  visit(parsed, {
    Pair: (_key, { key }) => {
      if (!isCollection(key)) return undefined;
      found = { offset: key.range?.[0] ?? 0, message: `invalid map key: ${goNode(key)}` };
      return visit.BREAK;
    },
  });
  return found;
}

/** Formats a node as Go's `%#v` prints it after decoding into interface{}. */
function goNode(node: unknown): string {
  if (isSeq(node)) return `[]interface {}{${node.items.map(goNode).join(', ')}}`;
  if (!isMap(node)) return goSyntax((isScalar(node) ? node.value : null) as Json);
  const members = node.items.map(({ key, value }) => `${goNode(key)}:${goNode(value)}`);
  return `map[interface {}]interface {}{${members.sort().join(', ')}}`;
}

function repeatedKeys(parsed: Document.Parsed, lines: LineCounter): readonly string[] {
  const errors: string[] = [];
  visit(parsed, {
    Map: (_key, map) => {
      if (!isMap(map)) return;
      const seen = new Set<string>();
      for (const { key } of map.items) {
        if (!isScalar(key)) continue;
        const name = String(key.value);
        if (seen.has(name)) errors.push(`line ${lines.linePos(key.range?.[0] ?? 0).line}: key "${name}" already set in map`);
        seen.add(name);
      }
    },
  });
  return errors;
}

/** Returns the name of an anchor whose value refers to itself. */
function cyclicAnchor(parsed: Document.Parsed): string | undefined {
  let found: string | undefined;
  visit(parsed, {
    Alias: (_key, { source }, path) => {
      if (!path.some((node) => isCollection(node) && node.anchor === source)) return undefined;
      found = source;
      return visit.BREAK;
    },
  });
  return found;
}

/** YAML 1.1's dates, base-60 numbers, sets and binaries stay strings, as in Go's JSON conversion. */
export function jsonTags(tags: Tags): Tags {
  const dropped = ['timestamp', 'binary', 'set', 'omap', 'pairs'];
  const kept = tags.filter(
    (tag) =>
      typeof tag !== 'string' && !('format' in tag && tag.format === 'TIME') && !dropped.some((name) => tag.tag.endsWith(`:${name}`)),
  );
  return kept.map((tag) => {
    if (typeof tag !== 'object' || !tag.tag.endsWith(':float') || !('test' in tag) || !tag.test) return tag;
    return tag.test.test('e1') ? { ...tag, test: EXPONENTIAL } : tag.test.test('.') ? { ...tag, test: DECIMAL } : tag;
  });
}

/** Stricter than the library's patterns, which also read the strings `e1` and `.` as numbers. */
const EXPONENTIAL = /^[-+]?(?:\.\d+|\d[\d_]*(?:\.[\d_]*)?)[eE][-+]?\d+$/;
const DECIMAL = /^[-+]?(?:\.\d[\d_]*|\d[\d_]*\.[\d_]*)$/;

/** Reads YAML as Go's reader does: the document as JSON, and the keys that it saw twice; or why it cannot be read. */
export type YamlReader = (
  text: string,
) =>
  | { readonly ok: true; readonly document: ParsedDocument; readonly errors: readonly string[] }
  | { readonly ok: false; readonly message: string };
