import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { textOfBytes } from '#lib/base/byte-text.ts';
import { TestCluster } from '#testing/clusters.ts';
import { runToEnd } from '#workstation/run-to-completion.ts';

const BYTES = Buffer.from('feedfeed000000020d0a80e4bda0ff', 'hex');
const BASE64 = BYTES.toString('base64');
const FILES = { 'store.jks': textOfBytes(BYTES), 'note.txt': '你好\n' };

const cluster = new TestCluster(1, 1);

function kubectl(line: string, others: Readonly<Record<string, string>> = {}): string {
  const files = Object.entries({ ...FILES, ...others }).map(([name, text]) => ({ name, text }));
  const { stdout, stderr } = runToEnd(cluster.session.kernel, line.split(' '), files);
  return stdout + stderr;
}

test('a ConfigMap has a binary file in binaryData, and a text file in data', () => {
  const line = 'create configmap a --from-file=store.jks,note.txt --append-hash --dry-run=client -o yaml';
  expect(parse(kubectl(line))).toMatchObject({
    binaryData: { 'store.jks': BASE64 },
    data: { 'note.txt': '你好\n' },
    metadata: { name: 'a-8fmg7fmcgb' },
  });
});

test('an overlay keeps the binary files that its base has generated', () => {
  const output = kubectl('kustomize .', {
    'base/store.jks': FILES['store.jks'],
    'base/kustomization.yaml': 'configMapGenerator: [{name: a, files: [store.jks]}]',
    'kustomization.yaml': 'resources: [base]\nconfigMapGenerator: [{name: a, behavior: merge, files: [note.txt]}]',
  });
  expect(parse(output)).toMatchObject({
    binaryData: { 'store.jks': BASE64 },
    data: { 'note.txt': '你好\n' },
    metadata: { name: 'a-6t5d98d4c8' },
  });
});

test('a pod reads the bytes of a Secret from its volume', () => {
  const pod = `{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {volumes: [{name: keys, secret: {secretName: keys}}],
    containers: [{name: web, image: nginx, volumeMounts: [{name: keys, mountPath: /keys}]}]}}`;
  kubectl('create secret generic keys --from-file=store.jks');
  kubectl('apply -f pod.yaml', { 'pod.yaml': pod });
  kubectl('wait --for=condition=Ready pod/web');
  expect(kubectl('exec web -- base64 /keys/store.jks')).toBe(`${BASE64}\n`);
});
