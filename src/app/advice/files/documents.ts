// Uses the editor's schema to guess what was meant at a position in a file.
import type { JSONSchema } from 'monaco-yaml';
import { type Document, isMap, isScalar, isSeq, parseDocument, type YAMLMap } from 'yaml';
import { loadSchemas } from './load-schemas.ts';
import { editorSchema, kindsOf } from './schema.ts';
import { offsetsOf, rangeOf, type TextRange } from '#lib/base/text-range.ts';
import { applyEdits } from '#lib/base/text-edits.ts';
import { insert } from './edits.ts';
import { explainKind, type KnownKind } from './kinds.ts';
import { isText, type SchemaError, DocumentChecker, spanOf } from './schema-errors.ts';
import { nearest } from '#lib/base/spelling.ts';
import type { Resolve } from './field-locations.ts';
import { adviceLanguage, adviceText } from '../texts.ts';

const DEFINITIONS = '#/definitions/';

/** The schema used for completion. */
class KnownSchema {
  readonly kinds: readonly KnownKind[];
  private readonly schema: JSONSchema;

  constructor(schema: JSONSchema) {
    this.schema = schema;
    this.kinds = kindsOf(schema);
  }

  contentOf({ apiVersion, kind }: KnownKind): JSONSchema | undefined {
    const branch = this.schema.allOf?.[this.kinds.findIndex((each) => each.apiVersion === apiVersion && each.kind === kind)];
    return typeof branch === 'object' && typeof branch.else === 'object' ? branch.else : undefined;
  }

  readonly resolve: Resolve = (schema) => {
    if (typeof schema !== 'object') return {};
    if (schema.$ref !== undefined) return this.resolve(this.schema.definitions?.[schema.$ref.slice(DEFINITIONS.length)]);
    return schema.properties === undefined && schema.allOf?.length === 1 ? this.resolve(schema.allOf[0]) : schema;
  };
}

let known: KnownSchema | undefined;

/** Sets the schema of the kinds that the cluster serves. Nothing is reported until it is set. */
export function setSchema(schema: JSONSchema): void {
  known = new KnownSchema(schema);
  errorCache.clear();
}

/** Changes whenever the schema is set, so that results which depend on it can be cached. */
export const schemaIdentity = (): object | undefined => known;

/** Loads the schema of the built-in kinds, unless the editor has set one. If the download fails, most mistakes are still found. */
export async function ensureSchema(): Promise<void> {
  const schemas = known ? undefined : await loadSchemas().catch(() => undefined);
  if (schemas && !known) setSchema(editorSchema(schemas, {}));
}

/** `schema` is undefined for a kind that the cluster does not serve. */
export function schemaOfKind(kind: KnownKind): { readonly schema: JSONSchema | undefined; readonly resolve: Resolve } {
  return { schema: known?.contentOf(kind), resolve: known?.resolve ?? (() => ({})) };
}

/** The fields that nearly every custom resource has. */
export function anyObjectSchema(): JSONSchema {
  const metadata = schemaOfKind({ apiVersion: 'v1', kind: 'Pod' }).schema?.properties?.['metadata'] ?? {};
  const properties = { apiVersion: {}, kind: {}, metadata, spec: { type: 'object' }, status: { type: 'object' } };
  return { properties, additionalProperties: false };
}

const IDENTITY = ['apiVersion', 'kind'] as const;

/** Reports a missing or unserved kind, in which case the rest of the object cannot be checked. */
function identityOf(text: string, map: YAMLMap, { kinds }: KnownSchema): SchemaError | undefined {
  const within = spanOf(map);
  const [apiVersion, kind] = IDENTITY.map((name) => map.get(name, true));
  const translate = (key: 'meant' | 'version', found: string, meant: string): string => adviceText(`misfit.${key}`, { found, meant });
  if (isScalar(apiVersion) && isScalar(kind)) {
    const written = { apiVersion: String(apiVersion.value), kind: String(kind.value) };
    const { sentence, meant } = explainKind(written, kinds);
    const [node, word] = meant && meant.apiVersion !== written.apiVersion ? [apiVersion, meant.apiVersion] : [kind, meant?.kind];
    const at = spanOf(node);
    return {
      at,
      within,
      sentence,
      ...(word !== undefined && { mend: () => applyEdits(text, [{ start: at[0], end: at[1], text: word }]) }),
    };
  }
  const missing = IDENTITY.filter((name) => !map.has(name));
  for (const { key } of map.items) {
    const meant = isScalar(key) && isText(key.value) ? nearest(key.value, missing) : undefined;
    const at = spanOf(key);
    if (meant !== undefined)
      return {
        at,
        within,
        sentence: translate('meant', String(key), meant),
        mend: () => applyEdits(text, [{ start: at[0], end: at[1], text: meant }]),
      };
  }
  const served = isScalar(kind) ? kinds.filter((each) => each.kind === kind.value).map((each) => each.apiVersion) : [];
  const [only] = served;
  if (only === undefined || served.length > 1 || map.flow) return undefined;
  const indent = ' '.repeat(within[0] - text.lastIndexOf('\n', within[0] - 1) - 1);
  const mend = (): string => applyEdits(text, [insert(within[0], `apiVersion: ${only}\n${indent}`)]);
  return { at: spanOf(kind), within, sentence: translate('version', String(kind), only), mend };
}

