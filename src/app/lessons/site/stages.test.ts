// A saved attempt records its start, but that is fitted to the lesson's stage again when it opens. So a released stage must not change:
// add another one, and a new revision of the lessons that start from it.
import { expect, test } from 'vitest';
import { sha256Hex } from '#lib/base/sha256.ts';
import { DEFAULT_CHOICES, STAGE_NAMES, type StageName } from './site.ts';
import { freeFieldsAt, imageAt, standardFiles } from './standard.ts';

const RECORDED: Readonly<Record<StageName, string>> = {
  none: '23f4db95481f',
  pod: '14caca0f2834',
  deployment: '09289d42780c',
  service: '710106ad0eab',
  page: '58c14b60540e',
  image: 'b82151f1e8ff',
  labels: 'dff04802e534',
  requests: '860f7c14f956',
  settings: '08c3f2a51914',
  address: '9f499f184e7c',
  release: 'eced68a3a6fa',
  uploads: '76107163961a',
};

const COUNTS = [1, 2, 3, 4, 5, 20, 21];
const QUANTITIES = ['49m', '50m', '300m', '301m', '0Gi', '1Gi', '999M', '1000Mi', '1Ti'];
const PAGE_PROBE = { httpGet: { path: '/', port: 80 } };

/** Values on both sides of the limits of the free fields. */
const SAMPLES: readonly unknown[] = [
  ...COUNTS,
  ...QUANTITIES,
  ...[0, 1, 10, 11].map((periodSeconds) => ({ ...PAGE_PROBE, periodSeconds })),
  ...[0, 30, 31].map((initialDelaySeconds) => ({ ...PAGE_PROBE, initialDelaySeconds })),
  ...[80, 8080].map((port) => ({ tcpSocket: { port } })),
];

function digestOf(stage: StageName): string {
  const free = freeFieldsAt(stage).map(({ object, path, accepts }) => [object, path, SAMPLES.filter(accepts)]);
  return sha256Hex(JSON.stringify([standardFiles(stage, DEFAULT_CHOICES), imageAt(stage), free])).slice(0, 12);
}

test('every stage still has the same files, image and free fields', () => {
  expect(Object.fromEntries(STAGE_NAMES.map((stage) => [stage, digestOf(stage)]))).toEqual(RECORDED);
});
