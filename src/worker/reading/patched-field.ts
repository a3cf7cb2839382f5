// Finds the field that tells most about a patch.

type Field = readonly [name: string, value: string];

/** These say how to merge a patch, or repeat the whole file. */
const isBookkeeping = (name: string): boolean =>
  name.startsWith('$') || ['annotations', 'name', 'op', 'path', 'resourceVersion'].includes(name);

/** If a patch has one of these fields, it is most likely the point. */
const TELLING = ['image', 'replicas', 'type', 'targetPort'];

function fieldsOf(value: unknown, name: string): readonly Field[] {
  if (Array.isArray(value)) return value.flatMap((item) => fieldsOf(item, name));
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') return [[name, String(value)]];
  if (typeof value !== 'object' || value === null) return [];

  return Object.entries(value).flatMap(([key, inner]) => (isBookkeeping(key) ? [] : fieldsOf(inner, key)));
}

/** Example: `{ "spec": { "type": "NodePort", "ports": [{ "nodePort": 30080 }] } }` has `type: NodePort`. */
export function patchedField(patch: unknown): string | undefined {
  const fields = fieldsOf(patch, '').filter(([name]) => name !== 'value');
  const [telling] = TELLING.flatMap((wanted) => fields.filter(([name]) => name === wanted));
  return (telling ?? fields[0])?.join(': ');
}
