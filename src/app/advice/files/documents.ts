// Uses the editor's schema to guess what was meant at a position in a file.
import { isMap, isScalar, type YAMLMap } from 'yaml';
import { offsetsOf, rangeOf, type TextRange } from '#lib/base/text-range.ts';
import { applyEdits } from '#lib/base/text-edits.ts';
import { insert, leadOf, replace, spanOf } from './edits.ts';
import { explainKind } from './kinds.ts';
import { cachedByText, knownKinds, schemaOfKind } from './known-schema.ts';
import { isText, type SchemaError, DocumentChecker } from './schema-errors.ts';
import { nearest } from '#lib/base/spelling.ts';
import { parseObjects, walk } from './field-locations.ts';
import { adviceText } from '../texts.ts';

const IDENTITY = ['apiVersion', 'kind'] as const;

/** Reports a missing or unserved kind, in which case the rest of the object cannot be checked. */
function identityOf(text: string, map: YAMLMap): SchemaError | undefined {
  const within = spanOf(map);
  const [apiVersion, kind] = IDENTITY.map((name) => map.get(name, true));
  const misspelt = (node: unknown, sentence: string, meant: string | undefined): SchemaError => {
    const at = spanOf(node);
    return { at, within, sentence, ...(meant !== undefined && { mend: () => applyEdits(text, [replace(at, meant)]) }) };
  };

  if (isScalar(apiVersion) && isScalar(kind)) {
    const written = { apiVersion: String(apiVersion.value), kind: String(kind.value) };
    const { sentence, meant } = explainKind(written, knownKinds());
    const [node, word] = meant && meant.apiVersion !== written.apiVersion ? [apiVersion, meant.apiVersion] : [kind, meant?.kind];
    return misspelt(node, sentence, word);
  }
  const missing = IDENTITY.filter((name) => !map.has(name));
  for (const { key } of map.items) {
    const meant = isScalar(key) && isText(key.value) ? nearest(key.value, missing) : undefined;
    if (meant !== undefined) return misspelt(key, adviceText('misfit.meant', { found: String(key), meant }), meant);
  }
  const served = knownKinds().filter((each) => each.kind === map.get('kind'));
  const only = served[0]?.apiVersion;
  if (only === undefined || served.length > 1 || map.flow) return undefined;
  const indent = ' '.repeat(leadOf(text, within[0]).length);
  const mend = (): string => applyEdits(text, [insert(within[0], `apiVersion: ${only}\n${indent}`)]);
  return { at: spanOf(kind), within, sentence: adviceText('misfit.version', { found: String(kind), meant: only }), mend };
}

/** Reports a Pod that has the spec of a workload. None of its fields is misspelt, so the kind is at fault. */
function templateInPod(map: YAMLMap): SchemaError | undefined {
  if (map.get('kind') !== 'Pod' || !map.hasIn(['spec', 'template', 'spec'])) return undefined;
  return { at: spanOf(map.get('kind', true)), within: spanOf(map), sentence: adviceText('misfit.podTemplate') };
}

/** Longer documents and files are not written by hand, and parsing them would block the page. */
export const MAX_DOCUMENT_LENGTH = 50_000;
export const MAX_FILE_LENGTH = 100_000;

const schemaErrorsOf = cachedByText((text): readonly SchemaError[] => {
  if (knownKinds().length === 0 || text.length > MAX_DOCUMENT_LENGTH) return [];

  const checker = new DocumentChecker(text);
  const { objects } = parseObjects(text);
  const identities = objects.filter(isMap).flatMap((map) => {
    const schema = schemaOfKind(map.get('apiVersion'), map.get('kind'));
    const wrongKind = schema ? templateInPod(map) : identityOf(text, map);
    if (schema && !wrongKind) walk(map, schema, checker);
    return wrongKind ?? [];
  });
  return [...identities, ...checker.found];
});

/** Nests the dotted keys of every document one at a time, because each may create the parent of the next. */
function nestDottedKeys(text: string): string {
  const documents = text.split(/^(?=---)/m).map((document) => {
    const dotted = schemaErrorsOf(document).find(({ isDotted, mend }) => isDotted && mend);
    return dotted?.mend ? nestDottedKeys(dotted.mend()) : document;
  });
  return documents.join('');
}

/** A suggested fix for an error. */
export interface Advice {
  /** The explanation, in the user's language. */
  readonly sentence: string;
  /** The range of the incorrect text. */
  readonly range: TextRange;
  /** Returns the corrected text. Absent if the fix cannot be inferred, or would not leave the file closer to valid. */
  readonly mended?: (() => string) | undefined;
}

/**
 * Whether a schema error explains why `field` is missing or empty: the field, an ancestor or a descendant was written elsewhere. For some
 * errors only the field's name is known, not its path.
 */
const explainsMissingField = ({ misses }: SchemaError, field: string): boolean =>
  misses !== undefined && (`${field}.`.startsWith(`${misses}.`) || misses.startsWith(`${field}.`) || misses.endsWith(`.${field}`));

/** Suggests a fix for a problem reported at `range`. `field` is the field that it concerns, which may be missing from the text. */
export function suggestionAt(text: string, range: TextRange, field: string): Advice | undefined {
  const [from, to] = offsetsOf(text, range);
  const [start, next] = [text.lastIndexOf('\n---', from) + 1, text.indexOf('\n---', from)];
  const end = next < 0 ? text.length : next + 1;
  const schemaErrors = schemaErrorsOf(text.slice(start, end));
  const schemaError =
    schemaErrors.find(({ within }) => from < start + within[1] && to > start + within[0]) ??
    schemaErrors.find((each) => explainsMissingField(each, field.replaceAll(/\[[^\]]*\]/g, '')));
  if (schemaError === undefined) return undefined;
  const { at, sentence, mend, isDotted } = schemaError;
  return {
    sentence,
    range: rangeOf(text, [start + at[0], start + at[1]]),
    ...(mend && { mended: () => (isDotted ? nestDottedKeys(text) : text.slice(0, start) + mend() + text.slice(end)) }),
  };
}
