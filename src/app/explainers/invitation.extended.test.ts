// Plays each stop that invites the reader to act with every other thing that fits it.
import { expect, test } from 'vitest';
import { checkGoal } from '#app/lessons/goals/check.ts';
import { EMPTY_MODEL, applyUpdate } from '#app/scenes/model.ts';
import { hostDriver } from '#server/host-driver.ts';
import { readExplainer, readExplainers } from '../../../tools/explainer-files.ts';
import { parseCheck } from './closing.ts';
import type { Explainer } from './explainer.ts';
import { invitationOf, variantWith } from './invitation.ts';
import { Recorder, recordedIn } from './recorder.ts';

function record(explainer: Explainer) {
  const cluster = hostDriver();
  const state = { model: EMPTY_MODEL };
  const recorder = new Recorder(explainer, {
    boot: async (config) => (state.model = await recordedIn(cluster).boot(config)),
    update: async (command) => {
      const update = await cluster.update(command);
      state.model = applyUpdate(state.model, update);
      return update;
    },
  });
  return { cluster, recorder, state };
}

/** Only a pod's placeholder or a node can be swapped. */
const mayHaveChoice = ({ text, branches }: Explainer['stops'][number]) =>
  text !== undefined && /\$POD|nodeSt|cordon|drain/.test(JSON.stringify(branches[0].inputs));

test.each(readExplainers().filter(({ stops }) => stops.some(mayHaveChoice)))(
  'the stops of $id stay true with every thing that a reader may choose',
  { timeout: 300_000 },
  async (explainer) => {
    const { cluster, recorder, state } = record(explainer);
    const unmet: string[] = [];

    for (const [index, stop] of explainer.stops.entries()) {
      if (!mayHaveChoice(stop)) continue;
      await recorder.recordThrough(index);
      const position = recorder.lastPreparedPosition ?? recorder.lastStartPosition;
      const waiting = applyUpdate(state.model, await cluster.update({ type: 'seek', to: { position } }));

      for (const thing of invitationOf(stop, stop.branches[0], waiting)?.things.slice(1) ?? []) {
        const { stops, from, to } = variantWith(explainer.stops, index, thing);
        for (let each = from; each <= to; each++) {
          await recorder.recordThrough(each, undefined, stops);
          const goal = parseCheck(recorder.lastMark?.check ?? '') ?? [];
          const { holds } = await checkGoal(goal, cluster, { setupInputs: 0, fromPosition: recorder.lastStartPosition });
          if (!holds) unmet.push(`${stops[each]?.name.en}, with ${thing.name}`);
        }
      }
    }
    expect(unmet).toEqual([]);
  },
);

test('any of three like pods or nodes may be chosen, and the text follows the choice', async () => {
  const explainer = readExplainer('self-healing');
  const { recorder, state } = record(explainer);
  await recorder.recordThrough(0);
  const invitationAt = (index: number) => invitationOf(explainer.stops[index]!, explainer.stops[index]!.branches[0], state.model)!;

  expect([1, 2, 3].map(invitationAt).map(({ verb, things }) => `${verb} ${things.length}`)).toEqual(['crash 3', 'delete 3', 'powerOff 3']);

  const { stops, to } = variantWith(explainer.stops, 3, invitationAt(3).things.at(-1)!);
  expect(stops[3]?.branches[0].inputs).toEqual([{ type: 'nodeStop', node: 'node-3' }]);
  expect(stops[3]?.text?.en).toContain('[node-3](nodes//node-3)');
  expect(to).toBeGreaterThan(3);
});
