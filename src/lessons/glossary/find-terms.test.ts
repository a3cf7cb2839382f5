import { expect, test } from 'vitest';
import { findTerms } from './find-terms.ts';
import { TERMS } from './terms.ts';

const found = (text: string): readonly string[] => findTerms(text).flatMap(({ term }) => term?.name ?? []);

test('finds the first mention of each term and keeps the text whole', () => {
  const text = 'Pods fail their liveness probes, so the kubelet restarts the pods.';
  expect(found(text)).toEqual(['pod', 'liveness probe', 'kubelet']);
  expect(findTerms(text).reduce((all, part) => all + part.text, '')).toBe(text);
});

test('leaves names and ordinary words alone', () => {
  expect(found('A good job: node-1 reads pod.yaml in a secret tripod, with zone=a.')).toEqual([]);
});

test('finds English and Chinese terms in Chinese text', () => {
  expect(found('调度器为Pod选择节点，容器运行时启动静态 Pod。')).toEqual(['scheduler', 'pod', 'node', 'container runtime', 'static pod']);
});

test('every spelling leads to its own term', () => {
  for (const { name, aliases } of TERMS)
    for (const spelling of [name, ...aliases.split('|').filter(Boolean)]) expect(found(spelling)).toEqual([name]);
});
