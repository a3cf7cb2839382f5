import { expect, test } from 'vitest';
import { locateObjects } from '#lib/yaml/locate-field.ts';
import type { UserInput } from '#protocol/index.ts';
import { StoryPlayer, apply } from '#testing/story.ts';
import { storyMarks } from './story-marks.ts';

/** Plays a story, and returns its marks by caption code, as `reader path firstLine-lastLine`. */
function marksByStep(text: string, player = new StoryPlayer(), input: UserInput | string = apply(text)): Record<string, string[]> {
  const found: Record<string, string[]> = {};
  player.submitInput(input);
  for (let frame = player.move('next'); !frame.result; frame = player.move('next')) {
    const marks = storyMarks({ documents: locateObjects(text), frame, model: player.model, followedPod: frame.step.pods?.[0] });
    (found[frame.caption.code] ??= []).push(...marks.map(({ reader, path, lines }) => `${reader} ${path} ${lines.start}-${lines.end}`));
  }
  return found;
}

const workload = (kind: string, name = 'web'): string => `apiVersion: apps/v1
kind: ${kind}
metadata: {name: ${name}}
spec:
  ${kind === 'DaemonSet' ? '' : 'replicas: 2'}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      containers:
      - name: nginx
        image: nginx:1.27
        resources:
          requests:
            cpu: 100m
`;

test.each([
  ['Deployment', 'spec.replicas 5-5'],
  ['ReplicaSet', 'spec.replicas 5-5'],
  ['StatefulSet', 'spec.replicas 5-5'],
  ['DaemonSet', 'spec.template 7-15'],
])('a %s is read by its controller, the scheduler and the runtime', (kind, field) => {
  const marks = marksByStep(workload(kind));
  expect(marks['submit']).toContain('kubectl kind 2-2');
  expect(marks['createReplicaSet'] ?? marks['createPods']).toEqual([`controller ${field}`]);
  expect(marks['schedule']).toEqual(['scheduler spec.template.spec.containers[0].resources.requests 14-15']);
  expect(marks['start']).toEqual(['runtime spec.template.spec.containers[0].image 12-12']);
});

test('the pods of a CronJob lead to its nested template', () => {
  const marks = marksByStep(`apiVersion: batch/v1
kind: CronJob
metadata: {name: tick}
spec:
  schedule: '* * * * *'
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: 'busybox:1.36'}]}}}}`);
  expect(marks['cron']).toContain('controller spec.schedule 5-5');
  expect(Object.values(marks).flat()).toContain('runtime spec.jobTemplate.spec.template.spec.containers[0].image 6-6');
});

test('a claim made by a StatefulSet leads to its claim template', () => {
  const claim = '{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}';
  const marks = marksByStep(`${workload('StatefulSet')}  volumeClaimTemplates: [${claim}]`);
  expect(marks['provisionDynamic']).toEqual(['csi spec.volumeClaimTemplates[0].spec 16-16']);
});

test('a pod, a claim and a Service of one name are each marked in their own steps', () => {
  const text = `apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web}}
spec:
  initContainers:
  - {name: first, image: 'busybox:1.36'}
  - {name: cache, image: 'redis:7', restartPolicy: Always}
  containers:
  - name: nginx
    image: nginx:1.27
    readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 5}
    lifecycle: {preStop: {exec: {command: [sleep, '5']}}}
    volumeMounts: [{name: data, mountPath: /data}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: web}}]
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: web}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`;
  const player = new StoryPlayer();
  expect(marksByStep(text, player)).toMatchObject({
    provisionDynamic: ['csi spec.accessModes 18-18', 'csi spec.resources.requests 18-18'],
    attach: ['controller spec.volumes[0].persistentVolumeClaim 14-14'],
    volume: ['kubelet spec.containers[0].volumeMounts 13-13', 'kubelet spec.volumes 14-14'],
    init: ['runtime spec.initContainers[0].image 6-6'],
    sidecar: ['runtime spec.initContainers[1].image 7-7', 'kubelet spec.initContainers[1].restartPolicy 7-7'],
    ready: ['kubelet spec.containers[0].readinessProbe 11-11'],
    endpoints: ['controller spec.selector 16-16', 'controller spec.ports 16-16'],
  });
  expect(marksByStep(text, player, 'delete pod web')).toMatchObject({
    submitDelete: [],
    endpointRemoved: ['controller spec.selector 16-16', 'controller spec.ports 16-16'],
    wait_termination: ['kubelet spec.containers[0].lifecycle.preStop 12-12'],
  });
});

test('only the changed workload is marked, and no value that the cluster does not have', () => {
  const text = `${workload('Deployment')}---\n${workload('Deployment', 'shop')}`;
  const player = new StoryPlayer();
  player.playToOutcome(apply(text));
  expect(marksByStep(text, player, 'scale deployment shop --replicas=3')).toMatchObject({
    createPods: [],
    schedule: ['scheduler spec.template.spec.containers[0].resources.requests 30-31'],
  });
});

test('a failed pull marks only the image that failed', () => {
  const marks = marksByStep(`${workload('Deployment')}      - {name: typo, image: 'rediss:7'}`);
  expect(marks['pullFailed']).toEqual(['runtime spec.template.spec.containers[1].image 16-16']);
});

test.each(['spec: *missing', 'spec: {template: {spec: {containers: 3}}}', 'spec: [{'])('a file edited to "%s" has no pod marks', (spec) => {
  const marks = marksByStep(`kind: Deployment\nmetadata: {name: web}\n${spec}`, new StoryPlayer(), apply(workload('Deployment')));
  expect(marks['start']).toEqual([]);
});