/** Reports a Pod that has the spec of a workload. None of its fields is misspelt, so the kind is at fault. */
function templateInPod(map: YAMLMap): SchemaError | undefined {
  if (map.get('kind') !== 'Pod' || !map.hasIn(['spec', 'template', 'spec'])) return undefined;
  return { at: spanOf(map.get('kind', true)), within: spanOf(map), sentence: adviceText('misfit.podTemplate') };
}

function schemaErrorsOf(text: string, schema: KnownSchema): readonly SchemaError[] {
  const { contents, errors }: Document = parseDocument(text, { version: '1.1', uniqueKeys: false, logLevel: 'silent' });
  if (!isMap(contents) || errors.length > 0) return [];
  const items = contents.get('kind') === 'List' ? contents.get('items') : undefined;
  const reading = new DocumentChecker(text, schema.resolve);
  const identities = (isSeq(items) ? items.items : [contents]).filter(isMap).flatMap((map) => {
    const content = schema.contentOf({ apiVersion: String(map.get('apiVersion')), kind: String(map.get('kind')) });
    if (content === undefined) return identityOf(text, map, schema) ?? [];
    const wrongKind = templateInPod(map);
    if (wrongKind) return wrongKind;
    reading.value(map, content, { name: '', from: spanOf(map)[0], inList: false });
    return [];
  });
  return [...identities, ...reading.found];
}

/** Longer documents and files are not written by hand, and parsing them would block the page. */
export const MAX_DOCUMENT_LENGTH = 50_000;
export const MAX_FILE_LENGTH = 100_000;

/** Caches findings by language and document text, for reuse across a document's problems and while other documents are edited. */
const errorCache = new Map<string, readonly SchemaError[]>();
const CACHE_SIZE = 50;

function cachedSchemaErrors(text: string, schema: KnownSchema): readonly SchemaError[] {
  const key = `${adviceLanguage()} ${text}`;
  const schemaErrors = errorCache.get(key) ?? schemaErrorsOf(text, schema);
  if (errorCache.size >= CACHE_SIZE) errorCache.clear();
  errorCache.set(key, schemaErrors);
  return schemaErrors;
}

/** Nests the dotted keys one at a time, because each may create the parent of the next. */
function nestDottedKeys(text: string, schema: KnownSchema): string {
  const nestInDocument = (document: string): string => {
    const mended =
      document.length > MAX_DOCUMENT_LENGTH
        ? undefined
        : schemaErrorsOf(document, schema)
            .find(({ isDotted, mend }) => isDotted && mend)
            ?.mend?.();
    return mended === undefined ? document : nestInDocument(mended);
  };
  return text
    .split(/^(?=---)/m)
    .map(nestInDocument)
    .join('');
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
  if (known === undefined || end - start > MAX_DOCUMENT_LENGTH) return undefined;
  const schemaErrors = cachedSchemaErrors(text.slice(start, end), known);
  const schemaError =
    schemaErrors.find(({ within }) => from < start + within[1] && to > start + within[0]) ??
    schemaErrors.find((each) => explainsMissingField(each, field.replaceAll(/\[[^\]]*\]/g, '')));
  if (schemaError === undefined) return undefined;
  const { at, sentence, mend, isDotted } = schemaError;
  const schema = known;
  return {
    sentence,
    range: rangeOf(text, [start + at[0], start + at[1]]),
    ...(mend && { mended: () => (isDotted ? nestDottedKeys(text, schema) : text.slice(0, start) + mend() + text.slice(end)) }),
  };
}
