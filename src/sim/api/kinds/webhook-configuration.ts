// Admission webhook configurations (models pkg/registry/admissionregistration).
import { change, mapItems, fill } from '../defaults/fill.ts';
import type {
  MutatingWebhook,
  MutatingWebhookConfiguration,
  ValidatingWebhook,
  ValidatingWebhookConfiguration,
} from '../generated/types.ts';
import { age } from '../printing.ts';
import { schemaName } from '../schema.ts';
import { subdomainName } from '../validation/names.ts';
import { validateWebhooks, validateWebhooksUpdate } from '../validation/webhook-configurations.ts';
import { defineKind } from './define.ts';
import type { KindOf } from './define.ts';

function defaultWebhook<T extends MutatingWebhook | ValidatingWebhook>(webhook: T): T {
  const filled = fill(webhook as ValidatingWebhook, {
    failurePolicy: 'Fail',
    matchPolicy: 'Equivalent',
    namespaceSelector: {},
    objectSelector: {},
    timeoutSeconds: 10,
  });
  const ruled = change(filled, 'rules', (rules) => mapItems(rules, (rule) => fill(rule, { scope: '*' })));
  return change(ruled, 'clientConfig', (client) => change(client, 'service', (service) => fill(service, { port: 443 }))) as T;
}

type Configuration = MutatingWebhookConfiguration | ValidatingWebhookConfiguration;

function kindOf<T extends Configuration>(
  kind: T['kind'],
  plural: string,
  defaultOwn: (webhook: MutatingWebhook) => MutatingWebhook,
): KindOf<Configuration> {
  return defineKind<Configuration>({
    group: 'admissionregistration.k8s.io',
    version: 'v1',
    kind,
    plural,
    categories: ['api-extensions'],
    namespaced: false,
    schema: schemaName('admissionregistration.v1', kind),
    unconditionalUpdate: false,
    generation: ['webhooks'],
    nameRule: subdomainName,
    defaults: (configuration) =>
      change(configuration as MutatingWebhookConfiguration, 'webhooks', (webhooks) =>
        mapItems(webhooks, (webhook) => defaultOwn(defaultWebhook(webhook))),
      ),
    validate: validateWebhooks,
    validateUpdate: validateWebhooksUpdate,
    row: ({ metadata, webhooks = [] }, nowMs) => [metadata.name ?? '', webhooks.length, age(metadata.creationTimestamp, nowMs)],
  });
}

export const mutatingWebhookConfigurationKind = kindOf<MutatingWebhookConfiguration>(
  'MutatingWebhookConfiguration',
  'mutatingwebhookconfigurations',
  (webhook) => fill(webhook, { reinvocationPolicy: 'Never' }),
);
export const validatingWebhookConfigurationKind = kindOf<ValidatingWebhookConfiguration>(
  'ValidatingWebhookConfiguration',
  'validatingwebhookconfigurations',
  (webhook) => webhook,
);
