import { expect, test } from 'vitest';
import { hostDriver } from '#server/host-driver.ts';
import { parseLesson } from '../format/parse.ts';
import type { Act, ActionTask, Lesson } from '../lesson.ts';
import { settle } from '#app/state/driver.ts';
import { performAll } from '../run/solve-task.ts';
import { setUp } from '../run/solve.ts';
import { checkTask } from './checklist.ts';
import type { Observation } from './observation.ts';

/** Performs actions, and returns the finding of the checklist's last item. */
type Attempt = (...acts: readonly (Act | string)[]) => Promise<Observation | 'met'>;

function lessonWith(...items: readonly string[]): Lesson {
  const checklist = items.map((item) => `{text: Item, ${item}}`).join(', ');
  return parseLesson(`{id: kinds, title: Kinds, cluster: {nodes: 2, addons: []}, tasks: [{ask: Build, checklist: [${checklist}]}]}`);
}

async function start(...items: readonly string[]): Promise<Attempt> {
  const lesson = lessonWith(...items);
  const driver = hostDriver();
  await setUp(lesson, driver);
  return async (...acts) => {
    await performAll(
      acts.map((act) => (typeof act === 'string' ? { command: act } : act)),
      [],
      driver,
    );
    await settle(driver);
    const check = await checkTask(lesson.tasks[0] as ActionTask, driver, { setupInputs: 0, fromPosition: 0 });
    return check.items.at(-1)?.finding ?? 'met';
  };
}

const runOn = (node: string): string =>
  `kubectl run on-${node} --image=nginx:1.27 --labels=app=web --env=NODE=${node} --overrides='{"spec":{"nodeName":"${node}"}}'`;

test('an item waits only for those that it needs, and its fault stays in the copy', async () => {
  const attempt = await start(
    'goal: {objects: {kind: secret, name: never}}',
    'goal: [{objects: {kind: configmap, where: {data.size: {quantity: 1Ki}}}}, {objects: {kind: nodes, count: 2}}]',
    'needs: [2], after: [fault: {type: nodeAdd, node: {name: extra}}], goal: {objects: {kind: nodes, count: 3}}',
  );
  expect(await attempt('kubectl create configmap small --from-literal=size=1k')).toEqual({ code: 'later', params: { number: 2 } });
  expect(await attempt('kubectl create configmap right --from-literal=size=1024')).toBe('met');
  expect(await attempt()).toBe('met');
});

test('an item cannot need itself', () => {
  expect(() => lessonWith('needs: [1], goal: {objects: {kind: pods}}')).toThrow('checklist[0].needs: needsAbove');
});

test('exec needs a pod, and names the one that prints something else', async () => {
  const attempt = await start('goal: {exec: {selector: app=web, command: printenv NODE, equals: node-1}}');
  expect(await attempt()).toMatchObject({ code: 'noClient' });
  expect(await attempt(runOn('node-1'))).toBe('met');
  expect(await attempt(runOn('node-2'))).toMatchObject({ code: 'podPrints', params: { name: 'on-node-2', text: 'node-2' } });
});

test('permissions counts grants in other namespaces and through groups', async () => {
  const attempt = await start('goal: {permissions: {serviceAccount: default, atMost: [{verbs: [list], resources: [deployments.apps]}]}}');
  const bind = 'kubectl create rolebinding reader --clusterrole=reader --serviceaccount=default:default';
  expect(await attempt('kubectl create clusterrole reader --verb=list --resource=deployments', bind)).toBe('met');
  expect(await attempt(`${bind} -n kube-public`)).toMatchObject({ code: 'permitted', params: { namespace: 'kube-public' } });
  const bindAll = 'kubectl create clusterrolebinding all --clusterrole=reader --group=system:authenticated';
  expect(await attempt(bindAll)).toMatchObject({ code: 'permittedEverywhere', params: { verb: 'list', resource: 'deployments.apps' } });
});

