import { ConsistencyStore } from '../consistency.ts';
import { Expectations } from '../expectations.ts';
import { ReplicaCountCache } from './replica-counts.ts';

/** State that is kept between syncs. */
export interface PodSetState {
  readonly expectations: Expectations;
  readonly consistency: ConsistencyStore;
  readonly tallies: ReplicaCountCache;
}

export function initState(): PodSetState {
  return { expectations: new Expectations(), consistency: new ConsistencyStore(), tallies: new ReplicaCountCache() };
}

export function cloneState(state: PodSetState): PodSetState {
  return { expectations: state.expectations.clone(), consistency: state.consistency.clone(), tallies: state.tallies.clone() };
}
