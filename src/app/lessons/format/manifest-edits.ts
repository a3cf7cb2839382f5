// Changes a manifest by object and field, so that an action fits a student's file however it is laid out.
import { isObject } from '#lib/base/is-object.ts';
import { type PathStep, parseFieldPath } from '#lib/kubernetes/field-path.ts';
import { splitDocuments } from '#lib/yaml/locate-field.ts';
import { documentLike, documentValue, rewriteDocument } from '#lib/yaml/rewrite.ts';

/** Changes to the objects of a manifest. An object is named by its kind and name, as in `Deployment/site`. */
export interface ManifestEdits {
  readonly remove?: readonly string[];
  /** YAML documents. Each replaces the object of its kind and name, or else goes to the end. */
  readonly add?: string;
  /** The new values by object and field path. `null` removes a field. */
  readonly set?: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
}

export interface ManifestDocument {
  /** The kind and name of its object, as in `Deployment/site`. It is empty if the document has a mistake. */
  readonly key: string;
  /** Without the line `---`. */
  readonly text: string;
  readonly value: unknown;
}

export function objectKeyOf(value: unknown): string {
  const [kind, name] = [valueAt(value, 'kind'), valueAt(value, 'metadata.name')];
  return typeof kind === 'string' && typeof name === 'string' ? `${kind}/${name}` : '';
}

export function readManifest(manifest: string): readonly ManifestDocument[] {
  return splitDocuments(manifest).flatMap(({ start, end }) => {
    const text = manifest.slice(start, end).replace(/^---[ \t]*(?:\r?\n)?/, '');
    const value = documentValue(text);
    return text.trim() === '' ? [] : { key: objectKeyOf(value), text, value };
  });
}

export function writeManifest(documents: readonly ManifestDocument[]): string {
  return documents.map(({ text }) => (text.endsWith('\n') ? text : `${text}\n`)).join('---\n');
}

/** Returns -1 if no item matches. */
function indexIn(items: readonly unknown[], step: Exclude<PathStep, { readonly kind: 'key' }>): number {
  if (step.kind === 'index') return step.index;
  return items.findIndex((item) => isObject(item) && Object.entries(step.fields).every(([key, text]) => String(item[key]) === text));
}

function childAt(parent: unknown, step: PathStep): unknown {
  if (step.kind === 'key') return isObject(parent) && Object.hasOwn(parent, step.key) ? parent[step.key] : undefined;
  return Array.isArray(parent) ? parent[indexIn(parent, step)] : undefined;
}

export const valueAt = (root: unknown, path: string): unknown => parseFieldPath(path).reduce(childAt, root);

function withChild(parent: unknown, [step, ...rest]: readonly PathStep[], value: unknown): unknown {
  if (!step) return value;

  const child = childAt(parent, step);
  const isRemoval = value === null && rest.length === 0;
  if (value === null && child === undefined) return parent;

  if (step.kind === 'key') {
    const { [step.key]: _removed, ...others } = isObject(parent) ? parent : {};
    return isRemoval ? others : { ...(isObject(parent) && parent), [step.key]: withChild(child, rest, value) };
  }

  const items: readonly unknown[] = Array.isArray(parent) ? parent : [];
  if (isRemoval) return items.toSpliced(indexIn(items, step), 1);
  if (child !== undefined) return items.with(indexIn(items, step), withChild(child, rest, value));
  return [...items, withChild(step.kind === 'match' ? step.fields : undefined, rest, value)];
}

/** Sets a field, and creates its missing parents. `null` removes the field. */
export const withField = (root: unknown, path: string, value: unknown): unknown => withChild(root, parseFieldPath(path), value);

/** Gives a document another value. Its comments and layout stay where they can. */
export function withValue(document: ManifestDocument, value: unknown): ManifestDocument {
  const text = rewriteDocument(document.text, value) ?? documentLike(document.text, value);
  return { key: document.key, text, value };
}

function withEdits(manifest: string, { remove = [], add = '', set = {} }: ManifestEdits): string {
  let documents = readManifest(manifest).filter(({ key }) => !remove.includes(key));

  for (const added of readManifest(add)) {
    const index = added.key === '' ? -1 : documents.findIndex(({ key }) => key === added.key);
    documents = index < 0 ? [...documents, added] : documents.with(index, added);
  }

  return writeManifest(
    documents.map((document) => {
      const fields = Object.entries(set[document.key] ?? {});
      const value = fields.reduce((edited, [path, field]) => withField(edited, path, field), document.value);
      return fields.length > 0 ? withValue(document, value) : document;
    }),
  );
}

/** The page asks for a task's files at every render, and each edit parses the text several times. */
const results = new WeakMap<ManifestEdits, Map<string, string>>();

/** Removes, adds and changes objects, in that order. A field of an object that the manifest lacks is left out. */
export function editManifest(manifest: string, edits: ManifestEdits): string {
  const byManifest = results.get(edits) ?? new Map<string, string>();
  const edited = byManifest.get(manifest) ?? withEdits(manifest, edits);
  results.set(edits, byManifest.set(manifest, edited));
  return edited;
}
