// Deletes objects whose owners are gone, and carries out orphan and foreground deletion (models pkg/controller/garbagecollector).
import type { Controller } from '../controller.ts';
import { DEFINITIONS, RESOURCES } from '../discovery.ts';
import { applyChange, cloneGraph, learnKinds, newGraph } from './graph.ts';
import type { Graph } from './graph.ts';
import { NAME, ORPHAN_PREFIX } from './names.ts';
import type { Progress } from './sync.ts';
import { reconcile, proceed } from './sync.ts';

/** The resources that the collector watches: all except events. */
const WATCHED = RESOURCES.map((entry) => entry.gvr.resource).filter((name) => name !== 'events');

export const garbageCollector: Controller<Graph, Progress> = {
  name: NAME,
  serviceAccount: 'generic-garbage-collector',
  watches: WATCHED,
  followsCustomResources: true,
  workers: 20,
  workersOption: 'concurrent-gc-syncs',
  enabledOption: 'enable-garbage-collector',
  rateFactors: { qps: 2, burst: 1 },
  init: newGraph,
  clone: cloneGraph,
  onChange(change, graph, _scope, enqueue) {
    if (change.informer === DEFINITIONS) learnKinds(graph, change);
    applyChange(graph, change, (queue, uid) => enqueue(queue === 'orphan' ? ORPHAN_PREFIX + uid : uid));
  },
  reconcile,
  proceed,
};
