// Plays the motions of generated applications and faults. MOTION_SEEDS=1-100 runs more seeds.
import { expect, test } from 'vitest';
import { layOutMotion } from '#app/scenes/cluster/frames.ts';
import type { Model } from '#app/scenes/model.ts';
import { type Motion, type Snapshot, clusterTimeAt, frameAt } from '#app/scenes/motion/motion.ts';
import { poseAt, slotsUnderWay, startedSlotAt } from '#app/scenes/visits/trips.ts';
import { currentFrame, setClock } from '#app/state/clock.ts';
import { CAUSE_KINDS } from '#protocol/cluster-cause.ts';
import type { UserInput } from '#protocol/index.ts';
import { pickFault } from '../cluster-picture/generated-faults.ts';
import { geometryFaults, homesOf } from '../cluster-picture/geometry.ts';
import { routeDisagreements } from '../cluster-picture/route-agreement.ts';
import { Dice, generateApplication, manifestOf } from '../diagnosis/generated-apps.ts';
import { seedsIn } from '../diagnosis/generated-checks.ts';
import { makeMistake } from '../diagnosis/generated-mistakes.ts';
import { apply } from '../story.ts';
import { effectsBeforeCauses, timesOf } from './order.ts';
import { PlayedCluster } from './played-cluster.ts';
import { tripsOf, visitFaults } from './visit-faults.ts';

const SEEDS = seedsIn(process.env['MOTION_SEEDS'] ?? '1-5');
const FAULTS_PER_SEED = 3;
const ROOM = { width: 1000, height: 420 };
const OPTIONS = { room: ROOM, choices: {}, showSystem: false, showsCauses: true, selected: undefined, slots: new Map() };

const objectsOf = ({ pods, nodes, objects, nowUs }: Model) => ({ pods, nodes, objects: new Set(objects.keys()), nowUs });
const drawn = ({ model, cluster }: Snapshot) => ({ ...objectsOf(model), cluster: { ...cluster, parts: undefined } });

/** Sets the clock to each time in turn, and describes what the view would draw there. */
function framesAt(motion: Motion, times: readonly number[]) {
  const { scenes } = layOutMotion(motion, OPTIONS);

  return times.map((timeMs) => {
    setClock(timeMs, motion);
    const { cue, phase, snapshot } = currentFrame()!;
    const tiles = scenes
      .get(snapshot)!
      .layout.machines.flatMap((machine) => machine.tiles.map(({ tile, box }) => [tile.id, tile.look, box]));
    const slots = slotsUnderWay(startedSlotAt(timeMs));
    const visits = tripsOf(motion)
      .filter(({ slot }) => slots.includes(slot))
      .map(({ slot, visit }) => [visit.number, poseAt(slot, visit.failure !== undefined, timeMs)]);
    return JSON.stringify([cue?.startMs, phase, clusterTimeAt(motion, timeMs), tiles, visits]);
  });
}

function expectSoundPictures(motion: Motion) {
  const scenes = [...layOutMotion(motion, OPTIONS).scenes.values()];
  expect(scenes.flatMap(({ scene, layout }) => geometryFaults(scene, layout, ROOM))).toEqual([]);
  expect(new Set(scenes.map(({ layout }) => JSON.stringify(homesOf(layout)))).size).toBe(1);

  const times = timesOf(motion);
  const clusterTimes = times.map((timeMs) => clusterTimeAt(motion, timeMs));
  expect(clusterTimes).toEqual(clusterTimes.toSorted((a, b) => a - b));
  expect(framesAt(motion, times.toReversed()).toReversed()).toEqual(framesAt(motion, times));
}

/** Steps through the story. In Flow, each step shows the state before it until its messages have arrived, and then its own. */
function expectFlowFollowsStory(cluster: PlayedCluster, motion: Motion) {
  for (const [index, { startMs, arrivalMs, endMs }] of motion.cues.entries()) {
    const before = objectsOf(cluster.model);
    expect(cluster.moveStory('next')).toEqual(motion.steps[index]!.frame);

    const [travelling, arrived] = [Math.max(startMs, arrivalMs - 1), endMs].map((timeMs) =>
      objectsOf(frameAt(motion, timeMs).snapshot.model),
    );
    expect([travelling, arrived]).toEqual([before, objectsOf(cluster.model)]);
  }
}

test.each(SEEDS)(
  'seed %i: causes arrive before their effects, the visits are real ones, the last frame is the resting picture, and a frame is the same from either direction',
  (seed) => {
    const dice = new Dice(seed, 'motion');
    const app = generateApplication(seed);
    if (dice.oneIn(2)) makeMistake(app, dice);
    const cluster = new PlayedCluster(app.tiers.some(({ ingress }) => ingress) ? 'ingress' : '');
    let [played, trips] = [0, 0];

    const play = (input: UserInput) => {
      cluster.submitInput(input);
      const [motion, inFlow] = [cluster.nextMotion('cluster'), cluster.nextMotion('flow')];
      // A rollout that is told in totals has no motion.
      if (!motion || !inFlow) return void cluster.moveStory('result');

      played++;
      expect(effectsBeforeCauses(motion)).toEqual([]);
      expectSoundPictures(motion);
      expectFlowFollowsStory(cluster, inFlow);
      expect(drawn(frameAt(motion, motion.durationMs).snapshot)).toEqual(drawn(cluster.resting));

      trips += tripsOf(motion).length;
      expect(visitFaults(motion, layOutMotion(motion, OPTIONS), cluster.host['session'])).toEqual([]);

      const causes = motion.cues.flatMap(({ event }) => (event.type === 'act' ? event.causes : []));
      const ofPods = causes.filter(({ kind, target }) => target.type === 'pod' && CAUSE_KINDS.some((each) => each === kind));
      expect(ofPods.flatMap((cause) => routeDisagreements(cause, cluster.host['session'].kernel))).toEqual([]);
    };

    play(apply(manifestOf(app)));
    const name = app.tiers.find(({ service }) => service)?.service?.metadata.name;
    if (name) play({ type: 'visitors', kind: 'Service', namespace: app.namespace, name, rate: 2 });

    for (let fault = 0; fault < FAULTS_PER_SEED; fault++) play(pickFault(cluster.model, app, dice));
    expect(played).toBeGreaterThan(1);
    expect(trips > 0 || name === undefined).toBe(true);
  },
);