test.each([
  ['delete', 'deployments.apps'],
  ['list', 'secrets'],
])('permissions allows a verb only with its own resources, and so not %s %s', async (verb, resource) => {
  const attempt = await start('goal: {permissions: {serviceAccount: default, atMost: [{verbs: [list], resources: [deployments.apps]}]}}');
  const role = `kubectl create role extra --verb=${verb} --resource=${resource}`;
  const bind = 'kubectl create rolebinding extra --role=extra --serviceaccount=default:default';

  expect(await attempt(role, bind)).toMatchObject({ code: 'permitted', params: { verb, resource } });
});

test('survives counts a pod that was added after a stop only at the next try', async () => {
  const attempt = await start('goal: {survives: {selector: app=web}}');
  const stop: Act = { input: { type: 'nodeStop', node: 'node-1' } };
  expect(await attempt(runOn('node-1'))).toEqual({ code: 'noStoppedNode' });
  expect(await attempt(stop, runOn('node-2'))).toMatchObject({ code: 'noSurvivor' });
  expect(await attempt({ input: { type: 'nodeStart', node: 'node-1' } }, stop)).toBe('met');
});

test('with `each`, a condition holds for every container and sidecar, and not just for one', async () => {
  const path = 'spec.containers[*].resources.limits.memory';
  const attempt = await start(`goal: {objects: {kind: pods, where: {'${path}': {exists: true, each: true}}}}`);
  const limited = { image: 'nginx:1.27', resources: { limits: { memory: '64Mi' } } };
  const run = (name: string, sidecar: object): string => {
    const spec = { containers: [{ name: 'web', ...limited }], initContainers: [{ name: 'extra', restartPolicy: 'Always', ...sidecar }] };
    return `kubectl run ${name} --image=nginx:1.27 --overrides='${JSON.stringify({ spec })}'`;
  };
  expect(await attempt(run('half', { image: 'redis:7' }))).not.toBe('met');
  expect(await attempt(run('whole', { ...limited, image: 'redis:7' }))).toBe('met');
});

test('the checks of a project and its trials need no names, and give their reasons', async () => {
  const attempt = await start('goal: [{project: {ready: 1}}, {project: namespace}, {trials: {kinds: [deletePod]}}]');
  expect(await attempt()).toMatchObject({ judgement: { reason: { code: 'noWorkload' } } });
  const bare = await attempt('kubectl create namespace mine', 'kubectl run any --image=nginx:1.27 -n mine');
  expect(bare).toMatchObject({ judgement: { weakness: { code: 'noOwner', workload: 'any' } } });
  expect(await attempt('kubectl delete pod any -n mine', 'kubectl create deployment any --image=nginx:1.27 -n mine')).toBe('met');
});

const echo = (name: string, text: string): string =>
  `kubectl run ${name} --image=hashicorp/http-echo:1.0 --labels=app=web --env=ECHO_TEXT=${text}`;
const EXPOSE = 'kubectl create service nodeport web --tcp=5678';
const VISITORS: Act = { input: { type: 'visitors', kind: 'Service', namespace: 'default', name: 'web', rate: 5 } };
const WAIT = 'sleep 10';

test('traffic with a page names what the visitors get instead', async () => {
  const attempt = await start('goal: {traffic: {service: web, page: {contains: Open, lacks: Test}}}');

  expect(await attempt(EXPOSE)).toMatchObject({ code: 'noVisitors' });
  expect(await attempt(VISITORS, WAIT)).toMatchObject({ code: 'allFail' });
  expect(await attempt(echo('copy', 'Open-Test'), WAIT)).toMatchObject({ code: 'allGet', params: { text: 'Open-Test' } });
  expect(await attempt(echo('real', 'Open'), WAIT)).toMatchObject({ code: 'someGet', params: { text: 'Open-Test', total: 30 } });
  expect(await attempt('kubectl label pod copy app-', WAIT)).toBe('met');
});

test('traffic since the task began remembers a failure after the site is back', async () => {
  const attempt = await start('goal: {traffic: {service: web, page: {contains: Open}, failed: {max: 0}, since: task}}');

  expect(await attempt(echo('real', 'Open'), EXPOSE, VISITORS, WAIT)).toBe('met');
  expect(await attempt('kubectl label pod real app-', WAIT)).toMatchObject({ code: 'allFail' });
  expect(await attempt('kubectl label pod real app=web', 'sleep 60')).toMatchObject({ code: 'failedInTask' });
});
