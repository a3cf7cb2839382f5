// Tests the visitor's window in everyday situations, and where failed visits drop.
import { expect, test } from 'vitest';
import { layOutMotion } from '#app/scenes/cluster/frames.ts';
import { type Motion, frameAt } from '#app/scenes/motion/motion.ts';
import { carriedWords } from '#app/scenes/visits/answers.ts';
import { interleaved } from '#app/scenes/visits/plan.ts';
import { TRIP_MS, turnOf } from '#app/scenes/visits/trips.ts';
import type { ClusterVisit } from '#protocol/cluster.ts';
import type { UserInput } from '#protocol/index.ts';
import { yamlOf } from '../diagnosis/student.ts';
import { pod } from '../page-cluster.ts';
import { apply, command } from '../story.ts';
import { PlayedCluster } from './played-cluster.ts';
import { tripsOf, visitFaults } from './visit-faults.ts';

const OPTIONS = {
  room: { width: 1000, height: 420 },
  choices: {},
  showSystem: false,
  showsCauses: true,
  selected: undefined,
  slots: new Map(),
};

const site = (text: string, replicas = 2) => `apiVersion: apps/v1
kind: Deployment
metadata: {name: site}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: site}}
  template:
    metadata: {labels: {app: site}}
    spec:
      containers: [{name: site, image: 'hashicorp/http-echo:1.0', env: [{name: ECHO_TEXT, value: ${JSON.stringify(text)}}]}]
---
apiVersion: v1
kind: Service
metadata: {name: site}
spec: {type: NodePort, selector: {app: site}, ports: [{port: 80, targetPort: 5678, nodePort: 30080}]}
`;
const VISITORS: UserInput = { type: 'visitors', kind: 'Service', namespace: 'default', name: 'site', rate: 10 };

function play(cluster: PlayedCluster, input: UserInput): Motion {
  cluster.submitInput(input);
  const motion = cluster.nextMotion('cluster')!;
  cluster.moveStory('result');
  expect(visitFaults(motion, layOutMotion(motion, OPTIONS), cluster.host['session'])).toEqual([]);
  return motion;
}

function visitedSite(text = 'The noodle bar\ntoday: 10', replicas = 2) {
  const cluster = new PlayedCluster();
  cluster.outcomeOf(apply(site(text, replicas)));
  cluster.outcomeOf(VISITORS);
  return cluster;
}

const logOf = (cluster: PlayedCluster) => cluster.resting.cluster!.traffic[0]!.log!;
const dropsOf = (motion: Motion) => [
  ...new Set(tripsOf(motion).flatMap(({ visit }) => (visit.failure ? `${visit.failure.code} at ${visit.route.at(-1)!.type}` : []))),
];

test('the window has the address and the words of the real answer, as text', () => {
  const log = logOf(visitedSite('<b>老王的面馆</b> "open"\n今日价格：10'));

  expect(log.latest).toMatchObject({ address: '172.18.0.2:30080', status: '200 OK', lines: ['<b>老王的面馆</b> "open"', '今日价格：10'] });
  expect(new Set(log.marks)).toEqual(new Set(['answered']));
});

test('a new price comes back as that price, after the old one', () => {
  const cluster = visitedSite();
  const motion = play(cluster, apply(site('The noodle bar\ntoday: 20')));
  const visits = tripsOf(motion).map(({ visit }) => visit);
  const carried = visits.filter(({ failure }) => !failure).map((visit) => carriedWords(visit, visits));

  expect([...new Set(carried)]).toEqual(['10', '20']);
  expect(logOf(cluster).latest?.lines).toEqual(['The noodle bar', 'today: 20']);
});

test('without endpoints a visit drops at the Service, in time to be seen, and the repair brings answers again', () => {
  const cluster = visitedSite();
  const broken = play(cluster, command('set selector service site app=none'));
  const drop = tripsOf(broken).find(({ visit }) => visit.failure)!;

  expect(dropsOf(broken)).toEqual(['noEndpoints at service']);
  expect(turnOf(drop.slot) + TRIP_MS.back).toBeLessThanOrEqual(broken.durationMs);
  expect(frameAt(broken, turnOf(drop.slot)).snapshot.cluster?.services[0]?.endpoints).toEqual([]);
  expect([logOf(cluster).latest?.error, logOf(cluster).marks.at(-1)]).toEqual(['refused', 'failed']);

  play(cluster, command('set selector service site app=site'));
  expect(logOf(cluster).marks.join(' ')).toMatch(/^(failed )+answered( answered)*$/);
  expect(cluster.resting.cluster!.traffic[0]!.visits.filter(({ isCurrent, failure }) => isCurrent && failure)).toEqual([]);
});

