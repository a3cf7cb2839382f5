import { describe, expect, it } from 'vitest';
import type { ObjectMeta, Pod } from '../../api/generated/types.ts';
import { ObjectListers } from '../listers.ts';
import { dynamicResources } from './dynamic-resources.ts';

const owner = (uid: string): ObjectMeta => ({ ownerReferences: [{ apiVersion: 'v1', kind: 'Pod', name: 'app', uid, controller: true }] });
const CLAIMS: Readonly<Record<string, ObjectMeta>> = {
  own: owner('1'),
  foreign: owner('2'),
  leaving: { ...owner('2'), deletionTimestamp: '2026-01-01T00:00:00Z' },
};

/** `named` are the claims that the pod names. `generated` is the status of its one template entry, which comes last. */
function refusalOf(named: readonly string[], generated?: { readonly resourceClaimName?: string }): string | undefined {
  const listers = new ObjectListers();
  for (const [name, rest] of Object.entries(CLAIMS)) {
    const metadata = { namespace: 'x', name, ...rest };
    listers.set('resourceclaims', { apiVersion: 'resource.k8s.io/v1', kind: 'ResourceClaim', metadata, spec: {} });
  }
  const resourceClaims = [...named.map((name) => ({ name, resourceClaimName: name })), { name: 'gpu', resourceClaimTemplateName: 'gpu' }];
  const pod: Pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { namespace: 'x', name: 'app', uid: '1' },
    spec: { containers: [], resourceClaims },
    status: { resourceClaimStatuses: generated && [{ name: 'gpu', ...generated }] },
  };
  return dynamicResources.preEnqueue?.(pod, listers)?.reasons[0];
}

describe('a pod with ResourceClaims', () => {
  it.each<readonly [readonly string[], { readonly resourceClaimName?: string } | undefined, string | undefined]>([
    [['foreign'], { resourceClaimName: 'own' }, undefined],
    [[], {}, undefined],
    [[], undefined, 'pod "x/app": ResourceClaim not created yet'],
    [['absent', 'leaving'], undefined, 'could not find ResourceClaim "x/absent"'],
    [[], { resourceClaimName: 'leaving' }, 'resourceclaim "leaving" is being deleted'],
    [[], { resourceClaimName: 'foreign' }, 'ResourceClaim x/foreign was not created for pod x/app (pod is not owner)'],
  ])('that names %j and has the generated claim %j waits because of: %s', (named, generated, message) => {
    expect(refusalOf(named, generated)).toBe(message);
  });
});
