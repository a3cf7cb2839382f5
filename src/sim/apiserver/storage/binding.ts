// Checks a Binding and applies it to its pod.
import { extend } from '../../../base/extend.ts';
import type { Binding, Pod } from '../../api/generated/types.ts';
import { Errors } from '../../api/validation/field.ts';
import { withMeta } from '../../api/meta.ts';
import { StatusError, conflict, unclassified } from '../../api/status.ts';

/** The real server does not wrap these errors in a Status, so they are returned as 500. */
export function checkBinding({ target }: Binding): void {
  const errors = new Errors();
  if ((target.kind ?? '') !== '' && target.kind !== 'Node') errors.notSupported('target.kind', target.kind, ['Node', '<empty>']);
  if ((target.name ?? '') === '') errors.required('target.name');
  if (errors.length === 0) return;
  const texts = errors.list.map(({ path, message }) => `${path}: ${message}`);
  throw new StatusError(unclassified(texts.length === 1 ? (texts[0] ?? '') : `[${texts.join(', ')}]`));
}

export function checkBindable({ metadata, spec }: Pod): void {
  const name = metadata.name ?? '';
  const failWithConflict = (why: string): never => {
    throw new StatusError(conflict({ group: '', resource: 'pods/binding' }, name, why));
  };
  if (metadata.deletionTimestamp) failWithConflict(`pod ${name} is being deleted, cannot be assigned to a host`);
  if (spec?.nodeName) failWithConflict(`pod ${name} is already assigned to node ${JSON.stringify(spec.nodeName)}`);
  if ((spec?.schedulingGates ?? []).length > 0) failWithConflict(`pod ${name} has non-empty .spec.schedulingGates`);
}

export function withNode(pod: Pod, { target, metadata }: Binding, now: string): Pod {
  const { nominatedNodeName: _, ...status } = pod.status ?? {};
  const scheduled = { type: 'PodScheduled', status: 'True', lastProbeTime: null, lastTransitionTime: now } as unknown as NonNullable<
    typeof status.conditions
  >[number];
  const others = (status.conditions ?? []).filter(({ type }) => type !== 'PodScheduled');
  const next = {
    ...pod,
    spec: extend(pod.spec as NonNullable<Pod['spec']>, { nodeName: target.name }),
    status: extend(status, { conditions: [...others, scheduled] }),
  };
  if (!metadata.annotations && !metadata.labels) return next;
  const { annotations, labels } = pod.metadata;
  return withMeta(next, {
    ...(metadata.annotations ? { annotations: { ...annotations, ...metadata.annotations } } : {}),
    ...(metadata.labels ? { labels: extend(labels ?? {}, metadata.labels) } : {}),
  }) as Pod;
}
