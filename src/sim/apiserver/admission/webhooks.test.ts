import { describe, expect, it } from 'vitest';
import { allKinds } from '../../api/kinds/index.ts';
import { CONFIG_MAPS } from '../../api/resources.ts';
import { createRequest, deleteRequest } from '../../client/requests.ts';
import { TestWorld } from '../testing.ts';

const gvr = (kind: string): { group: string; version: string; resource: string } => ({
  group: 'admissionregistration.k8s.io',
  version: 'v1',
  resource: `${kind.toLowerCase()}s`,
});
const webhook = (more: object = {}): object => ({
  name: 'guard.example.org',
  admissionReviewVersions: ['v1'],
  sideEffects: 'None',
  clientConfig: { service: { name: 'guard', namespace: 'default', path: '/check' } },
  rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['*'], resources: ['configmaps'] }],
  ...more,
});
const configuration = (kind: string, ...webhooks: readonly object[]): object => ({
  apiVersion: 'admissionregistration.k8s.io/v1',
  kind,
  metadata: { name: 'guard' },
  webhooks,
});
const configMap = (name: string): object => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } });

describe('webhooks', () => {
  it.each(['ValidatingWebhookConfiguration', 'MutatingWebhookConfiguration'])('of a %s fail when unreachable', (kind) => {
    const world = new TestWorld(allKinds);
    world.must(createRequest(CONFIG_MAPS, configMap('old'), 'default'));
    world.must(createRequest(gvr(kind), configuration(kind, webhook()), ''));
    const failed =
      'Internal error occurred: failed calling webhook "guard.example.org": failed to call webhook: Post "https://guard.default.svc:443/check?timeout=10s": ';
    const message = (): unknown =>
      (world.call(createRequest(CONFIG_MAPS, configMap('new'), 'default')).body as { readonly message?: string }).message;
    expect(message()).toBe(`${failed}service "guard" not found`);
    expect(world.call(deleteRequest(CONFIG_MAPS, 'default', 'old')).code).toBe(500);
    world.must(
      createRequest(
        { group: '', version: 'v1', resource: 'services' },
        { apiVersion: 'v1', kind: 'Service', metadata: { name: 'guard' }, spec: { clusterIP: '10.96.0.9', ports: [{ port: 443 }] } },
        'default',
      ),
    );
    expect(message()).toBe(`${failed}dial tcp 10.96.0.9:443: connect: connection refused`);
    // The configuration can still be deleted, so that nobody is locked out.
    world.must(deleteRequest(gvr(kind), '', 'guard'));
    world.must(createRequest(CONFIG_MAPS, configMap('new'), 'default'));
  });

  it('follow failurePolicy and are called only for matching requests', () => {
    const world = new TestWorld(allKinds);
    const kind = 'ValidatingWebhookConfiguration';
    const elsewhere = { namespaceSelector: { matchLabels: { guarded: 'yes' } }, name: 'b.example.org' };
    const others = { matchConditions: [{ name: 'other', expression: 'object.metadata.name == "other"' }], name: 'c.example.org' };
    world.must(
      createRequest(gvr(kind), configuration(kind, webhook({ failurePolicy: 'Ignore' }), webhook(elsewhere), webhook(others)), ''),
    );
    world.must(createRequest(CONFIG_MAPS, configMap('new'), 'default'));
    expect(world.call(createRequest(CONFIG_MAPS, configMap('other'), 'default')).code).toBe(500);
  });

  it('may be outside of the cluster', () => {
    const world = new TestWorld(allKinds);
    const kind = 'ValidatingWebhookConfiguration';
    world.must(
      createRequest(gvr(kind), configuration(kind, webhook({ timeoutSeconds: 5, clientConfig: { url: 'https://guard.example.org' } })), ''),
    );
    expect(world.call(createRequest(CONFIG_MAPS, configMap('new'), 'default')).body).toMatchObject({
      message:
        'Internal error occurred: failed calling webhook "guard.example.org": failed to call webhook: Post "https://guard.example.org/?timeout=5s": dial tcp: lookup guard.example.org: no such host',
    });
  });

  it('are validated on creation', () => {
    const world = new TestWorld(allKinds);
    const kind = 'MutatingWebhookConfiguration';
    const wrong = [
      webhook({ name: 'guard', sideEffects: 'Some', timeoutSeconds: 31, clientConfig: {} }),
      webhook({ admissionReviewVersions: ['v2'], reinvocationPolicy: 'Maybe' }),
    ];
    expect(world.call(createRequest(gvr(kind), configuration(kind, ...wrong), '')).body).toMatchObject({
      details: {
        causes: [
          {
            field: 'webhooks[0].name',
            message: 'Invalid value: "guard": should be a domain with at least three segments separated by dots',
          },
          { field: 'webhooks[0].sideEffects', message: 'Unsupported value: "Some": supported values: "None", "NoneOnDryRun"' },
          { field: 'webhooks[0].timeoutSeconds', message: 'Invalid value: 31: the timeout value must be between 1 and 30 seconds' },
          { field: 'webhooks[0].clientConfig', message: 'Required value: exactly one of url or service is required' },
          { field: 'webhooks[1].reinvocationPolicy', message: 'Unsupported value: "Maybe": supported values: "IfNeeded", "Never"' },
          { field: 'webhooks[1].admissionReviewVersions', message: 'Invalid value: ["v2"]: must include at least one of v1, v1beta1' },
        ],
      },
    });
  });
});
