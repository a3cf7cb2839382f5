// Generates applications whose names and size are unlike those of the samples, for the tests of the pictures.
import { type Application, Dice, type Proportions, generateApplication } from './generated-apps.ts';
import { makeMistake } from './generated-mistakes.ts';

const WORDS = ['api', 'web', 'payment', 'warehouse', 'recommendation', 'gateway', 'worker', 'mm', 'inventory', 'v2', 'production', 'emea'];
const NAME_LENGTHS = [3, 5, 8, 12, 16, 22, 30, 40, 52, 63];
const TAG_SUFFIXES = ['', '.3', '.0-rc.1', '.14-20260114-amd64', '.2-feature-checkout-redesign-3f9c2ab7d1e84c06'];
const MAX_WORKLOADS = 12;

/** Returns words joined by dashes, cut to a length. The second letter keeps the names of an application apart. */
function nameOfLength(dice: Dice, length: number, index: number, prefix: string): string {
  let name = prefix + dice.pick(WORDS).replace(/(?<=^.)./, 'abcdefghijkl'.charAt(index));
  while (name.length < length) name += `-${dice.pick(WORDS)}`;
  return name.slice(0, length).replace(/-$/, 's');
}

function proportionsOf(seed: number): Proportions {
  const dice = new Dice(seed, 'proportions');

  // Half of the applications have few workloads, which are drawn with the most detail.
  const count = seed % 2 === 0 ? 1 + ((seed / 2) % MAX_WORKLOADS) : dice.pick([1, 2, 3]);
  const sharedPrefix = dice.oneIn(3) ? 'my-release-online-shop-' : '';

  const workloads = Array.from({ length: count }, (_, index) => {
    const length = dice.pick(NAME_LENGTHS);
    const name = nameOfLength(dice, length, index, length > sharedPrefix.length + 2 ? sharedPrefix : '');
    return { name, tagSuffix: dice.pick(TAG_SUFFIXES), replicas: dice.pick([1, 2, 3, 4, 6]) };
  });
  return { workloads };
}

/** Returns an application of 1 to 12 workloads, with names of 3 to 63 characters, long tags, a Service for visitors, and one mistake. */
export function generateUnusualApplication(seed: number): Application {
  const proportions = proportionsOf(seed);
  for (let attempt = seed * 100; ; attempt++) {
    const app = generateApplication(attempt, proportions);
    if (!app.tiers.some(({ service, software }) => service && software.role !== 'database' && service.spec?.clusterIP !== 'None')) continue;

    makeMistake(app, new Dice(seed, 'mistake'));
    return app;
  }
}
