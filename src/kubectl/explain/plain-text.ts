// Renders explain's output from an OpenAPI v3 document (models the template plaintext of kubectl's explain/v2).
import type { JsonObject } from '../../sim/api/generated/types.ts';
import { goValue } from '../../go/format.ts';
import { KubectlError } from '../errors.ts';
import { fieldsOf, resolveRef, valuesOf } from './schema.ts';
import type { GroupVersionKind, Schema } from './schema.ts';
import { indentText, wrapText } from './wrap.ts';

/** The maximum number of enum values shown next to a field. */
const MAX_VALUES = 4;
/** The references already visited, to stop at recursive schemas. */
type VisitedRefs = ReadonlySet<string>;
const NONE_VISITED: VisitedRefs = new Set();

export class Explainer {
  private readonly document: JsonObject;
  private readonly isRecursive: boolean;

  constructor(document: JsonObject, isRecursive: boolean) {
    this.document = document;
    this.isRecursive = isRecursive;
  }

  /** `write` receives the header even if the field does not exist. */
  explain(kind: GroupVersionKind, path: readonly string[], write: (text: string) => void): void {
    write(`${kind.group === '' ? '' : `GROUP:      ${kind.group}\n`}KIND:       ${kind.kind}\nVERSION:    ${kind.version}\n\n`);
    const { schemas = {} } = this.document['components'] as { readonly schemas?: Readonly<Record<string, Schema>> };
    const matchesKind = ({ group, version, kind: name }: GroupVersionKind): boolean =>
      name === kind.kind && group === kind.group && version === kind.version;
    const schema = Object.values(schemas).find((each) => each['x-kubernetes-group-version-kind']?.some(matchesKind));
    if (!schema)
      throw new KubectlError(`GVK map[group:${kind.group} kind:${kind.kind} version:${kind.version}] not found in OpenAPI schema`);
    const text = this.textAt(schema, path, NONE_VISITED);
    if (text === '') throw new KubectlError(`field "${path.at(-1) ?? ''}" does not exist`);
    write(`${text}\n`);
  }

  /** Returns '' if the path does not exist. */
  private textAt(schema: Schema, path: readonly string[], seen: VisitedRefs): string {
    const resolved = resolveRef(this.document, schema) ?? schema;
    const [first, ...rest] = path;
    if (first === undefined) return this.schemaText(resolved);
    if (schema.$ref !== undefined && seen.has(schema.$ref)) return '';
    const field = resolved.properties?.[first];
    if (field)
      return (
        (rest.length === 0 ? `FIELD: ${first} <${this.typeOf(field)}>\n${longValues(field)}\n\n` : '') +
        this.textAt(field, rest, NONE_VISITED)
      );
    const further = markVisited(seen, schema);
    const inner = resolved.items ?? valuesOf(resolved);
    if (inner) return this.textAt(inner, path, further);
    for (const each of resolved.allOf ?? []) {
      const text = this.textAt(each, path, further);
      if (text !== '') return text;
    }
    return '';
  }

  private schemaText(schema: Schema): string {
    const fields = this.fieldList(schema, 1, NONE_VISITED);
    const documentation = documentationText(schema, 0);
    return `DESCRIPTION:\n${indentText(wrapText(this.descriptionOf(schema) || '<empty>', 76), 4)}\n${documentation === '' ? '' : `\n${documentation}`}${fields === '' ? '' : `FIELDS:\n${fields}`}`;
  }

  /** The schema's description, followed by those of its component schemas. */
  private descriptionOf(schema: Schema): string {
    const resolved = resolveRef(this.document, schema) ?? schema;
    const parts = [...(resolved.allOf ?? []), resolved.items, valuesOf(resolved)].filter((part) => part !== undefined);
    const own = resolved.description ? `${resolved.description}\n` : '';
    const inner = parts.map((part) => this.descriptionOf(part)).join('');
    // A field without its own description inherits its type's description, so avoid printing it twice.
    return own === inner ? own : own + inner;
  }

  private fieldList(schema: Schema, level: number, seen: VisitedRefs): string {
    if (schema.$ref !== undefined && seen.has(schema.$ref)) return '';
    const resolved = resolveRef(this.document, schema) ?? schema;
    const further = markVisited(seen, schema);
    const own = fieldsOf(resolved).map(
      ([name, field]) => this.fieldText(name, field, resolved, level) + (this.isRecursive ? this.fieldList(field, level + 1, further) : ''),
    );
    const parts = [...(resolved.allOf ?? []), resolved.items, valuesOf(resolved)].filter((part) => part !== undefined);
    return own.join('') + parts.map((part) => this.fieldList(part, level, further)).join('');
  }

  private fieldText(name: string, field: Schema, owner: Schema, level: number): string {
    const indent = level * 2;
    const head = `${' '.repeat(indent)}${name}\t<${this.typeOf(field)}>${owner.required?.includes(name) ? ' -required-' : ''}${shortValues(field, indent)}\n`;
    if (this.isRecursive) return head;
    const documentation = documentationText(field, indent + 2);
    return `${head}${indentText(wrapText(field.description || '<no description>', 78 - indent), indent + 2)}\n${documentation === '' ? '' : `\n${documentation}`}\n`;
  }

  /** Returns a schema's type name, such as `[]Container`, `map[string]string` or `Object`. */
  private typeOf(schema: Schema): string {
    const { items, allOf, properties, $ref, type } = schema;
    const values = valuesOf(schema);
    if (items) return `[]${this.typeOf(items)}`;
    if (values) return `map[string]${this.typeOf(values)}`;
    if (allOf?.length === 1 && allOf[0] && !properties) return this.typeOf(allOf[0]);
    const found = $ref === undefined ? type : resolveRef(this.document, schema)?.type;
    if (found !== undefined && found !== 'object') return found;
    return $ref?.split('/').at(-1)?.split('.').at(-1) || 'Object';
  }
}

const markVisited = (seen: VisitedRefs, { $ref }: Schema): VisitedRefs => ($ref === undefined ? seen : new Set(seen).add($ref));

const valueTexts = ({ enum: values = [] }: Schema): readonly string[] => values.map((value) => (value === '' ? '""' : goValue(value)));
const longValues = (schema: Schema): string =>
  schema.enum?.length
    ? `ENUM:${valueTexts(schema)
        .map((value) => `\n    ${value}`)
        .join('')}`
    : '';

function shortValues(schema: Schema, indent: number): string {
  const values = valueTexts(schema);
  return values.length === 0
    ? ''
    : `\n${' '.repeat(indent)}enum: ${values.slice(0, MAX_VALUES).join(', ')}${values.length > MAX_VALUES ? ', ....' : ''}`;
}

function documentationText({ externalDocs }: Schema, indent: number): string {
  if (!externalDocs) return '';
  const { description, url } = externalDocs;
  return `${indentText('EXTERNAL DOCS:', indent)}\n${description ? `${indentText(wrapText(description, 76 - Math.max(0, indent - 2)), indent + (indent === 0 ? 4 : 2))}\n` : ''}${url ? `${indentText(`URL: ${url}`, indent + (indent === 0 ? 4 : 2))}\n` : ''}`;
}
