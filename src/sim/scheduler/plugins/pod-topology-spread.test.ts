import { describe, expect, it } from 'vitest';
import type { Node, Pod, PodSpec, TopologySpreadConstraint } from '../../api/generated/types.ts';
import { handleOf } from '../cases.ts';
import { DEFAULT_PLUGIN_ARGS } from '../plugin-args.ts';
import { podInfoOf } from '../pod-info.ts';
import { podTopologySpread } from './pod-topology-spread.ts';

const plugin = podTopologySpread(DEFAULT_PLUGIN_ARGS.PodTopologySpread);
const labels = { app: 'web' };
const node = (name: string, zone?: string): Node => ({ apiVersion: 'v1', kind: 'Node', metadata: { name, labels: zone ? { zone } : {} } });
const pod = (name: string, spec: Partial<PodSpec>): Pod => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { namespace: 'x', name, labels },
  spec: { containers: [], ...spec },
});
const spreading = (constraint: Partial<TopologySpreadConstraint>): Pod =>
  pod('new', {
    topologySpreadConstraints: [
      { topologyKey: 'zone', maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule', labelSelector: { matchLabels: labels }, ...constraint },
    ],
  });
/** Zone a has two pods and zone b has one. Node c is in no zone. */
const handle = handleOf(
  { nodes: [node('a', 'a'), node('b', 'b'), node('c')], pods: ['a', 'a', 'b'].map((nodeName, i) => pod(`p${i}`, { nodeName })) },
  0,
);
const slots = Int32Array.of(0, 1, 2);

describe('topology spread', () => {
  it.each<readonly [Partial<TopologySpreadConstraint>, readonly number[], readonly (string | undefined)[]]>([
    [{}, [], ['skew', undefined, 'missingLabel']],
    [{ maxSkew: 2 }, [], [undefined, undefined, 'missingLabel']],
    [{ minDomains: 3 }, [], ['skew', 'skew', 'missingLabel']],
    [{}, [1], [undefined, undefined, 'missingLabel']],
    [{}, [1, 1], [undefined, 'skew', 'missingLabel']],
    [{ maxSkew: 2 }, [-1], ['skew', undefined, 'missingLabel']],
  ])('with %j, after the changes %j in zone b, finds the conflicts %j', (constraint, changes, conflicts) => {
    const info = podInfoOf(spreading(constraint));
    const limits = plugin.preFilter?.(handle, info).state ?? [];
    for (const change of changes) plugin[change > 0 ? 'addPod' : 'removePod']?.(limits, handle, info, info, handle.cache.at(1));
    expect(Array.from(slots, (slot) => plugin.explainFilter?.(limits, info, handle.cache.at(slot), handle)[0]?.code)).toEqual(conflicts);
  });

  it('gives the emptiest zone 100, and a node without a zone 0', () => {
    const state = plugin.preScore?.(handle, podInfoOf(spreading({ whenUnsatisfiable: 'ScheduleAnyway' })), slots).state;
    const scores = new Float64Array(3);
    state?.score(slots, scores);
    expect([...scores]).toEqual([3, 1, 0]);
    state?.normalize(slots, scores);
    expect([...scores]).toEqual([33, 100, 0]);
  });

  it.each<readonly [Node | undefined, Node | undefined, boolean]>([
    [undefined, node('n', 'a'), true],
    [undefined, node('n'), false],
    [node('n', 'a'), node('n', 'a'), false],
    [node('n', 'a'), node('n'), true],
    [node('n', 'a'), { ...node('n', 'a'), spec: { taints: [{ key: 't', effect: 'NoSchedule' }] } }, true],
  ])('retries a pod when a node changes its domain or taints (case %#)', (before, after, helps) => {
    expect(plugin.events?.find(({ resource }) => resource === 'Node')?.hint?.(spreading({}), before, after, handle.listers)).toBe(helps);
  });
});
