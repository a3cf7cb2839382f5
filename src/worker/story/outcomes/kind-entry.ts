// The shape of an entry in kinds.ts, and the entry of the workloads that a first Apply needs.
import type { CaptionCode } from '../../../protocol/index.ts';
import type { ApiObject } from '../../../sim/api/meta.ts';
import { done } from '../outcome.ts';
import { named } from './ending.ts';
import type { Meaning } from './ending.ts';
import { replicatedMeaning, workloadRemoval } from './workloads.ts';

export interface KindEntry {
  /** Among the objects of one action, the outcome is about the one with the lowest rank. */
  readonly rank: number;
  readonly stored: Meaning;
  readonly removed: Meaning;
}

export const [NODE, WORKLOAD, POD, RULE, NETWORK, CUSTOM, SUPPORT, MINOR] = [0, 1, 2, 3, 4, 5, 6, 7];

export const says =
  (code: CaptionCode): Meaning =>
  ({ object }) =>
    done(code, { ...named(object), count: 1 });

/** The cast is safe, because an entry is only called with objects of its own kind. */
export function entry<T extends ApiObject>(rank: number, stored: Meaning<T>, removed: Meaning<T> = says('doneDeleted')): KindEntry {
  return { rank, stored, removed } as KindEntry;
}

export const REPLICATED = entry(WORKLOAD, replicatedMeaning, workloadRemoval);
