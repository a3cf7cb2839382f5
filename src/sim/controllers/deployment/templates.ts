// Tells whether two pod templates describe the same pods.
import type { PodTemplateSpec } from '../../api/generated/types.ts';
import { canonicalJson } from '../../api/hash.ts';

export const TEMPLATE_HASH = 'pod-template-hash';

const canonical = new WeakMap<PodTemplateSpec, string>();

/** Fields for which empty equals absent. This is not true of `emptyDir` or `securityContext`, which are pointers in Go. */
const NO_POINTERS = new Set(['annotations', 'labels', 'limits', 'metadata', 'nodeSelector', 'overhead', 'requests', 'resources']);

/** Serializes a template for comparison, omitting the hash label and empty values (Semantic.DeepEqual). */
function canonicalTemplate(template: PodTemplateSpec): string {
  let text = canonical.get(template);
  if (text === undefined) {
    const labels = { ...template.metadata?.labels };
    delete labels[TEMPLATE_HASH];
    text = canonicalJson(withoutEmpty({ ...template, metadata: { ...template.metadata, labels } }));
    canonical.set(template, text);
  }
  return text;
}

function withoutEmpty(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutEmpty);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value)
      .map(([key, member]) => [key, withoutEmpty(member)] as const)
      .filter(([key, member]) => !isZeroValue(key, member)),
  );
}

function isZeroValue(key: string, value: unknown): boolean {
  if (value === null || value === undefined || (Array.isArray(value) && value.length === 0)) return true;
  return typeof value === 'object' && NO_POINTERS.has(key) && Object.keys(value).length === 0;
}

export function sameTemplate(a: PodTemplateSpec | undefined, b: PodTemplateSpec | undefined): boolean {
  return a === b || (a !== undefined && b !== undefined && canonicalTemplate(a) === canonicalTemplate(b));
}
