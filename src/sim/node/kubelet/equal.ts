/** Structural equality of plain JSON; members that are undefined or null count as absent, as they do in a Go struct. */
export function sameJson(a: unknown, b: unknown): boolean {
  if (a === b || (isAbsent(a) && isAbsent(b))) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a) || Array.isArray(b)) {
    return Array.isArray(a) && Array.isArray(b) && sameElements(a, b);
  }
  return sameMembers(a, b) && !hasMore(b, a);
}

function sameElements(a: readonly unknown[], b: readonly unknown[]): boolean {
  return a.length === b.length && a.every((item, i) => sameJson(item, b[i]));
}

function sameMembers(a: object, b: object): boolean {
  const other = b as Readonly<Record<string, unknown>>;
  for (const key in a) {
    const value = (a as Readonly<Record<string, unknown>>)[key];
    if (!isAbsent(value) && !sameJson(value, other[key])) return false;
  }
  return true;
}

/** Whether `a` has a field that is absent from `b`. */
function hasMore(a: object, b: object): boolean {
  for (const key in a) {
    if (isAbsent((b as Readonly<Record<string, unknown>>)[key]) && !isAbsent((a as Readonly<Record<string, unknown>>)[key])) return true;
  }
  return false;
}

function isAbsent(value: unknown): boolean {
  return value === undefined || value === null;
}
