// Gives the repair of indentation a schema for a document that is not an API object.
import type { JSONSchema } from 'monaco-yaml';
import { KUBECONFIG } from '#lib/go/types/kubeconfig.ts';
import { KUSTOMIZATION } from '#lib/go/types/kustomization.ts';
import type { GoType } from '#lib/go/unmarshal.ts';

const JSON_TYPES = { text: 'string', integer: 'integer', boolean: 'boolean', list: 'array', map: 'object' } as const;

function schemaOf({ form, item, fields }: GoType, isStrict: boolean): JSONSchema {
  const type = JSON_TYPES[form];
  if (item) return { type, [form === 'list' ? 'items' : 'additionalProperties']: schemaOf(item, isStrict) };
  if (!fields) return { type };

  const properties = Object.fromEntries(Object.entries(fields).map(([name, field]) => [name, schemaOf(field, isStrict)]));
  return { type, properties, additionalProperties: !isStrict };
}

const KUSTOMIZATION_SCHEMA = schemaOf(KUSTOMIZATION, true);
const KUBECONFIG_SCHEMA = schemaOf(KUBECONFIG, false);

/** Returns undefined for what may be an API object, and an open schema for a file such as Chart.yaml. The text need not parse. */
export function toolSchemaOf(text: string): JSONSchema | undefined {
  const kind = /^kind: *["']?(\w+)/m.exec(text)?.[1];
  if (kind === 'Kustomization') return KUSTOMIZATION_SCHEMA;
  if (kind === 'Config') return KUBECONFIG_SCHEMA;
  if (kind !== undefined) return undefined;

  // Helm's values have `resources` too, but not as a list.
  if (/^(?:resources|bases):\s+[-[]/m.test(text)) return KUSTOMIZATION_SCHEMA;
  return /^[ -]*(?:metadata|spec):/m.test(text) ? undefined : {};
}
