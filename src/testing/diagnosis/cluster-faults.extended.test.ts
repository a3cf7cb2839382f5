import { expect, test } from 'vitest';
import type { UserInput } from '#protocol/index.ts';
import { locateFieldName } from '#app/scenes/findings/fields.ts';
import { apply, captionFaults } from '../story.ts';
import { DiagnosedCluster } from './cluster.ts';
import { unfoundedProblems } from './red-outcomes.ts';

const deployment = (placement: string): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: kiosk}
spec:
  replicas: 1
  selector: {matchLabels: {app: kiosk}}
  template:
    metadata: {labels: {app: kiosk}}
    spec:
      containers: [{name: kiosk, image: 'nginx:1.27'}]
      ${placement}
`;
const ON_NODE = deployment('nodeSelector: {kubernetes.io/hostname: node-1}');
const WITH_BUDGET = `${ON_NODE}---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: keep-one}
spec:
  minAvailable: 1
  selector: {matchLabels: {app: kiosk}}
`;
const HELD = '{apiVersion: v1, kind: ConfigMap, metadata: {name: held, namespace: shop, finalizers: [example.com/keep]}}';
const policy = (spec: string): string =>
  `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: guard}, spec: {podSelector: {}, ${spec}}}`;

const DRAIN = 'drain node-1 --ignore-daemonsets --timeout=40s';
const stop = (component: string): UserInput => ({ type: 'componentStop', component });
const cut = (a: string): UserInput => ({ type: 'link', a, b: 'kube-apiserver', cut: true, factor: 1, extraUs: 0 });

const CASES: readonly (readonly [caption: string, symptoms: readonly string[], inputs: readonly (UserInput | string)[]])[] = [
  ['node_drainBlocked', ['drainBlocked'], [apply(WITH_BUDGET), 'drain node-1 --ignore-daemonsets']],
  ['node_notDrained', ['drainUndone'], [apply(deployment('nodeName: node-1')), DRAIN]],
  ['plane_noScheduler', ['schedulerStopped'], [stop('kube-scheduler')]],
  ['plane_noScheduler', ['schedulerCutOff'], [cut('kube-scheduler')]],
  ['noScheduler', ['schedulerStopped'], [stop('kube-scheduler'), 'run a --image=nginx:1.27', apply(ON_NODE)]],
  ['plane_noControllers', ['controllersStopped'], [stop('kube-controller-manager')]],
  ['workload_unattended', ['controllersStopped'], [stop('kube-controller-manager'), apply(ON_NODE)]],
  ['noControllers', ['controllersStopped'], [stop('kube-controller-manager'), 'create quota few --hard=pods=5']],
  ['plane_noApiServer', ['noApiServer'], [stop('kube-apiserver')]],
  ['plane_noEtcd', ['noEtcd'], [stop('etcd')]],
  ['plane_etcdCut', ['etcdCut'], [cut('etcd')]],
  ['proxyStopped', ['proxyStopped'], [stop('kube-proxy/node-2')]],
  ['node_notReady', ['nodeNotReady'], [{ type: 'nodeStop', node: 'node-3' }]],
  ['node_unnoticed', ['nodeOff', 'controllersStopped'], [stop('kube-controller-manager'), { type: 'nodeStop', node: 'node-3' }]],
  ['namespace_terminating', ['finalizers'], ['create namespace shop', apply(HELD), 'delete namespace shop --wait=false']],
  [
    'policy_someIngress',
    ['policyWrongPort'],
    [apply(ON_NODE), 'run a --image=nginx:1.27', apply(policy('ingress: [{ports: [{port: 81}]}]'))],
  ],
];

test.each(CASES)('the outcome %s is the finding %s', (code, symptoms, inputs) => {
  const cluster = new DiagnosedCluster();
  const outcome = inputs.map((input) => cluster.outcomeOf(input)).at(-1)!;
  const problems = cluster.findings.filter(({ verdict }) => verdict === 'problem');

  expect(outcome).toMatchObject({ result: 'problem', caption: { code } });
  expect(problems.map(({ symptom }) => symptom?.code)).toEqual(symptoms);
  expect(outcome.findingId).toBe(problems[0]?.id);
  expect(captionFaults([outcome])).toEqual([]);
});

test('a drain that has timed out marks the budget and the replicas, until the node is uncordoned', () => {
  const cluster = new DiagnosedCluster();
  cluster.outcomeOf(apply(WITH_BUDGET));
  expect(cluster.outcomeOf(DRAIN).result).toBe('problem');

  const [finding] = cluster.findings;
  const lines = finding?.fields.map((field) => WITH_BUDGET.split('\n')[locateFieldName(WITH_BUDGET, field)!.startLine - 1]?.trim());
  expect(finding?.subject).toMatchObject({ kind: 'PodDisruptionBudget', name: 'keep-one' });
  expect(lines).toEqual(['minAvailable: 1', 'replicas: 1']);

  cluster.outcomeOf('uncordon node-1');
  expect(cluster.findings).toEqual([]);

  // A cordon evicts nothing, so the budget blocks nothing.
  expect(cluster.outcomeOf('cordon node-1').result).toBe('done');
  expect(cluster.findings).toEqual([]);
});

test('a stopped scheduler is one finding that affects every waiting workload, until it starts again', () => {
  const cluster = new DiagnosedCluster();
  for (const input of [stop('kube-scheduler'), 'run a --image=nginx:1.27', apply(ON_NODE)]) cluster.outcomeOf(input);
  expect(cluster.findings.map(({ affected }) => affected.map(({ name }) => name))).toEqual([['kiosk', 'a']]);

  cluster.outcomeOf({ type: 'componentStart', component: 'kube-scheduler' });
  expect(cluster.findings).toEqual([]);
});

test('the check of outcomes rejects a problem that the list of findings lacks', () => {
  const outcome = new DiagnosedCluster().outcomeOf(stop('kube-scheduler'));
  const { findingId: _, ...withoutFinding } = outcome;

  expect(unfoundedProblems(outcome, [])).toHaveLength(1);
  expect(unfoundedProblems(withoutFinding, [])).toHaveLength(1);
});
