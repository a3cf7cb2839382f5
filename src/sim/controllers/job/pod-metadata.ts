// The metadata that the Job controller writes on its pods and reads back: the tracking finalizer, the index, and its failures so far.
import type { Container, Job, Pod } from '../../api/generated/types.ts';
import { controllerRef } from '../owners.ts';
import { COMPLETION_INDEX } from './indexes.ts';
import { countsAsFailure } from './policy.ts';

export const TRACKING_FINALIZER = 'batch.kubernetes.io/job-tracking';
export const UNTRACK_PATCH = { metadata: { '$deleteFromPrimitiveList/finalizers': [TRACKING_FINALIZER] } };
export const isTracked = ({ metadata }: Pod): boolean => metadata.finalizers?.includes(TRACKING_FINALIZER) ?? false;

const COUNTERS = {
  counted: 'batch.kubernetes.io/job-index-failure-count',
  ignored: 'batch.kubernetes.io/job-index-ignored-failure-count',
} as const;
type Counter = keyof typeof COUNTERS;

const MAX_GENERATE_NAME = 58;
const INDEX_VARIABLE = { name: 'JOB_COMPLETION_INDEX', valueFrom: { fieldRef: { fieldPath: `metadata.labels['${COMPLETION_INDEX}']` } } };

/** The number of earlier failures of this pod's index that podFailurePolicy counted, or ignored. */
export function earlierFailures({ metadata }: Pod, counter: Counter): number {
  const count = Number(metadata.annotations?.[COUNTERS[counter]]);
  return Number.isInteger(count) && count > 0 && count < 2 ** 31 ? count : 0;
}

function failureCountAnnotations(job: Job, replaced: Pod | undefined): Readonly<Record<string, string>> {
  const incremented = replaced && (countsAsFailure(job, replaced) ? 'counted' : 'ignored');
  return Object.fromEntries(
    (['counted', 'ignored'] as const).flatMap((counter) => {
      const count = replaced ? earlierFailures(replaced, counter) + Number(counter === incremented) : 0;
      return count > 0 || counter === 'counted' ? [[COUNTERS[counter], String(count)] as const] : [];
    }),
  );
}

export function podFor(job: Job, index: number | undefined, replaced: Pod | undefined): Pod {
  const { name = '' } = job.metadata;
  const template = job.spec?.template;
  const { labels, annotations, finalizers = [] } = template?.metadata ?? {};
  const metadata = {
    generateName: `${name}-`,
    ownerReferences: [controllerRef(job)],
    ...(labels && { labels }),
    ...(annotations && { annotations }),
    finalizers: finalizers.includes(TRACKING_FINALIZER) ? finalizers : [...finalizers, TRACKING_FINALIZER],
  };
  const spec = { ...template?.spec, containers: template?.spec?.containers ?? [] };
  if (index === undefined) return { apiVersion: 'v1', kind: 'Pod', metadata, spec };

  const suffix = `-${index}-`;
  const indexEntry = { [COMPLETION_INDEX]: String(index) };
  const withIndexVariable = (container: Container): Container => {
    const { env = [] } = container;
    return env.some((each) => each.name === INDEX_VARIABLE.name) ? container : { ...container, env: [...env, INDEX_VARIABLE] };
  };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      ...metadata,
      generateName: name.slice(0, MAX_GENERATE_NAME - suffix.length) + suffix,
      labels: { ...labels, ...indexEntry },
      annotations: {
        ...annotations,
        ...indexEntry,
        ...(job.spec?.backoffLimitPerIndex !== undefined && failureCountAnnotations(job, replaced)),
      },
    },
    spec: {
      ...spec,
      containers: spec.containers.map(withIndexVariable),
      ...(spec.initContainers && { initContainers: spec.initContainers.map(withIndexVariable) }),
      hostname: `${name}-${index}`,
    },
  };
}
