import { expect, it } from 'vitest';
import type { CertificateSigningRequest } from '../api/generated/types.ts';
import { csrCleaner } from './csrcleaner.ts';
import { TestKit } from './testing/testkit.ts';

const START = '2026-01-01T00:00:00Z';
const request = (name: string, type?: 'Approved' | 'Denied', certificate?: string): CertificateSigningRequest => ({
  apiVersion: 'certificates.k8s.io/v1',
  kind: 'CertificateSigningRequest',
  metadata: { name, creationTimestamp: START },
  spec: { request: '', signerName: 'example.org/x' },
  status: {
    ...(certificate !== undefined && { certificate }),
    ...(type && { conditions: [{ type, status: 'True', lastUpdateTime: START }] }),
  },
});

it('deletes decided requests after an hour and pending ones after a day', () => {
  const k = new TestKit(csrCleaner);
  const left = (hours: number): readonly (string | undefined)[] => {
    k.run(hours * 3_600_000_000);
    k.enqueue('');
    k.run(k.nowUs);
    return k.all('certificatesigningrequests').map(({ metadata }) => metadata.name);
  };
  for (const each of [request('new'), request('approved', 'Approved'), request('issued', 'Approved', 'eA=='), request('denied', 'Denied')])
    k.put('certificatesigningrequests', each);
  expect(left(1)).toEqual(['new', 'approved', 'issued', 'denied']);
  expect(left(2)).toEqual(['new', 'approved']);
  expect(left(25)).toEqual(['approved']);
});
