// Checks parsed YAML or JSON against the Go type that a real program reads it into.
import { isObject } from '#lib/base/is-object.ts';
import type { Json, JsonObject } from '#lib/base/json.ts';

export type Form = 'text' | 'integer' | 'boolean' | 'list' | 'map';

/** A field has the wrong form, or is not one of the known fields. With `isItem`, the value would fit into the expected list. */
export type ShapeFault = { readonly expected: Form; readonly isItem?: boolean } | { readonly known: readonly string[] };

export interface GoType {
  /** The name in Go's messages, such as `[]types.Image`. */
  readonly name: string;
  readonly form: Form;
  /** The type of a list's items or a map's values. Without this and `fields`, the contents are not checked. */
  readonly item?: GoType;
  readonly fields?: Readonly<Record<string, GoType>>;
}

export const STRING: GoType = { name: 'string', form: 'text' };
export const BOOL: GoType = { name: 'bool', form: 'boolean' };
export const STRING_MAP: GoType = { name: 'map[string]string', form: 'map', item: STRING };

export const listOf = (item: GoType, name = `[]${item.name}`): GoType => ({ name, form: 'list', item });
export const struct = (name: string, fields?: GoType['fields']): GoType => ({ name, form: 'map', ...(fields && { fields }) });
export const strings = (...names: readonly string[]): Readonly<Record<string, GoType>> =>
  Object.fromEntries(names.map((name) => [name, STRING]));

export type Path = readonly (string | number)[];

/** Writes a path as in `images[0].newTag`. */
export function fieldPath(path: Path): string {
  const steps = path.map((step) => (typeof step === 'string' && /^[\w-]+$/.test(step) ? `.${step}` : `[${JSON.stringify(step)}]`));
  return steps.join('').replace(/^\./, '');
}

export interface Mismatch {
  readonly path: Path;
  readonly fault: ShapeFault;
  /** Go's word for the value, such as `array`. */
  readonly found: string;
  /** The names of the expected type, and of the struct that has the field. */
  readonly type: string;
  readonly owner: string;
}

const FITS: Readonly<Record<Form, (json: Json) => boolean>> = {
  text: (json) => typeof json === 'string',
  integer: Number.isInteger,
  boolean: (json) => typeof json === 'boolean',
  list: Array.isArray,
  map: isObject,
};
const ZERO_VALUES: Readonly<Record<Form, Json>> = { text: '', integer: 0, boolean: false, list: [], map: {} };

const resembles = (json: Json, { form, fields }: GoType): boolean =>
  FITS[form](json) && (!fields || Object.keys(json as JsonObject).some((key) => Object.hasOwn(fields, key)));

export const jsonTypeOf = (json: Json): string => (Array.isArray(json) ? 'array' : typeof json === 'boolean' ? 'bool' : typeof json);

/**
 * Returns the value as the program sees it, and its mismatches in the order of their keys. A field that is null is left out, and any other
 * null becomes a zero value. Unknown fields are kept.
 *
 * With `ignoresCase`, `{ images: [{ newtag: 1 }] }` has one mismatch: text is expected at `images[0].newtag`.
 */
export function unmarshal(
  document: Json,
  root: GoType,
  { ignoresCase = false } = {},
): { readonly value: Json; readonly mismatches: readonly Mismatch[] } {
  const mismatches: Mismatch[] = [];

  function readStruct(json: JsonObject, { name: owner, fields = {} }: GoType, path: Path): Json {
    const known = Object.keys(fields);
    const entries = Object.keys(json)
      .sort()
      .flatMap((key): [string, Json][] => {
        const value = json[key] ?? null;
        const name = known.find((each) => (ignoresCase ? each.toLowerCase() === key.toLowerCase() : each === key));
        const type = name && fields[name];
        if (type) return value === null ? [] : [[name, read(value, type, [...path, key], owner)]];

        mismatches.push({ path: [...path, key], fault: { known }, found: jsonTypeOf(value), type: '', owner });
        return [[key, value]];
      });
    return Object.fromEntries(entries);
  }

  function read(json: Json, type: GoType, path: Path, owner: string): Json {
    const { form, item, fields } = type;
    if (json === null) return ZERO_VALUES[form];
    if (!FITS[form](json)) {
      const found = form === 'integer' && typeof json === 'number' ? `number ${json}` : jsonTypeOf(json);
      const isItem = form === 'list' && item !== undefined && resembles(json, item);
      mismatches.push({ path, fault: { expected: form, isItem }, found, type: type.name, owner });
      return ZERO_VALUES[form];
    }

    if (fields) return readStruct(json as JsonObject, type, path);
    if (!item) return json;
    if (Array.isArray(json)) return json.map((each: Json, index) => read(each, item, [...path, index], owner));
    return Object.fromEntries(
      Object.entries(json as JsonObject).map(([key, each]) => [key, read(each ?? null, item, [...path, key], owner)]),
    );
  }

  return { value: read(document, root, [], ''), mismatches };
}
