import { beforeAll, describe, expect, test } from 'vitest';
import { storedSoFar } from '#app/scenes/flow/stored.ts';
import { TURN_MS, partsPassed, turnsUpTo } from '#app/scenes/flow/turns.ts';
import type { Motion } from '#app/scenes/motion/motion.ts';
import { command } from '../story.ts';
import { PlayedCluster } from './played-cluster.ts';

function stepOf(motion: Motion, code: string) {
  const cue = motion.cues.find(({ step }) => motion.steps[step]?.frame?.caption.code === code)!;
  return { cue, ...motion.steps[cue.step]!.frame!.step };
}

const labelsOf = (motion: Motion, code: string) => stepOf(motion, code).waves.map(([hop]) => hop?.label);

describe('the motion of the Flow view', () => {
  let created: Motion;
  let scaled: Motion;

  beforeAll(() => {
    const cluster = new PlayedCluster();
    cluster.submitInput(command('create deployment web --image=nginx:1.27 --replicas=3'));
    created = cluster.nextMotion('flow', { view: 'flow' })!;
    cluster.moveStory('result');

    cluster.submitInput(command('scale deployment web --replicas=5'));
    scaled = cluster.nextMotion('flow', { view: 'flow', subject: { things: [], causeKind: undefined } })!;
  });

  test('a ReplicaSet travels to etcd first, and its pods only after their controller has seen it', () => {
    const { cue, waves } = stepOf(created, 'createReplicaSet');
    const countsAfter = (arrived: number) => {
      const { objects, pods, arriving } = storedSoFar(cue.before.model, cue.after.model, waves, arrived);
      return [objects.size - cue.before.model.objects.size, pods.size - cue.before.model.pods.size, arriving.length];
    };

    expect(labelsOf(created, 'createReplicaSet')).toEqual(['Deployment', 'ReplicaSet', 'ReplicaSet', 'ReplicaSet', 'Pod ×3', 'Pod ×3']);
    expect([1, 2, 4, 5, 6].map(countsAfter)).toEqual([
      [0, 0, 0],
      [1, 0, 1],
      [1, 0, 0],
      [1, 3, 3],
      [1, 3, 0],
    ]);
  });

  test('the scheduler decides about one pod after another, before its bindings leave', () => {
    const { cue, decisions = [] } = stepOf(created, 'schedule');
    const turns = turnsUpTo(decisions, decisions[0]!);
    const deciding = { startMs: cue.startMs, endMs: cue.departureMs };

    expect(turns).toHaveLength(2);
    expect(turns[0]!.messageId).toBeLessThan(turns[1]!.messageId);
    expect([1, TURN_MS + 1, 3 * TURN_MS].map((ms) => partsPassed(2, deciding, cue.startMs + ms))).toEqual([0, 3, 5]);
  });

  test('a binding and a report travel to the record of each pod', () => {
    const writtenIn = (code: string) => stepOf(created, code).waves.flatMap(([hop]) => hop?.written?.map(({ label }) => label) ?? []);

    expect(writtenIn('bind').toSorted()).toEqual(['nodeName: node-1', 'nodeName: node-2', 'nodeName: node-3']);
    expect(writtenIn('start')).toEqual(['Running', 'Running', 'Running']);
  });

  test('a changed number travels as that number, and one press that passes through a node leaves it closed', () => {
    expect(scaled.steps[0]?.frame?.step.submission?.field).toBe('replicas: 5');
    expect(scaled.steps.flatMap(({ frame }) => frame?.step.waves.map(([hop]) => hop?.label))).toContain('replicas: 5');
    expect([created.keepsNodesClosed, scaled.keepsNodesClosed]).toEqual([false, true]);
  });
});

test('a step that is passed over is brief, and leaves the caption before it standing', () => {
  const cluster = new PlayedCluster();
  cluster.submitInput(command('run web --image=nginx:1.27'));
  const pacing = { view: 'flow', readingMs: () => 4_000 } as const;
  const whole = cluster.nextMotion('flow', pacing)!;
  const brief = cluster.nextMotion('flow', { ...pacing, passesOver: ['notice', 'bind', 'sandbox', 'network', 'pull'] })!;

  const told = new Set(brief.steps.filter(({ frame }) => !frame?.result).map((step) => step.told?.caption.code));
  expect([...told]).toEqual(['submit', 'store', 'schedule', 'start']);
  expect(brief.durationMs).toBeLessThan(0.65 * whole.durationMs);
});
