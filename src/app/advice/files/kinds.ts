// Suggests the intended kind for one that is not served. The schema's own error would list every kind.
import { nearest } from '#lib/base/spelling.ts';
import { isConfigGroup } from '#lib/kubernetes/pasted-output.ts';
import type { KnownKind } from './schema.ts';
import { adviceText } from '../texts.ts';

export interface ExplainedKind {
  readonly sentence: string;
  /** Absent if there is no likely match. */
  readonly meant?: KnownKind;
}

const groupOf = (apiVersion: string): string => apiVersion.slice(0, Math.max(0, apiVersion.lastIndexOf('/')));

/** Whether an API group is built in. Groups added by a CustomResourceDefinition have their own domain. */
const isBuiltInGroup = (group: string): boolean => !group.includes('.') || group.endsWith('.k8s.io');

/** Explains why a kind is not served. */
export function explainKind({ apiVersion, kind }: KnownKind, served: readonly KnownKind[]): ExplainedKind {
  const group = groupOf(apiVersion);
  const translate = (key: 'elsewhere' | 'others' | 'none' | 'gone' | 'config', all: readonly string[] = []): string =>
    adviceText(`unknownKind.${key}`, { apiVersion, kind, all: [...new Set(all)].join(', ') });
  if (isConfigGroup(group)) return { sentence: translate('config') };

  const beside = served.filter((each) => each.apiVersion === apiVersion).map((each) => each.kind);
  // A third-party kind may have the same name as a served one.
  const near = served.filter((each) => beside.length > 0 || isBuiltInGroup(group) || groupOf(each.apiVersion) === group);
  const elsewhere = near.filter((each) => each.kind === kind).map((each) => each.apiVersion);
  const newest = elsewhere.toSorted().at(-1);
  if (newest !== undefined) return { sentence: translate('elsewhere', elsewhere), meant: { apiVersion: newest, kind } };
  const meant = nearest(kind, [...beside, ...near.map((each) => each.kind)]);
  if (meant !== undefined) return { sentence: adviceText('misfit.meant', { found: kind, meant }), meant: { apiVersion, kind: meant } };
  if (beside.length > 0) return { sentence: translate('others', beside) };
  return { sentence: translate(group.includes('.') ? 'none' : 'gone') };
}
