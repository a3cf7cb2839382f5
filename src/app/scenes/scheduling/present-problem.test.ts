import { createInstance } from 'i18next';
import { describe, expect, test } from 'vitest';
import inspector from '#app/i18n/en/inspector.ts';
import { deployment } from '#testing/board.ts';
import { PageCluster } from '#testing/page-cluster.ts';
import { findingWords } from '../findings/words.ts';
import { type PresentProblem, presentProblem } from './present-problem.ts';

function problemAfter(objects: readonly object[], ...commands: string[]): PresentProblem | undefined {
  const cluster = new PageCluster();
  cluster.apply(objects, 30);
  for (const command of commands) cluster.run(command.split(' '), 45);

  const waiting = cluster.kubectl('get pods --field-selector=status.phase=Pending -o name').split('\n');
  const keys = waiting.map((name) => name.replace('pod/', 'default/'));
  return presentProblem(cluster.query({ type: 'findings' }).findings, keys);
}

const budget = {
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  metadata: { name: 'till' },
  spec: { minAvailable: 3, selector: { matchLabels: { app: 'till' } } },
};

describe('the present problem', () => {
  test('is a blocked drain, before a pod that was Pending already', () => {
    const problem = problemAfter([deployment('huge', 1, '9'), deployment('till', 3, '100m'), budget], 'drain node-1 --ignore-daemonsets');
    expect(problem).toMatchObject({ type: 'node', finding: { symptom: { code: 'drainBlocked' } } });
  });

  test('tells a budget from a workload of the same name', async () => {
    const t = await createInstance().init({ lng: 'en', resources: { en: { inspector } } });
    const problem = problemAfter([deployment('till', 3, '100m'), budget], 'drain node-1 --ignore-daemonsets');
    expect(problem?.type === 'node' && findingWords(problem.finding, t).headline).toContain('PodDisruptionBudget till lets no pod of till');
  });

  test('is a pod that is still Pending after later actions', () => {
    const problem = problemAfter([deployment('huge', 1, '9')], 'create deployment till --image=nginx:1.27', 'label node node-1 a=b');
    expect(problem).toEqual({ type: 'pending', pod: expect.stringMatching(/^default\/huge-/) });
  });

  test('is none after a drain that has finished', () => {
    expect(problemAfter([deployment('till', 3, '100m')], 'drain node-1 --ignore-daemonsets')).toBeUndefined();
  });
});
