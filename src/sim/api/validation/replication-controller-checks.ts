// Validation for kinds/replication-controller.ts.
import { sortedMembers } from '../../../base/order.ts';
import type { ReplicationController, ReplicationControllerSpec } from '../generated/types.ts';
import { change } from '../defaults/fill.ts';
import { withMeta } from '../meta.ts';
import { matchesSelector, selectorOfLabels } from '../selectors.ts';
import type { Errors } from './field.ts';
import { Path } from './field.ts';
import { nonNegative } from './metadata.ts';
import { validatePodTemplateSpec } from './pod.ts';
import { validateLongRunningTemplate } from './workloads.ts';
import { validateReplicaCounts } from './replica-set-checks.ts';
import type { UpdateChecks } from '../kinds/define.ts';

const specPath = new Path('spec');
const templatePath = specPath.child('template');

/** Defaults the selector and labels to the template's labels. */
export function defaultLabels(controller: ReplicationController): ReplicationController {
  const labels = controller.spec?.template?.metadata?.labels;
  if (labels === undefined) return controller;
  const selector = Object.keys(controller.spec?.selector ?? {}).length > 0 ? controller.spec?.selector : labels;
  const selected = change(controller, 'spec', (spec) => (spec.selector === selector ? spec : { ...spec, selector }));
  return Object.keys(controller.metadata.labels ?? {}).length > 0 ? selected : withMeta(selected, { labels });
}

function validateSpec(spec: ReplicationControllerSpec, errors: Errors): void {
  nonNegative(spec.minReadySeconds, specPath.child('minReadySeconds'), errors);
  const selector = spec.selector ?? {};
  const isEmpty = Object.keys(selector).length === 0;
  if (isEmpty) errors.required(specPath.child('selector'));
  if (spec.replicas === undefined) errors.required(specPath.child('replicas'));
  else nonNegative(spec.replicas, specPath.child('replicas'), errors);
  const { template } = spec;
  if (template === undefined) {
    errors.required(templatePath);
    return;
  }
  const labels = template.metadata?.labels;
  if (!isEmpty && !matchesSelector(selectorOfLabels(selector), labels)) {
    errors.invalid(
      templatePath.child('metadata').child('labels'),
      labels === undefined ? null : sortedMembers(labels),
      '`selector` does not match template `labels`',
    );
  }
  validatePodTemplateSpec(template, templatePath, errors);
  validateLongRunningTemplate(template, 'ReplicationController', templatePath, errors);
}

const counts = ['replicas', 'fullyLabeledReplicas', 'readyReplicas', 'availableReplicas', 'observedGeneration'];

export function validateReplicationControllerCreate(controller: ReplicationController, errors: Errors): void {
  validateSpec(controller.spec ?? {}, errors);
}

export function validateReplicationControllerUpdate(
  next: ReplicationController,
  _old: ReplicationController,
  errors: Errors,
  checks: UpdateChecks,
): void {
  checks.metadata();
  validateSpec(next.spec ?? {}, errors);
}

export function validateReplicationControllerStatusWrite(
  next: ReplicationController,
  _old: ReplicationController,
  errors: Errors,
  checks: UpdateChecks,
): void {
  checks.metadata();
  validateReplicaCounts({ ...next.status }, counts, errors);
}
