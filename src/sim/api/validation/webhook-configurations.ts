// The rules for mutating and validating webhook configurations.
import type { MutatingWebhook, ServiceReference, WebhookClientConfig } from '../generated/types.ts';
import { jsonEqual } from '../json-equal.ts';
import { cel } from '../lazy-modules.ts';
import { failurePolicy, matchConditions, matchPolicy, reinvocationPolicy, requestRule } from './admission-matching.ts';
import type { Rules } from './engine.ts';
import { labelSelector } from './labels.ts';
import { dns1035Label, dns1123Subdomain } from './names.ts';
import {
  cases,
  derived,
  each,
  first,
  format,
  formatAsOne,
  ifAbsent,
  invalid,
  missing,
  must,
  oneOf,
  optional,
  provided,
  range,
  required,
  unique,
  unsupported,
  using,
} from './rules.ts';
import type { Create, Update, UpdateRules } from './updates.ts';
import { metadataAsOnCreate, validateCreate, validateUpdate } from './updates.ts';
import { webhookService, webhookUrl } from './webhooks.ts';

interface Configuration {
  readonly webhooks?: readonly MutatingWebhook[];
}

const SIDE_EFFECTS = ['None', 'NoneOnDryRun'];

const clientConfig: Rules<WebhookClientConfig> = cases(({ url, service }) => (url === undefined) === (service === undefined), {
  true: missing('exactly one of url or service is required'),
  // The real server mixes up the name and the namespace.
  false: {
    url: webhookUrl,
    service: derived((service: ServiceReference) => ({ ...service, name: service.namespace, namespace: service.name }), webhookService),
  },
});

/** The context says whether any webhook's conditions have changed. */
const webhook: Rules<MutatingWebhook, boolean> = [
  {
    name: required(
      first(
        formatAsOne(dns1123Subdomain),
        must((name) => name.split('.').length > 2, 'should be a domain with at least three segments separated by dots'),
      ),
    ),
    rules: each(requestRule),
    failurePolicy,
    matchPolicy,
    sideEffects: [ifAbsent(unsupported(SIDE_EFFECTS)), oneOf(SIDE_EFFECTS)],
    timeoutSeconds: range(1, 30, 'the timeout value must be between 1 and 30 seconds'),
    namespaceSelector: labelSelector,
    objectSelector: labelSelector,
    reinvocationPolicy,
    clientConfig,
    matchConditions: provided(
      ({ context }) => context,
      using((_, { parent }) => cel.get().compileConditions(parent), matchConditions),
    ),
    admissionReviewVersions: required(
      'must specify one of v1, v1beta1',
      each(first(unique({ repeat: invalid('duplicate version') }), format(dns1035Label))),
      must((versions) => versions.includes('v1') || versions.includes('v1beta1'), 'must include at least one of v1, v1beta1'),
    ),
  },
  { name: optional(unique()) },
];

const conditionsOf = (list: readonly MutatingWebhook[] = []): unknown => list.map((each) => each.matchConditions ?? []);

const configuration: Rules<Configuration> = {
  webhooks: using((list, { old }) => !jsonEqual(conditionsOf(list), conditionsOf(old)), each<MutatingWebhook, boolean, unknown>(webhook)),
};

const update: UpdateRules<Configuration> = [metadataAsOnCreate, configuration];

export const validateWebhooks = (...args: Create<Configuration>): void => validateCreate(configuration, ...args);
export const validateWebhooksUpdate = (...args: Update<Configuration>): void => validateUpdate(update, ...args);