test('a visit drops at a closed port, at a policy, and at a pod whose machine has no power', () => {
  const cluster = visitedSite();
  const toPort = (port: number) => command(`patch service site -p {"spec":{"ports":[{"port":80,"targetPort":${port}}]}}`);
  expect(dropsOf(play(cluster, toPort(80)))).toEqual(['portClosed at pod']);
  cluster.outcomeOf(toPort(5678));

  const policy = { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'none' }, spec: { podSelector: {} } };
  expect(dropsOf(play(cluster, apply(yamlOf(policy))))).toEqual(['ingressDenied at pod']);
  cluster.outcomeOf(command('delete networkpolicy none'));

  const { node } = [...cluster.model.pods.values()].find(({ namespace }) => namespace === 'default')!;
  expect(dropsOf(play(cluster, { type: 'nodeStop', node }))).toContain('nodeDown at pod');
});

test('a late request drops at the pod that has stopped, and its cross stays until the next action', () => {
  const cluster = visitedSite('Hello', 1);
  const motion = play(cluster, command('rollout restart deployment site'));

  expect(tripsOf(motion).filter(({ visit }) => visit.failure && visit.isLate).length).toBeGreaterThan(0);
  expect(logOf(cluster).marks.join(' ')).toMatch(/failed.* answered$/);

  cluster.outcomeOf(apply(yamlOf(pod('other', { image: 'nginx:1.27' }))));
  expect(logOf(cluster).marks).not.toContain('failed');
});

test('the outcome and the window count the same failures, although visits were failing before the action', () => {
  const cluster = visitedSite('Hello', 1);
  cluster.outcomeOf(apply(site('Hello', 1).replace('targetPort: 5678', 'targetPort: 80')));
  const { caption } = cluster.outcomeOf(apply(site('Hello again', 1)));

  expect(caption.params['lost']).toBe(String(cluster.resting.cluster!.traffic[0]!.failed));
});

test('an open browser has a window, which keeps its page until it reloads', () => {
  const cluster = new PlayedCluster();
  cluster.outcomeOf(apply(site('today: 10')));
  cluster.outcomeOf({ type: 'visit', url: 'http://172.18.0.2:30080/' });
  cluster.outcomeOf(apply(site('today: 20')));
  expect(logOf(cluster)).toMatchObject({ latest: { lines: ['today: 10'] }, marks: ['answered'] });

  cluster.outcomeOf({ type: 'visit', url: 'http://172.18.0.2:30080/' });
  expect(logOf(cluster)).toMatchObject({ latest: { lines: ['today: 20'] }, marks: ['answered', 'answered'] });
});

test('the pods of the last second take turns, and each keeps its share', () => {
  const visits = ['a', 'a', 'a', 'a', 'b', 'b'].map((key) => ({ route: [{ type: 'pod', key }] }) as unknown as ClusterVisit);

  expect(interleaved(visits).map(({ route }) => route)).toMatchObject(['a', 'b', 'a', 'a', 'b', 'a'].map((key) => [{ key }]));
});

test('no visit reaches a pod after its label has taken it out of the Service', () => {
  const cluster = new PlayedCluster();
  play(cluster, apply(site('today: 10')));
  play(cluster, VISITORS);
  const { key, name } = [...cluster.model.pods.values()].find(({ namespace }) => namespace === 'default')!;
  play(cluster, command(`label pod ${name} app=draft --overwrite`));

  const visits = cluster.resting.cluster!.traffic.flatMap((traffic) => traffic.visits);
  expect(visits.length).toBeGreaterThan(0);
  expect(visits.flatMap(({ route }) => route)).not.toContainEqual(expect.objectContaining({ type: 'pod', key }));
});
