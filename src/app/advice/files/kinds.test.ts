import { beforeAll, expect, test } from 'vitest';
import { setLanguage, startTranslations } from '#app/i18n/index.ts';
import { explainKind } from './kinds.ts';

const SERVED = [
  { apiVersion: 'v1', kind: 'Pod' },
  { apiVersion: 'apps/v1', kind: 'Deployment' },
  { apiVersion: 'apps/v1', kind: 'StatefulSet' },
  { apiVersion: 'autoscaling/v1', kind: 'HorizontalPodAutoscaler' },
  { apiVersion: 'autoscaling/v2', kind: 'HorizontalPodAutoscaler' },
  { apiVersion: 'example.org/v1', kind: 'Lecture' },
];

beforeAll(async () => {
  startTranslations();
  await import('../texts.ts');
});

const NO_DEFINITION = 'Apply its CustomResourceDefinition first, or add it to this file.';

test.each([
  ['apps/v1', 'Deploymnet', 'Did you mean Deployment instead of Deploymnet?', 'apps/v1 Deployment'],
  ['v1', 'pod', 'Did you mean Pod instead of pod?', 'v1 Pod'],
  ['v1', 'Deployment', 'Deployment is in apps/v1, not in v1.', 'apps/v1 Deployment'],
  ['extensions/v1beta1', 'Deployment', 'Deployment is in apps/v1, not in extensions/v1beta1.', 'apps/v1 Deployment'],
  [
    'autoscaling/v2beta2',
    'HorizontalPodAutoscaler',
    'HorizontalPodAutoscaler is in autoscaling/v1, autoscaling/v2, not in autoscaling/v2beta2.',
    'autoscaling/v2 HorizontalPodAutoscaler',
  ],
  ['example.org/v2', 'Lecture', 'Lecture is in example.org/v1, not in example.org/v2.', 'example.org/v1 Lecture'],
  ['apps/v1', 'Widget', 'apps/v1 has no kind Widget. It has Deployment, StatefulSet.', ''],
  ['policy/v1beta1', 'PodSecurityPolicy', 'This version of Kubernetes has no kind PodSecurityPolicy.', ''],
  [
    'audit.k8s.io/v1',
    'Policy',
    'Policy is a configuration that a program reads itself, not an object of the API. Move it to a YAML file of its own.',
    '',
  ],
  ['example.com/v1', 'Widget', `The cluster has no kind Widget in example.com/v1. ${NO_DEFINITION}`, ''],
  ['serving.example.net/v1', 'Pod', `The cluster has no kind Pod in serving.example.net/v1. ${NO_DEFINITION}`, ''],
])('%s %s', (apiVersion, kind, sentence, expected) => {
  const explained = explainKind({ apiVersion, kind }, SERVED);
  expect(explained.sentence).toBe(sentence);
  expect(explained.meant ? `${explained.meant.apiVersion} ${explained.meant.kind}` : '').toBe(expected);
});

test('is translated into Chinese', async () => {
  await setLanguage('zh-CN');
  expect(explainKind({ apiVersion: 'example.com/v1', kind: 'Widget' }, SERVED).sentence).toContain('集群在 example.com/v1 中没有 Widget');
  await setLanguage('en');
});
