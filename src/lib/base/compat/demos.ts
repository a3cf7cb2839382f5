// The features of ready demos that depend on the release which recorded them. The demo's cluster has that release's behaviour version.
import { type BehaviorVersion, type ClusterOptions, behaviorOf } from './versions.ts';

/** The version of release 1.4.0. Earlier demos may have a stop of the same name, but its inputs were not written for the knobs. */
const KNOBS_SINCE: BehaviorVersion = 9;

export const demoSupportsKnobs = (options: ClusterOptions): boolean => behaviorOf(options) >= KNOBS_SINCE;
