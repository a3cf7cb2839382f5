// Splits an API object's JSON into the four parts that every object shares.

export interface JsonSection {
  readonly part: 'kind' | 'metadata' | 'spec' | 'status' | 'items' | 'other';
  readonly text: string;
}

const PARTS = ['kind', 'metadata', 'spec', 'status', 'items', 'other'] as const;

/** Returns the sections in reading order, or undefined if the value is not an object. `managedFields` moves to the end of `metadata`. */
export function jsonSections(value: unknown): readonly JsonSection[] | undefined {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return undefined;
  const fields: readonly (readonly [string, unknown])[] = Object.entries(value);
  const partOf = (name: string, content: unknown): JsonSection['part'] => {
    if (name === 'apiVersion' || name === 'kind') return 'kind';
    // The `status` of a Status is the word Failure or Success, not the state of an object.
    return (typeof content === 'object' && PARTS.find((part) => part === name)) || 'other';
  };
  return PARTS.flatMap((part) => {
    const lines = fields
      .filter(([name, content]) => content !== undefined && partOf(name, content) === part)
      .map(
        ([name, content]) => `${JSON.stringify(name)}: ${JSON.stringify(part === 'metadata' ? inReadingOrder(content) : content, null, 2)}`,
      );
    // An object without metadata to show, such as a Status, has nothing to mark.
    return lines.length > 0 && lines[0] !== '"metadata": {}' ? [{ part, text: lines.join(',\n') }] : [];
  });
}

const FIRST = ['name', 'namespace', 'resourceVersion', 'labels'];

function inReadingOrder(metadata: unknown): unknown {
  const rank = (name: string): number =>
    name === 'managedFields' ? FIRST.length + 1 : FIRST.includes(name) ? FIRST.indexOf(name) : FIRST.length;
  return Object.fromEntries(Object.entries(metadata ?? {}).sort(([a], [b]) => rank(a) - rank(b)));
}

/** Returns the fields that an object has in both its spec and its status, such as `replicas`: what is wanted, and what is reported. */
export function comparedFields(value: unknown): readonly string[] {
  const { spec, status } = (value ?? {}) as { readonly spec?: unknown; readonly status?: unknown };
  if (typeof status !== 'object' || status === null) return [];
  return Object.keys(spec ?? {}).filter((name) => name in status);
}

export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
