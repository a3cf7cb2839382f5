// Validates the spec and status of a StatefulSet.
import type { PodTemplateSpec, StatefulSetSpec, StatefulSetStatus, Volume } from '../generated/types.ts';
import { internalForm } from '../internal-form.ts';
import { validateClaimSpec } from './claims.ts';
import type { Errors } from './field.ts';
import { Path } from './field.ts';
import { nonNegative, orderedSelector, validateAnnotations, validateLabels } from './metadata.ts';
import { dns1123Label } from './names.ts';
import { validatePodAnnotations, validatePodTemplateSpec } from './pod.ts';
import {
  intOrPercentValue,
  isUsableSelector,
  validateAtMost100Percent,
  validateCounts,
  validateIntOrPercent,
  validateLongRunningTemplate,
  validateNotAbove,
  validateRequiredSelector,
  validateTemplateLabels,
} from './workloads.ts';

const specPath = new Path('spec');
const statusPath = new Path('status');
const templatePath = specPath.child('template');
const claimsPath = specPath.child('volumeClaimTemplates');

function validateStrategy(spec: StatefulSetSpec, errors: Errors): void {
  const path = specPath.child('updateStrategy');
  const rolling = spec.updateStrategy?.rollingUpdate;
  const at = path.child('rollingUpdate');
  switch (spec.updateStrategy?.type ?? '') {
    case '':
      errors.required(path);
      break;
    case 'OnDelete':
      if (rolling !== undefined)
        errors.invalid(
          at,
          internalForm(rolling, 'apps.RollingUpdateStatefulSetStrategy'),
          "only allowed for updateStrategy 'RollingUpdate'",
        );
      break;
    case 'RollingUpdate':
      if (rolling === undefined) break;
      nonNegative(rolling.partition, at.child('partition'), errors);
      if (rolling.maxUnavailable === undefined) break;
      validateIntOrPercent(rolling.maxUnavailable, at.child('maxUnavailable'), errors);
      if (intOrPercentValue(rolling.maxUnavailable) === 0)
        errors.invalid(at.child('maxUnavailable'), rolling.maxUnavailable, 'cannot be 0');
      validateAtMost100Percent(rolling.maxUnavailable, at.child('maxUnavailable'), errors);
      break;
    default:
      errors.invalid(path, internalForm(spec.updateStrategy, 'apps.StatefulSetUpdateStrategy'), "must be 'RollingUpdate' or 'OnDelete'");
  }
}

const validatedTemplates = new WeakMap<StatefulSetSpec, PodTemplateSpec>();

/** Returns the template as the controller will complete it, with claim volumes and a hostname. */
function templateAsRun(spec: StatefulSetSpec): PodTemplateSpec {
  const { template } = spec;
  const pod = template?.spec;
  const claims = spec.volumeClaimTemplates ?? [];
  if (template === undefined || pod === undefined || (!pod.subdomain && !pod.hostname && claims.length === 0)) return template ?? {};
  const known = validatedTemplates.get(spec);
  if (known !== undefined) return known;
  const { subdomain: _, hostname: __, ...rest } = pod;
  const names = new Set(claims.map(({ metadata }) => metadata.name ?? ''));
  const added: readonly Volume[] = [...names].map((name) => ({ name, persistentVolumeClaim: { claimName: name } }));
  const kept = (rest.volumes ?? []).filter(({ name }) => !names.has(name));
  const changed = { ...template, spec: claims.length === 0 ? rest : { ...rest, volumes: [...added, ...kept] } };
  validatedTemplates.set(spec, changed);
  return changed;
}

interface Rules {
  readonly isUpdate: boolean;
  readonly skipTemplate: boolean;
}

function validateTemplate(spec: StatefulSetSpec, rules: Rules, errors: Errors): void {
  const template = templateAsRun(spec);
  validateTemplateLabels(template, spec.selector, templatePath, errors);
  if (!rules.skipTemplate) validatePodTemplateSpec(template, templatePath, errors);
  const { labels, annotations } = template.metadata ?? {};
  if (labels !== undefined) validateLabels(labels, templatePath.child('labels'), errors);
  if (annotations === undefined) return;
  validateAnnotations(annotations, templatePath.child('annotations'), errors);
  validatePodAnnotations(annotations, template.spec ?? { containers: [] }, templatePath.child('annotations'), errors);
}

const retention = ['Retain', 'Delete'];

export function validateSpec(spec: StatefulSetSpec, rules: Rules, errors: Errors): void {
  const policy = spec.podManagementPolicy ?? '';
  if (policy === '') errors.required(specPath.child('podManagementPolicy'));
  else if (policy !== 'OrderedReady' && policy !== 'Parallel')
    errors.invalid(specPath.child('podManagementPolicy'), policy, "must be 'OrderedReady' or 'Parallel'");
  validateStrategy(spec, errors);
  for (const when of ['whenDeleted', 'whenScaled'] as const) {
    const value = spec.persistentVolumeClaimRetentionPolicy?.[when];
    if (spec.persistentVolumeClaimRetentionPolicy && !retention.includes(value ?? ''))
      errors.notSupported(specPath.child('persistentVolumeClaimRetentionPolicy').child(when), value ?? '', retention);
  }
  if (!rules.isUpdate)
    spec.volumeClaimTemplates?.forEach((claim, i) => validateClaimSpec(claim.spec ?? {}, claimsPath.index(i).child('spec'), errors));
  nonNegative(spec.replicas, specPath.child('replicas'), errors);
  nonNegative(spec.minReadySeconds, specPath.child('minReadySeconds'), errors);
  nonNegative(spec.ordinals?.start, specPath.child('ordinals.start'), errors);
  if (!rules.isUpdate && spec.serviceName)
    errors.invalidAll(specPath.child('serviceName'), spec.serviceName, dns1123Label(spec.serviceName));
  validateRequiredSelector(spec.selector, 'statefulset', specPath.child('selector'), errors);
  if (isUsableSelector(spec.selector)) validateTemplate(spec, rules, errors);
  else errors.invalid(specPath.child('selector'), orderedSelector(spec.selector), '');
  validateLongRunningTemplate(spec.template ?? {}, 'StatefulSet', templatePath, errors);
}
const counts = [
  'replicas',
  'readyReplicas',
  'currentReplicas',
  'updatedReplicas',
  'availableReplicas',
  'observedGeneration',
  'collisionCount',
];

export function validateStatus(status: StatefulSetStatus | undefined, errors: Errors): void {
  const all = { ...status };
  validateCounts(all, counts, statusPath, errors);
  for (const name of ['readyReplicas', 'currentReplicas', 'updatedReplicas', 'availableReplicas'])
    validateNotAbove(all, name, 'replicas', 'cannot be greater than status.replicas', statusPath, errors);
  validateNotAbove(all, 'availableReplicas', 'readyReplicas', 'cannot be greater than status.readyReplicas', statusPath, errors);
}
