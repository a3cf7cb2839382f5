// Shortens the long names on the cards of the map, each by what tells it from the others of its kind.
import type { AppObject } from '#protocol/index.ts';
import { inLetters } from '../../diagram/names.ts';
import { shortName } from '../../diagram/short-names.ts';
import type { MapCard } from './cards.ts';

const MAX_LETTERS = { workload: 24, service: 24, disk: 18 } as const;

/** So few long names cost the map little room, and may have more letters. */
const FEW_LONG_NAMES = { count: 2, moreLetters: 8 } as const;

function labelsAmong(objects: readonly AppObject[], usual: number): readonly (readonly [string, string])[] {
  const names = objects.map(({ name }) => name);
  const areFew = names.filter(({ length }) => length > usual).length <= FEW_LONG_NAMES.count;
  const letters = usual + (areFew ? FEW_LONG_NAMES.moreLetters : 0);
  return objects.map(({ key, name }) => [key, name.length <= letters ? name : shortName(name, names, inLetters(letters))]);
}

/** Returns the label of each workload, and of the Services and disks on its card, by the object's key. */
export function labelsOf(cards: readonly MapCard[]): ReadonlyMap<string, string> {
  const workloads = cards.filter((card) => card.type === 'workload');
  const roots = workloads.map(({ root }) => root);
  const services = workloads.flatMap((card) => card.services);
  const claims = workloads.flatMap(({ disks }) => disks.map(({ claim }) => claim));

  return new Map([
    ...labelsAmong(roots, MAX_LETTERS.workload),
    ...labelsAmong(services, MAX_LETTERS.service),
    ...labelsAmong(claims, MAX_LETTERS.disk),
  ]);
}
