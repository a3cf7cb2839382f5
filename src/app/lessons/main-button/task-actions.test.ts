import { expect, test } from 'vitest';
import { inEachLanguage } from '#app/i18n/in-each-language.ts';
import type { Act, ActionTask } from '../lesson.ts';
import { fileActionAt } from './file-action.ts';
import { actionToRepeat, nextAction } from './next-action.ts';
import { taskActions } from './task-actions.ts';

const files = ['app.yaml', 'Dockerfile', 'shop/values.yaml', 'base/kustomization.yaml'].map((name) => ({ name, text: '' }));
const task = (ask: string, ...solution: Act[]): ActionTask =>
  ({ kind: 'deed', ask: inEachLanguage(() => ask), solution }) as Partial<ActionTask> as ActionTask;
const afterEdit = (name: string, command: string): Act => ({ command, files: [{ name, text: 'edited' }] });

test.each([
  [task('Run `kubectl get pods -l "a=b"`.', { command: 'kubectl get pods -l a=b' }), ['run']],
  [task('Type `$ kubectl get pods`.', { command: 'kubectl get pods' }), ['type']],
  [task('Delete a pod. `kubectl get pods` lists them.', { command: 'kubectl delete pod a' }), ['run', 'type']],
  [task('Fill in `$ docker run …`, then `docker ps`.', { command: 'docker run nginx' }, { command: 'docker ps' }), ['type', 'run']],
  [task('Apply it, then `open http://a:80`.', { apply: 'app.yaml' }, { command: 'sleep 5' }, { command: 'curl a:80' }), ['apply', 'open']],
  [task('Change the base.', afterEdit('base/kustomization.yaml', 'kubectl apply -k prod')), ['run']],
  [task('Find the flag.', afterEdit('shop/values.yaml', 'helm install live ./shop --set a=1')), ['type']],
])('finds the actions of “$ask.en”', (given, kinds) => {
  expect(taskActions(given, { files }).map(({ kind }) => kind)).toEqual(kinds);
});

test.each([
  ['Dockerfile', 'docker build -t me/site:v2 .'],
  ['shop/values.yaml', 'helm install live ./shop'],
  ['base/kustomization.yaml', 'kubectl apply -k prod'],
])('the editor’s button for %s runs %s', (name, command) => {
  const lesson = { files, tasks: [task(`Run \`$ ${command}\`.`, afterEdit(name, command))] };
  expect(fileActionAt(lesson, 0, name)).toMatchObject({ kind: 'run', command });
  expect(fileActionAt(lesson, 0, 'app.yaml')).toBeUndefined();
});

test('a later task builds under the same name, and does not install the release again', () => {
  const first = task('`helm install a ./shop`', { command: 'docker build -t a .' }, { command: 'helm install a ./shop' });
  const lesson = { files, tasks: [first, task('Wait.')] };
  expect(fileActionAt(lesson, 1, 'Dockerfile')).toMatchObject({ command: 'docker build -t a .' });
  expect(fileActionAt(lesson, 1, 'shop/values.yaml')).toBeUndefined();
});

test('the next action follows the student’s work', () => {
  const given = task('See `kubectl get pods`, apply, and call it.', { apply: 'app.yaml' }, { command: 'curl a' });
  const actions = taskActions(given, { files });
  const after = (text: string, hasFailed = false, steps: boolean[] = []) =>
    nextAction(actions, { lines: [{ text, hasFailed }], inputs: [], steps })?.kind;

  expect(after('ls')).toBe('run');
  expect(after('kubectl get pods')).toBe('apply');
  expect(after('kubectl apply -f app.yaml')).toBe('type');
  expect(after('kubectl apply -f app.yaml', true)).not.toBe('type');
  expect(after('kubectl apply -f app.yaml', false, [false, false])).toBe('apply');
  expect(actionToRepeat(actions)?.kind).toBe('apply');
});

test('a push that failed before the build is repeated, and the build is not', () => {
  const [build, push] = ['docker build -t a .', 'docker push a'];
  const actions = taskActions(task('Release it.', afterEdit('Dockerfile', build), { command: push }), { files });
  const built = { text: build, hasFailed: false };
  const failedPush = { text: push, hasFailed: true };

  expect(actionToRepeat(actions, [failedPush, built])).toMatchObject({ command: push });
  expect(actionToRepeat(actions, [built, failedPush])).toMatchObject({ command: build });
});
