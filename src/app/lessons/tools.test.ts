import { expect, test } from 'vitest';
import { inEachLanguage } from '#app/i18n/in-each-language.ts';
import type { Act, ActionTask } from './lesson.ts';
import { firstPanelOf, toolsOf } from './tools.ts';

const lesson = { files: [{ name: 'app.yaml', text: '' }] };
const task = (ask: string, ...solution: Act[]): ActionTask =>
  ({ kind: 'deed', ask: inEachLanguage(() => ask), solution }) as Partial<ActionTask> as ActionTask;

test.each([
  [task('Run `kubectl get pods`.'), ['terminal']],
  [task('Scale it to five.', { command: 'kubectl scale deployment web --replicas=5' }), ['terminal']],
  [task('Run `kubectl delete -f app.yaml`.'), ['terminal']],
  [task('Repair the pod.', { apply: 'app.yaml' }, { command: 'kubectl wait pod app --for=condition=Ready' }), ['editor']],
  [task('Read `app.yaml`, then run `kubectl get pods`.'), ['editor', 'terminal']],
  [task('Delete the pod, and apply.', { command: 'kubectl delete pod app' }, { apply: 'app.yaml' }), ['terminal', 'editor']],
  [task('Watch `web`.', { command: 'sleep 60' }), []],
])('finds the tools of “$ask.en”', (given, tools) => {
  expect(toolsOf(given, lesson)).toEqual(tools);
});

test.each([
  [task('Apply `app.yaml`, then run `kubectl get pods`.'), 'editor'],
  [task('Run `kubectl get pods`.'), 'terminal'],
  [task('Power off node-1, then change `app.yaml`.', { input: { type: 'nodeStop', node: 'node-1' } }, { apply: 'app.yaml' }), 'view'],
  [task('Watch `web`.', { command: 'sleep 60' }), 'view'],
])('finds the panel in which “$ask.en” begins', (given, panel) => {
  expect(firstPanelOf(given, lesson)).toBe(panel);
});
