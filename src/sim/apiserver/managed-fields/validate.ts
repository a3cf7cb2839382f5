// Validates an apply configuration against its schema (models structured-merge-diff's validation of typed values).
import type { Json } from '../../api/generated/types.ts';
import { goSyntax, goValue } from '../../../go/format.ts';
import type { SchemaType } from '../../api/schema.ts';
import { elementText, fieldElement } from './field-set.ts';
import { itemElement, memberType, membersOf, shapeOf, typeOf } from './typed.ts';
import type { TypeRef } from './typed.ts';

interface Problem {
  readonly path: string;
  readonly message: string;
}

/** All schema errors as one message; undefined if the value is valid. */
export function schemaErrorMessage(value: Json, type: TypeRef): string | undefined {
  const problems: Problem[] = [];
  check(value, type, '', problems);
  const texts = problems.map(({ path, message }) => (path === '' ? message : `${path}: ${message}`));
  if (texts.length === 0) return undefined;
  return texts.length === 1 ? texts[0] : ['errors:', ...texts.map((text) => `  ${text}`)].join('\n');
}

/** The paths of the atomic lists and maps in a value. */
export function atomicsIn(value: Json, type: TypeRef, path = ''): readonly string[] {
  if (typeof value !== 'object' || value === null) return [];
  const own = type.schema.type !== 'any' && shapeOf(type, value) === 'atomic' ? [path] : [];
  if (Array.isArray(value))
    return [
      ...own,
      ...(value as readonly Json[]).flatMap((item, i) =>
        type.schema.items ? atomicsIn(item, typeOf(type.schema.items), `${path}[${i}]`) : [],
      ),
    ];
  return [
    ...own,
    ...Object.entries(membersOf(value)).flatMap(([name, member]) => {
      const inside = memberType(type, name);
      return inside && member !== undefined ? atomicsIn(member, inside, `${path}.${name}`) : [];
    }),
  ];
}

function check(value: Json, type: TypeRef, path: string, problems: Problem[]): void {
  if (value === null) return;
  switch (type.schema.type) {
    case 'struct':
    case 'map':
      return checkMap(value, type, path, problems);
    case 'array':
      return checkList(value, type, path, problems);
    case 'any':
      return;
    default:
      return checkScalar(value, type.schema.type, path, problems);
  }
}

function checkMap(value: Json, type: TypeRef, path: string, problems: Problem[]): void {
  if (typeof value !== 'object' || Array.isArray(value)) {
    problems.push({ path, message: `expected map, got ${formatGoPointer(value)}` });
    return;
  }
  const members = membersOf(value);
  for (const name of Object.keys(members)) {
    const at = path + elementText(fieldElement(name));
    const member = memberType(type, name);
    if (!member) {
      problems.push({ path: at, message: 'field not declared in schema' });
      return;
    }
    check(members[name] ?? null, member, at, problems);
  }
}

function checkList(value: Json, type: TypeRef, path: string, problems: Problem[]): void {
  if (!Array.isArray(value)) {
    problems.push({ path, message: `expected list, got ${formatGoPointer(value)}` });
    return;
  }
  const keyed = shapeOf(type, value) === 'list';
  const seen = new Set<string>();
  for (const [i, item] of (value as readonly Json[]).entries()) {
    const element = keyed ? itemElement(type, item) : `i:${i}`;
    if (typeof element !== 'string') {
      problems.push({ path, message: `element ${i}: ${element.error}` });
      return;
    }
    const text = elementText(element);
    if (seen.has(element)) problems.push({ path, message: `duplicate entries for key ${text}` });
    seen.add(element);
    if (type.schema.items) check(item, typeOf(type.schema.items), path + text, problems);
  }
}

function checkScalar(value: Json, type: SchemaType, path: string, problems: Problem[]): void {
  const found = typeof value;
  switch (type) {
    case 'int32':
    case 'int64':
    case 'float64':
      if (found !== 'number') problems.push({ path, message: `expected numeric (int or float), got ${goTypeOf(value)}` });
      return;
    case 'bool':
      if (found !== 'boolean') problems.push({ path, message: `expected boolean, got ${formatGoPointer(value)}` });
      return;
    case 'quantity':
    case 'intOrString':
      if (found === 'object') problems.push({ path, message: `expected any scalar, got ${formatGoPointer(value)}` });
      return;
    default:
      if (found !== 'string') problems.push({ path, message: `expected string, got &value.valueUnstructured{Value:${goSyntax(value)}}` });
  }
}

/** Formats a value as Go's %v prints a pointer to its wrapper struct. */
function formatGoPointer(value: Json): string {
  return `&{${goValue(value)}}`;
}

function goTypeOf(value: Json): string {
  if (Array.isArray(value)) return '[]interface {}';
  switch (typeof value) {
    case 'string':
      return 'string';
    case 'boolean':
      return 'bool';
    case 'number':
      return 'float64';
    default:
      return 'map[string]interface {}';
  }
}
