import { describe, expect, test } from 'vitest';
import type { LabelsAnswer, RolesAnswer, SettingsAnswer } from '#protocol/index.ts';
import { AppsCluster } from '#testing/apps-cluster.ts';
import { deployment, service } from '#testing/apps-manifests.ts';
import { accessLinks, litSelector, selectorLinks, settingLinks } from './topics.ts';

const run = (cluster: AppsCluster, line: string, seconds = 5): unknown => cluster.kubectl(line.split(' '), seconds);

describe('settings', () => {
  const POD = `apiVersion: v1
kind: Pod
metadata: {name: app}
spec:
  containers:
  - name: app
    image: nginx:1.27
    env: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}]
    volumeMounts: [{name: db, mountPath: /etc/db}, {name: db, mountPath: /etc/fixed, subPath: password}]
  volumes: [{name: db, secret: {secretName: db}}]`;
  const ask = ({ host }: AppsCluster, reveal: boolean): SettingsAnswer =>
    host.handle({ type: 'query', query: { type: 'appSettings', showSystem: false, reveal } }) as SettingsAnswer;
  const copiesOf = ({ pods }: SettingsAnswer): readonly string[] =>
    pods.flatMap(({ groups }) => groups.flatMap(({ form, copies }) => copies.map(({ value, state }) => `${form} ${value} ${state}`)));

  test('a changed Secret reaches a file, but neither a variable nor a subPath', () => {
    const cluster = new AppsCluster();
    cluster.apply(POD);
    expect(ask(cluster, true).sources).toMatchObject([{ name: 'db', missing: true }]);
    expect(settingLinks(ask(cluster, true)).map(({ state }) => state)).toEqual(['refused', 'refused']);
    run(cluster, 'create secret generic db --from-literal=password=tulip', 150);
    expect(copiesOf(ask(cluster, true))).toEqual(['variables tulip current', 'files tulip current', 'subPath tulip current']);
    run(cluster, 'patch secret db -p {"stringData":{"password":"orchid"}}', 120);
    expect(copiesOf(ask(cluster, true))).toEqual(['variables tulip stale', 'files orchid updated', 'subPath tulip stale']);
    expect(settingLinks(ask(cluster, false)).map(({ state }) => state)).toEqual(['stale', 'now', 'stale']);
    expect(JSON.stringify(ask(cluster, false))).not.toMatch(/tulip|orchid|"value"/);
  });

  test('one pod stands for the replicas with the same copies', () => {
    const cluster = new AppsCluster();
    run(cluster, 'create configmap look --from-literal=COLOR=blue');
    cluster.apply(deployment('web', 3).replace('name: nginx,', 'name: nginx, envFrom: [{prefix: APP_, configMapRef: {name: look}}],'));
    expect(ask(cluster, false).pods).toMatchObject([{ count: 3, groups: [{ copies: [{ name: 'APP_COLOR', value: 'blue' }] }] }]);
  });
});

test('the newest selector is lit with its pods, and system labels are left out', () => {
  const cluster = new AppsCluster();
  const ask = (): LabelsAnswer => cluster.host.handle({ type: 'query', query: { type: 'appLabels', showSystem: false } }) as LabelsAnswer;
  cluster.apply(deployment('web', 2) + deployment('api', 1) + service('front', 'web'));
  const { pods, selectors } = ask();
  expect(pods.map(({ labels }) => labels.join()).toSorted()).toEqual(['app,api', 'app,web', 'app,web']);
  const lit = selectorLinks(selectors, litSelector(selectors, undefined)).filter(({ state }) => state === 'now');
  expect(lit.map(({ from }) => from)).toEqual(['services/default/front', 'services/default/front']);
  const choice = { key: 'deployments.apps/default/api', newest: 'services/default/front' };
  expect(litSelector(selectors, choice)?.name).toBe('api');
  cluster.kubectl(['get', 'pods', '-l', 'app in (api,web)'], 1);
  expect(litSelector(ask().selectors, choice)).toMatchObject({ requirements: [{ text: 'app in (api,web)' }], count: 3 });

  cluster.kubectl(['exec', 'deploy/web', '--', 'ls', '-l'], 1);
  expect(ask().selectors.map(({ key }) => key)).not.toContain('command');
});

test('a refused request marks what it lacks: a role, a binding, a cell or a wider scope', () => {
  const cluster = new AppsCluster();
  const after = (line: string): RolesAnswer => {
    run(cluster, line.replace('--as', '--as=system:serviceaccount:default:robot'));
    return cluster.host.handle({ type: 'query', query: { type: 'appRoles', showSystem: false } }) as RolesAnswer;
  };
  const marked = ({ roles, bindings, request }: RolesAnswer): readonly unknown[] => [
    request?.result,
    ...bindings.filter(({ isRefusing }) => isRefusing).map(({ name }) => `binding ${name}`),
    ...roles.flatMap(({ name, verbs, rows }) =>
      rows.flatMap(({ resource, cells }) =>
        cells.flatMap((cell, i) => (cell === 'refused' || cell === 'used' ? `${name}: ${verbs[i]} ${resource} ${cell}` : [])),
      ),
    ),
  ];
  expect(marked(after('create serviceaccount robot'))).toEqual([undefined]);
  expect(marked(after('auth can-i list pods --as'))).toEqual(['refused', 'binding ', ': list pods refused']);
  expect(marked(after('create role reader --verb=get,list --resource=pods'))).toEqual(['refused', 'binding ']);
  const bound = after('create rolebinding reads --role=reader --serviceaccount=default:robot');
  expect(marked(bound)).toEqual(['allowedNow', 'reader: list pods used']);
  expect(accessLinks(bound).map(({ state }) => state)).toEqual(['now', 'now']);
  expect(marked(after('delete pod web --as'))).toEqual(['refused', 'reader: delete pods refused']);
  expect(marked(after('get pods -n kube-system --as'))).toEqual(['refused', 'binding reads']);
  expect(marked(after('get pods --as'))).toEqual(['allowed', 'reader: list pods used']);

  after('create clusterrole viewer --verb=list --resource=nodes');
  after('create rolebinding local --clusterrole=viewer --serviceaccount=default:robot');
  after('create clusterrolebinding global --clusterrole=viewer --serviceaccount=default:robot');
  const lit = accessLinks(after('get nodes --as')).filter(({ state }) => state === 'now');
  expect(lit.map(({ to }) => to.split('/').at(-1))).toEqual(['global', 'viewer']);
});
