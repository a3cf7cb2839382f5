// The labels by which a Job finds its pods, unless the user gives a selector.
import type { Job } from './generated/types.ts';

const UID_LABEL = 'batch.kubernetes.io/controller-uid';

export function generatedLabels({ metadata: { name = '', uid = '' } }: Job): Record<string, string> {
  return { 'job-name': name, 'batch.kubernetes.io/job-name': name, 'controller-uid': uid, [UID_LABEL]: uid };
}

/** Adds the generated labels and selector to a new Job. What the user wrote wins, and validation then refuses it. */
export function withSelector(job: Job): Job {
  const { metadata, spec } = job;
  if (!spec || spec.manualSelector) return job;
  const own = spec.template.metadata?.labels;
  const labels = { ...generatedLabels(job), ...own };
  return {
    ...job,
    metadata: own !== undefined && metadata.labels === own ? { ...metadata, labels } : metadata,
    spec: {
      ...spec,
      selector: { ...spec.selector, matchLabels: { [UID_LABEL]: metadata.uid ?? '', ...spec.selector?.matchLabels } },
      template: { ...spec.template, metadata: { ...spec.template.metadata, labels } },
    },
  };
}
