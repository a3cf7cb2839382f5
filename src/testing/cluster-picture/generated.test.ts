// Plays generated applications and faults, and checks the Cluster picture on the way. PICTURE_SEEDS=1-100 runs more seeds.
import { expect, test } from 'vitest';
import { layOut } from '#app/scenes/cluster/layout.ts';
import { type ClusterScene, type Room, clusterScene } from '#app/scenes/cluster/scene.ts';
import type { SlotMemory } from '#app/scenes/cluster/slots.ts';
import { CAUSE_KINDS, type CauseChoice, type ClusterCause } from '#protocol/cluster-cause.ts';
import type { ClusterAnswer } from '#protocol/cluster.ts';
import type { DryRunAnswer, UserInput } from '#protocol/index.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import { DiagnosedCluster } from '../diagnosis/cluster.ts';
import { Dice, generateApplication, manifestOf } from '../diagnosis/generated-apps.ts';
import { seedsIn } from '../diagnosis/generated-checks.ts';
import { makeMistake } from '../diagnosis/generated-mistakes.ts';
import { apply } from '../story.ts';
import { COUNTS_COMMAND, OBJECTS_COMMAND, drawnFacts, livingGhosts, printedFacts } from './agreement.ts';
import { causeDisagreements } from './cause-agreement.ts';
import { causeGeometryFaults } from './cause-geometry.ts';
import { pickFault } from './generated-faults.ts';
import { geometryFaults, homesOf } from './geometry.ts';

/** Seed 30 loses a machine until its pods are evicted. */
const SEEDS = [process.env['PICTURE_SEEDS'] ?? ['1-2', '30']].flat().flatMap(seedsIn);
const FAULTS_PER_SEED = 3;
const LAPTOP: Room = { width: 1000, height: 420 };
const ROOMS: readonly Room[] = [LAPTOP, { width: 700, height: 300 }, { width: 380, height: 460 }];
/** The same view with its lanes folded. */
const WITHOUT_LANES: Room = { width: 1000, height: 640, steadyHeight: 420 };

/** A write reaches kubectl within this time. */
const SETTLING_US = 50_000;
const SAMPLE_ATTEMPTS = 40;

/** The output of `kubectl get` at one moment. */
interface Printed {
  readonly objects: readonly ApiObject[];
  readonly counts: string;
}

class WatchedCluster extends DiagnosedCluster {
  private slots: SlotMemory = new Map();

  /** Builds the scene as the view does. */
  sceneIn(room: Room): ClusterScene {
    const answer = this.host.handle({ type: 'query', query: { type: 'cluster', showSystem: false } }) as ClusterAnswer;
    const options = { room, choices: {}, showSystem: false, showsCauses: true, selected: undefined, slots: this.slots };
    const scene = clusterScene(this.model, answer, options);
    if (room === LAPTOP) this.slots = scene.slots;
    return scene;
  }

  /** Lists the arrows that the picture can have now: at rest, during playback, and for each kind that a stop can name. */
  causes(): readonly ClusterCause[] {
    const choices: readonly CauseChoice[] = [{}, { step: { kinds: [], focus: [] } }, ...CAUSE_KINDS.map((kind) => ({ named: { kind } }))];
    const answers = choices.map(
      (cause) => this.host.handle({ type: 'query', query: { type: 'cluster', showSystem: false, cause } }) as ClusterAnswer,
    );
    return [...new Map(answers.flatMap(({ cause }) => (cause ? [[JSON.stringify(cause), cause]] : []))).values()];
  }

  /** Lets time pass. Returns whether an object has changed meanwhile. */
  advance(us: number): boolean {
    const { pods, objects, removedPods, removedObjects } = this.send({ type: 'advance', us, maxMessages: 1_000_000 });
    return [pods, objects, removedPods, removedObjects].some(({ length }) => length > 0);
  }

  /** Goes to the next moment at which nothing changes while kubectl reads. */
  readWithKubectl(): Printed {
    const get = (line: string): DryRunAnswer =>
      this.host.handle({ type: 'query', query: { type: 'tryOut', args: line.split(' '), files: [] } }) as DryRunAnswer;

    for (let attempt = 0; attempt < SAMPLE_ATTEMPTS; attempt++) {
      if (this.advance(SETTLING_US)) continue;

      const [objects, counts] = [get(OBJECTS_COMMAND), get(COUNTS_COMMAND)];
      if (this.advance(Math.max(objects.endUs, counts.endUs) - this.model.nowUs)) continue;

      const { items } = JSON.parse(objects.stdout) as { readonly items: readonly ApiObject[] };
      return { objects: items, counts: counts.stdout };
    }
    throw new Error('the cluster never stood still for long enough to be read');
  }
}

test.each(SEEDS)('seed %i: the picture agrees with kubectl and the trace, its boxes and lines fit, and no actor moves', (seed) => {
  const dice = new Dice(seed, 'picture');
  const app = generateApplication(seed);
  if (dice.oneIn(2)) makeMistake(app, dice);
  const cluster = new WatchedCluster(app.tiers.some(({ ingress }) => ingress) ? 'ingress' : '');

  const firstHomes = new Map(ROOMS.map((room) => [room.width, homesOf(layOut(cluster.sceneIn(room), room))]));

  const play = (input: UserInput): void => {
    cluster.submitInput(input);
    for (const seconds of [dice.pick([0.1, 0.5, 2]), dice.pick(input.type === 'nodeStop' ? [60, 370] : [5, 15, 40])]) {
      cluster.advance(seconds * 1_000_000);
      const { objects, counts } = cluster.readWithKubectl();
      const scene = cluster.sceneIn(LAPTOP);

      const offNodes = new Set([...cluster.model.nodes.values()].filter(({ up }) => !up).map(({ name }) => name));
      expect(drawnFacts(scene, offNodes)).toEqual(printedFacts(objects, counts, offNodes));
      expect(livingGhosts(scene, objects, offNodes)).toEqual([]);

      const causes = cluster.causes();
      expect(causes.flatMap((cause) => causeDisagreements(cause, cluster.host['session'].kernel))).toEqual([]);
      for (const room of [...ROOMS, WITHOUT_LANES]) {
        const inRoom = cluster.sceneIn(room);
        const layout = layOut(inRoom, room);
        expect(geometryFaults(inRoom, layout, room)).toEqual([]);
        expect(homesOf(layout)).toEqual(firstHomes.get(room.width));
        expect(causes.flatMap((cause) => causeGeometryFaults(cause, inRoom, layout))).toEqual([]);
      }
    }
  };

  play(apply(manifestOf(app)));
  for (let fault = 0; fault < FAULTS_PER_SEED; fault++) play(pickFault(cluster.model, app, dice));
});
