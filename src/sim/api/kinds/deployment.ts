// Deployments (models pkg/registry/apps/deployment and pkg/apis/apps/validation).
import type { Deployment, DeploymentSpec, DeploymentStrategy } from '../generated/types.ts';
import { change, fill } from '../defaults/fill.ts';
import { defaultPodTemplate } from '../defaults/pod.ts';
import { jsonEqual } from '../json-equal.ts';
import { age, containerCells } from '../printing.ts';
import { schemaName } from '../schema.ts';
import { Path } from '../validation/field.ts';
import { subdomainName } from '../validation/names.ts';
import { isUsableSelector, workloadWarnings, selectorText } from '../validation/workloads.ts';
import { annotationsOf, defineKind, restoreFields, keepLabels, withGeneration } from './define.ts';
import { deploymentRules, deploymentStatus, deploymentUpdate } from '../validation/stateless.ts';
import { onCreate, onUpdate } from '../validation/updates.ts';

const specPath = new Path('spec');
const templatePath = specPath.child('template');

function defaultStrategy(before: DeploymentStrategy): DeploymentStrategy {
  const strategy = fill(before, { type: 'RollingUpdate' });
  return strategy.type === 'RollingUpdate'
    ? { ...strategy, rollingUpdate: fill(strategy.rollingUpdate ?? {}, { maxUnavailable: '25%', maxSurge: '25%' }) }
    : strategy;
}

function isDefaulted(strategy: DeploymentStrategy | undefined): boolean {
  return (
    strategy?.type === 'Recreate' ||
    (strategy?.rollingUpdate?.maxSurge !== undefined && strategy.rollingUpdate.maxUnavailable !== undefined && strategy.type !== undefined)
  );
}

function defaultSpec(before: DeploymentSpec): DeploymentSpec {
  const spec = fill(before, { replicas: 1, revisionHistoryLimit: 10, progressDeadlineSeconds: 600 });
  const withStrategy = isDefaulted(spec.strategy) ? spec : { ...spec, strategy: defaultStrategy(spec.strategy ?? {}) };
  return change(withStrategy, 'template', defaultPodTemplate);
}

export const deploymentKind = defineKind<Deployment>({
  group: 'apps',
  version: 'v1',
  kind: 'Deployment',
  plural: 'deployments',
  shortNames: ['deploy'],
  categories: ['all'],
  namespaced: true,
  subresources: ['scale', 'status'],
  schema: schemaName('apps.v1', 'Deployment'),
  generation: ['spec'],
  nameRule: subdomainName,
  defaults: (deployment) => change(deployment, 'spec', defaultSpec),
  prepareForCreate: (deployment) => ({ ...deployment, status: {} }),
  // Annotation changes also increment the generation, because annotations are copied to ReplicaSets.
  prepareForUpdate: (next, old) => {
    const kept = restoreFields(next, old, 'status');
    return jsonEqual(annotationsOf(next), annotationsOf(old)) ? kept : withGeneration(kept, (old.metadata.generation ?? 0) + 1);
  },
  validate: onCreate(deploymentRules),
  validateUpdate: onUpdate(deploymentUpdate),
  status: {
    prepareForUpdate: (next, old) => keepLabels(restoreFields(next, old, 'spec'), old),
    validateUpdate: onUpdate(deploymentStatus),
  },
  scale: {
    replicas: ({ spec }) => spec?.replicas ?? 0,
    statusReplicas: ({ status }) => status?.replicas ?? 0,
    selector: ({ spec }) => selectorText(spec?.selector),
    withReplicas: (deployment, replicas) => change(deployment, 'spec', (spec) => ({ ...spec, replicas })),
  },
  warnings: (next, old) => workloadWarnings(next, old, next.spec?.template, templatePath),
  row: ({ metadata, spec, status }, nowMs) => [
    metadata.name ?? '',
    `${status?.readyReplicas ?? 0}/${spec?.replicas ?? 0}`,
    status?.updatedReplicas ?? 0,
    status?.availableReplicas ?? 0,
    age(metadata.creationTimestamp, nowMs),
    ...containerCells(spec?.template.spec?.containers),
    isUsableSelector(spec?.selector) ? selectorText(spec?.selector) : '<invalid>',
  ],
});
