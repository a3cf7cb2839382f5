// Size bounds of a schema's values, used to estimate expression costs (models apiserver/pkg/cel/common/schemas.go).
import type { Props } from '../custom/props.ts';
import { additionalOf, itemsOf } from '../custom/props.ts';

/** The API server's request size limit. */
export const MAX_REQUEST_BYTES = 3 * 1024 * 1024;
/** A character has up to 4 bytes. */
const BYTES_PER_CHARACTER = 4;

/** Longest and shortest JSON encodings by string format. Other strings range from two quotes to the request size limit. */
const formats: Readonly<Record<string, { readonly longest: number; readonly shortest: number } | undefined>> = {
  duration: { longest: 32, shortest: 3 },
  date: { longest: 12, shortest: 12 },
  'date-time': { longest: 32, shortest: 21 },
};

/** Returns the minimum size of a value's JSON encoding, in bytes. */
export function minJsonBytes(props: Props): number {
  if (props['x-kubernetes-int-or-string'] === true) return 1;
  switch (props.type) {
    case 'boolean':
      return 4;
    case 'string':
      return formats[props.format ?? '']?.shortest ?? 2;
    case 'array':
      return 2;
    case 'object': {
      if (additionalOf(props)) return 2;
      const required = (props.required ?? []).flatMap((name) => {
        const child = props.properties?.[name];
        return child && child.default === undefined ? [name.length + minJsonBytes(child) + 4] : [];
      });
      return required.reduce((sum, bytes) => sum + bytes, 2);
    }
    default:
      return 1;
  }
}

/** Returns the maximum number of items, members or bytes in a value; 0 for scalars. */
export function maxElements(props: Props): number {
  const { type, maxLength, maxItems, maxProperties, format = '' } = props;
  if (props['x-kubernetes-int-or-string'] === true || type === 'string') {
    const known = formats[format];
    if (known && type === 'string') return known.longest;
    if (maxLength !== undefined) return Math.max(0, maxLength) * (format === 'byte' ? 1 : BYTES_PER_CHARACTER);
    const longest = Math.max(0, ...(props.enum ?? []).map((value) => (typeof value === 'string' ? value.length : 0)));
    return type === 'string' && (props.enum ?? []).length > 0 ? longest : MAX_REQUEST_BYTES - 2;
  }
  const items = itemsOf(props);
  if (type === 'array' && items)
    return maxItems === undefined ? Math.floor((MAX_REQUEST_BYTES - 2) / (minJsonBytes(items) + 1)) : Math.max(0, maxItems);
  const values = additionalOf(props);
  if (type === 'object' && values)
    return maxProperties === undefined ? Math.floor((MAX_REQUEST_BYTES - 2) / (minJsonBytes(values) + 6)) : Math.max(0, maxProperties);
  return 0;
}
