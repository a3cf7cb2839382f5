// Measures the room that each explainer keeps for its stops, and lists the steps that still change the view or move something.
// Usage: npm run plans -- [ID…]
import { writeFileSync } from 'node:fs';
import { EXPLAINER_IDS } from '#app/explainers/contents.ts';
import { Recorder, recordedIn } from '#app/explainers/recorder.ts';
import { hostDriver } from '#server/host-driver.ts';
import { StopPictures } from '#testing/cluster-picture/one-scene.ts';
import { ROOM_PLANS_PATH, readExplainer, readRoomPlans } from './explainer-files.ts';

const ids = process.argv.length > 2 ? process.argv.slice(2) : EXPLAINER_IDS;
const plans = { ...readRoomPlans() };
const totals = { steps: 0, changesOfView: 0, moves: 0 };

for (const id of ids) {
  const explainer = readExplainer(id);
  const cluster = hostDriver();
  const recorder = new Recorder(explainer, recordedIn(cluster));
  const pictures = new StopPictures(explainer);
  for (const index of explainer.stops.keys()) {
    await recorder.recordThrough(index);
    await pictures.note(recorder, cluster);
  }

  const { plan, changesOfView, stepCount } = pictures;
  const moves = pictures.movesWith(plan);
  plans[id] = plan;
  totals.steps += stepCount;
  totals.changesOfView += changesOfView.length;
  totals.moves += moves.length;
  const notes = [...changesOfView.map((step) => `${step} changes the view`), ...moves.map((move) => `${move} moves`)];
  if (notes.length > 0) console.log(`${id}: ${notes.join('; ')}`);
}

const lines = EXPLAINER_IDS.filter((id) => plans[id]).map((id) => `  "${id}": ${JSON.stringify(plans[id])}`);
writeFileSync(ROOM_PLANS_PATH, `{\n${lines.join(',\n')}\n}\n`);
console.log(`Wrote ${ROOM_PLANS_PATH}.`);
console.log(
  `Of ${totals.steps} steps from one paragraph to the next, ${totals.changesOfView} change the view, and ${totals.moves} move something in the Cluster picture.`,
);
