// Validates admission webhook configurations (models pkg/apis/admissionregistration/validation).
import { cel } from '../lazy-modules.ts';
import type { MutatingWebhook, WebhookClientConfig } from '../generated/types.ts';
import { jsonEqual } from '../json-equal.ts';
import { failurePolicies, matchPolicies, reinvocationPolicies, validateMatchConditions, validateRule } from './admission-policies.ts';
import type { Errors } from './field.ts';
import { Path } from './field.ts';
import { validateLabelSelector } from './metadata.ts';
import { dns1035Label, dns1123Subdomain } from './names.ts';
import { validateWebhookService, validateWebhookUrl } from './webhooks.ts';

const reviewVersions = ['v1', 'v1beta1'];
/** The allowed classes, which have no side effects on a dry run. */
const sideEffectClasses = ['None', 'NoneOnDryRun'];
const MAX_TIMEOUT_SECONDS = 30;
const webhooksPath = new Path('webhooks');

type Webhook = Partial<MutatingWebhook>;

/** `old` holds the previous webhooks on update. Unchanged match conditions are not revalidated. */
export function validateWebhooks(webhooks: readonly Webhook[], old: readonly Webhook[] | undefined, errors: Errors): void {
  const sameConditions =
    old?.length === webhooks.length && webhooks.every(({ matchConditions }, i) => jsonEqual(matchConditions, old[i]?.matchConditions));
  webhooks.forEach((webhook, i) => {
    const at = webhooksPath.index(i);
    validateWebhook(webhook, at, errors);
    if (!sameConditions)
      validateMatchConditions(
        webhook.matchConditions ?? [],
        cel.get().compileConditions(webhook).matchConditions,
        at.child('matchConditions'),
        errors,
      );
    validateReviewVersions(webhook.admissionReviewVersions ?? [], at.child('admissionReviewVersions'), errors);
    if (webhook.name && webhooks.findIndex(({ name }) => name === webhook.name) < i) errors.duplicate(at.child('name'), webhook.name);
  });
}

function validateWebhook(webhook: Webhook, path: Path, errors: Errors): void {
  const {
    name = '',
    rules = [],
    failurePolicy,
    matchPolicy,
    sideEffects,
    timeoutSeconds,
    namespaceSelector,
    objectSelector,
    reinvocationPolicy,
    clientConfig = {},
  } = webhook;
  validateQualified(name, path.child('name'), errors);
  rules.forEach((rule, i) => validateRule(rule, path.child('rules').index(i), errors));
  const oneOf = (field: string, value: string | undefined, values: readonly string[]): void => {
    if (value !== undefined && !values.includes(value)) errors.notSupported(path.child(field), value, values);
  };
  oneOf('failurePolicy', failurePolicy, failurePolicies.toSorted());
  oneOf('matchPolicy', matchPolicy, matchPolicies);
  if (sideEffects === undefined) errors.required(path.child('sideEffects'), `must specify one of ${sideEffectClasses.join(', ')}`);
  oneOf('sideEffects', sideEffects, sideEffectClasses);
  if (timeoutSeconds !== undefined && (timeoutSeconds > MAX_TIMEOUT_SECONDS || timeoutSeconds < 1)) {
    errors.invalid(path.child('timeoutSeconds'), timeoutSeconds, `the timeout value must be between 1 and ${MAX_TIMEOUT_SECONDS} seconds`);
  }
  if (namespaceSelector) validateLabelSelector(namespaceSelector, path.child('namespaceSelector'), errors);
  if (objectSelector) validateLabelSelector(objectSelector, path.child('objectSelector'), errors);
  oneOf('reinvocationPolicy', reinvocationPolicy, reinvocationPolicies);
  validateClient(clientConfig, path.child('clientConfig'), errors);
}

function validateQualified(name: string, path: Path, errors: Errors): void {
  const problems = dns1123Subdomain(name);
  if (name === '') errors.required(path);
  else if (problems.length > 0) errors.invalid(path, name, problems.join(','));
  else if (name.split('.').length < 3) errors.invalid(path, name, 'should be a domain with at least three segments separated by dots');
}

function validateClient({ url, service }: WebhookClientConfig, path: Path, errors: Errors): void {
  if ((url === undefined) === (service === undefined)) errors.required(path, 'exactly one of url or service is required');
  else if (url !== undefined) validateWebhookUrl(url, path.child('url'), errors);
  // The real server swaps name and namespace here, so errors name the wrong field.
  else if (service !== undefined)
    validateWebhookService(service.name, service.namespace, service.path, service.port ?? 0, path.child('service'), errors);
}

function validateReviewVersions(versions: readonly string[], path: Path, errors: Errors): void {
  const known = reviewVersions.join(', ');
  if (versions.length === 0) {
    errors.required(path, `must specify one of ${known}`);
    return;
  }
  versions.forEach((version, i) => {
    if (versions.indexOf(version) < i) errors.invalid(path.index(i), version, 'duplicate version');
    else errors.invalidAll(path.index(i), version, dns1035Label(version));
  });
  if (!versions.some((version) => reviewVersions.includes(version)))
    errors.invalid(path, versions, `must include at least one of ${known}`);
}
