// The annotation in which apply keeps what it applied last (models kubectl's pkg/util/apply.go).
import type { JsonObject } from '../sim/api/generated/types.ts';
import { goJson } from '../go/format.ts';
import { sortedKeys } from './templates.ts';
import { typed } from './typed.ts';

export const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

export function lastApplied(object: JsonObject): string | undefined {
  const annotations = (object['metadata'] as JsonObject | undefined)?.['annotations'] as JsonObject | undefined;
  const text = annotations?.[LAST_APPLIED];
  return typeof text === 'string' ? text : undefined;
}

/** The object as the annotation has it: without the annotation itself, as compact JSON that ends its line. */
export function configurationText(object: JsonObject): string {
  const metadata = (object['metadata'] ?? {}) as JsonObject;
  const { [LAST_APPLIED]: _, ...annotations } = (metadata['annotations'] ?? {}) as JsonObject;
  return `${goJson(sortedKeys({ ...object, metadata: { ...metadata, annotations } }))}\n`;
}

/** --save-config of an object that a command has made, which it writes in the way of its type. */
export function withTypedLastApplied(object: JsonObject): JsonObject {
  const metadata = object['metadata'] as JsonObject;
  return {
    ...object,
    metadata: {
      ...metadata,
      annotations: { ...(metadata['annotations'] as JsonObject | undefined), [LAST_APPLIED]: `${goJson(typed(object))}\n` },
    },
  };
}

/** The object with itself in the annotation that the next apply compares with. */
export function withLastApplied(object: JsonObject): JsonObject {
  const metadata = (object['metadata'] ?? {}) as JsonObject;
  return {
    ...object,
    metadata: {
      ...metadata,
      annotations: { ...(metadata['annotations'] as JsonObject | undefined), [LAST_APPLIED]: configurationText(object) },
    },
  };
}
