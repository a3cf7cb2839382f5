import { describe, expect, it } from 'vitest';
import type { Pod, ResourceClaimTemplate, ResourceResourceClaim } from '../../api/generated/types.ts';
import { INFORMERS } from '../informers.ts';
import { TestKit } from '../testing/testkit.ts';
import { resourceClaimController } from './index.ts';

const template: ResourceClaimTemplate = {
  apiVersion: 'resource.k8s.io/v1',
  kind: 'ResourceClaimTemplate',
  metadata: { name: 't', namespace: 'x' },
  spec: { metadata: { labels: { a: 'b' }, annotations: { c: 'd' } }, spec: { devices: {} } },
};
const pod = (name: string, more: Partial<Pod> = {}): Pod => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace: 'x', uid: 'u' },
  spec: { containers: [], resourceClaims: [{ name: 'gpu', resourceClaimTemplateName: 't' }] },
  ...more,
});
const kit = () =>
  new TestKit(
    resourceClaimController,
    {},
    Object.fromEntries(resourceClaimController.watches.map((name) => [name, INFORMERS.get(name)?.indexers ?? {}])),
  );

describe('claims from templates', () => {
  it('copy the template and are owned by their pod', () => {
    const k = kit();
    k.put('resourceclaimtemplates', template);
    k.put('pods', pod('app'));
    k.run();
    const [claim] = k.all<ResourceResourceClaim>('resourceclaims');
    expect(claim).toMatchObject({
      metadata: {
        generateName: 'app-gpu-',
        labels: { a: 'b' },
        annotations: { c: 'd', 'resource.kubernetes.io/pod-claim-name': 'gpu' },
        ownerReferences: [{ kind: 'Pod', name: 'app', uid: 'u', controller: true }],
      },
      spec: { devices: {} },
    });
    expect(k.get<Pod>('pods', 'x/app')?.status?.resourceClaimStatuses).toEqual([{ name: 'gpu', resourceClaimName: claim?.metadata.name }]);
  });

  it('are named after the pod and its claim entry, truncated if needed', () => {
    const k = kit();
    k.put('resourceclaimtemplates', template);
    k.put('pods', pod('p'.repeat(100)));
    k.run();
    expect(k.all('resourceclaims')[0]?.metadata.generateName).toBe(`${'p'.repeat(54)}-g`);
  });

  it('are recreated after deletion but not duplicated after a failed status update', () => {
    const k = kit();
    k.put('resourceclaimtemplates', template);
    k.put('pods', pod('app'));
    k.run();
    const first = k.all('resourceclaims')[0]?.metadata.name ?? '';
    k.put('pods', pod('app', { status: {} }));
    k.run();
    expect(k.all('resourceclaims')).toHaveLength(1);
    expect(k.get<Pod>('pods', 'x/app')?.status?.resourceClaimStatuses?.[0]?.resourceClaimName).toBe(first);
    k.remove('resourceclaims', `x/${first}`);
    k.run();
    expect(k.all('resourceclaims').map(({ metadata }) => metadata.name)).not.toEqual([first]);
    expect(k.all('resourceclaims')).toHaveLength(1);
  });
});

describe('claims that pods have reserved', () => {
  const claim = (uid: string): ResourceResourceClaim => ({
    apiVersion: 'resource.k8s.io/v1',
    kind: 'ResourceClaim',
    metadata: { name: 'c', namespace: 'x', finalizers: ['resource.kubernetes.io/delete-protection'] },
    spec: {},
    status: { allocation: {}, reservedFor: [{ resource: 'pods', name: 'app', uid }] },
  });

  it('are kept while the pod lives', () => {
    const k = kit();
    k.put('pods', pod('app'));
    k.put('resourceclaims', claim('u'));
    k.run();
    expect(k.get<ResourceResourceClaim>('resourceclaims', 'x/c')?.status?.reservedFor).toHaveLength(1);
  });

  it('are released when another pod reuses the name', () => {
    const k = kit();
    k.put('pods', pod('app'));
    k.put('resourceclaims', claim('earlier'));
    k.run();
    expect(k.get('resourceclaims', 'x/c')).toMatchObject({ metadata: { name: 'c' }, status: {} });
    expect(k.get<ResourceResourceClaim>('resourceclaims', 'x/c')?.status).toEqual({});
    expect(k.get('resourceclaims', 'x/c')?.metadata.finalizers).toBeUndefined();
  });
});
