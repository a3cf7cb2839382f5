import { isObject } from '#lib/base/is-object.ts';

export interface FieldDifference {
  readonly field: string;
  readonly recorded: unknown;
  readonly new: unknown;
}

/**
 * Lists the fields in which two JSON values differ. Paths have no list indexes, so that the report can group them.
 *
 * `{ ports: [{ port: 80 }] }` and `{ ports: [{ port: 81 }] }` differ in `ports[].port`, with the values 80 and 81.
 */
export function differingFields(recorded: unknown, fresh: unknown, field = ''): readonly FieldDifference[] {
  if (Array.isArray(recorded) && Array.isArray(fresh)) {
    const length = Math.max(recorded.length, fresh.length);
    return Array.from({ length }, (_, i) => differingFields(recorded[i], fresh[i], `${field}[]`)).flat();
  }

  if (isObject(recorded) && isObject(fresh)) {
    const keys = [...new Set([...Object.keys(recorded), ...Object.keys(fresh)])].sort();
    return keys.flatMap((key) => differingFields(recorded[key], fresh[key], field === '' ? key : `${field}.${key}`));
  }

  return recorded === fresh ? [] : [{ field, recorded, new: fresh }];
}
