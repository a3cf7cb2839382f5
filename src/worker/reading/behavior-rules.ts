// Tells whether a cluster's behaviour version has a correction.
import { type Rule, hasRule } from '#lib/base/compat/rules.ts';
import type { ClusterOptions } from '#lib/base/compat/versions.ts';
import type { ClusterState } from '#sim/cluster.ts';
import { CLUSTER } from '#sim/wire/actors.ts';
import type { ClusterReader } from './cluster-reader.ts';

export function optionsOf({ kernel }: Pick<ClusterReader, 'kernel'>): ClusterOptions {
  return (kernel.stateOf(CLUSTER) as ClusterState | undefined)?.boot?.options ?? {};
}

export function clusterHasRule(cluster: ClusterReader, rule: Rule): boolean {
  return hasRule(optionsOf(cluster), rule);
}
