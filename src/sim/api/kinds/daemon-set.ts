// DaemonSets (models pkg/registry/apps/daemonset).
import type { DaemonSet, DaemonSetSpec, DaemonSetUpdateStrategy } from '../generated/types.ts';
import { change, fill } from '../defaults/fill.ts';
import { defaultPodTemplate } from '../defaults/pod.ts';
import { jsonEqual } from '../json-equal.ts';
import { withMeta } from '../meta.ts';
import { age, containerCells, formatLabels } from '../printing.ts';
import { schemaName } from '../schema.ts';
import { formatLabelSelector } from '../selectors.ts';
import { Path } from '../validation/field.ts';
import { subdomainName } from '../validation/names.ts';
import { templateWarnings } from '../validation/pod-warnings.ts';
import { annotationsOf, defineKind, restoreFields } from './define.ts';
import { daemonSetRules, daemonSetStatus, daemonSetUpdate } from '../validation/stateless.ts';
import { onCreate, onUpdate } from '../validation/updates.ts';

const specPath = new Path('spec');
const templatePath = specPath.child('template');
/** The deprecated template generation, exposed only through this annotation. */
const templateGeneration = 'deprecated.daemonset.template.generation';

function generationOf(set: DaemonSet): number {
  return Number(annotationsOf(set)[templateGeneration] ?? 0);
}

function withTemplateGeneration(set: DaemonSet, generation: number): DaemonSet {
  const text = String(generation);
  return annotationsOf(set)[templateGeneration] === text
    ? set
    : withMeta(set, { annotations: { ...set.metadata.annotations, [templateGeneration]: text } });
}

function defaultStrategy(before: DaemonSetUpdateStrategy): DaemonSetUpdateStrategy {
  const strategy = fill(before, { type: 'RollingUpdate' });
  // The internal type has non-pointer fields here, so missing values become 0.
  if (strategy.type !== 'RollingUpdate')
    return change(strategy, 'rollingUpdate', (rolling) => fill(rolling, { maxUnavailable: 0, maxSurge: 0 }));
  return change(fill(strategy, { rollingUpdate: {} }), 'rollingUpdate', (rolling) => fill(rolling, { maxUnavailable: 1, maxSurge: 0 }));
}

function defaultSpec(before: DaemonSetSpec): DaemonSetSpec {
  const spec = change(fill(before, { updateStrategy: {}, revisionHistoryLimit: 10 }), 'updateStrategy', defaultStrategy);
  return change(spec, 'template', defaultPodTemplate);
}

export const daemonSetKind = defineKind<DaemonSet>({
  group: 'apps',
  version: 'v1',
  kind: 'DaemonSet',
  plural: 'daemonsets',
  shortNames: ['ds'],
  categories: ['all'],
  namespaced: true,
  subresources: ['status'],
  versionAnnotations: [templateGeneration],
  schema: schemaName('apps.v1', 'DaemonSet'),
  generation: ['spec'],
  nameRule: subdomainName,
  defaults: (set) => change(withTemplateGeneration(set, generationOf(set)), 'spec', defaultSpec),
  prepareForCreate: (set) => ({
    ...withTemplateGeneration(set, Math.max(1, generationOf(set))),
    status: { currentNumberScheduled: 0, numberMisscheduled: 0, desiredNumberScheduled: 0, numberReady: 0 },
  }),
  prepareForUpdate: (next, old) => {
    const changed = !jsonEqual(next.spec?.template, old.spec?.template);
    return withTemplateGeneration(restoreFields(next, old, 'status'), generationOf(old) + (changed ? 1 : 0));
  },
  validate: onCreate(daemonSetRules),
  validateUpdate: onUpdate(daemonSetUpdate),
  status: {
    prepareForUpdate: (next, old) => withTemplateGeneration(restoreFields(next, old, 'spec'), generationOf(old)),
    validateUpdate: onUpdate(daemonSetStatus),
  },
  warnings: (next, old) =>
    old === undefined || next.metadata.generation !== old.metadata.generation ? templateWarnings(next.spec?.template, templatePath) : [],
  row: ({ metadata, spec, status }, nowMs) => [
    metadata.name ?? '',
    status?.desiredNumberScheduled ?? 0,
    status?.currentNumberScheduled ?? 0,
    status?.numberReady ?? 0,
    status?.updatedNumberScheduled ?? 0,
    status?.numberAvailable ?? 0,
    formatLabels(spec?.template?.spec?.nodeSelector),
    age(metadata.creationTimestamp, nowMs),
    ...containerCells(spec?.template?.spec?.containers),
    formatLabelSelector(spec?.selector ?? undefined),
  ],
});
