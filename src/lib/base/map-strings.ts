/** Returns a copy of plain data in which `change` has been applied to every string. Keys stay. */
export function mapStrings<T>(data: T, change: (text: string) => string): T {
  if (typeof data === 'string') return change(data) as T;
  if (Array.isArray(data)) return data.map((item: unknown) => mapStrings(item, change)) as T;
  if (typeof data !== 'object' || data === null) return data;
  return Object.fromEntries(Object.entries(data).map(([key, value]) => [key, mapStrings<unknown>(value, change)])) as T;
}

/** Returns a function that replaces whole names, also in `pod/NAME` or `NAME:8080`. A longer name comes before its parts. */
export function withRenames(renames: Readonly<Record<string, string>>): (text: string) => string {
  const names = Object.keys(renames).toSorted((a, b) => b.length - a.length);
  const pattern = new RegExp(String.raw`(?<![a-z\d])(?:${names.join('|').replaceAll('.', String.raw`\.`)})(?![a-z\d])`, 'g');
  return (text) => (names.length === 0 ? text : text.replaceAll(pattern, (name) => renames[name] ?? name));
}
