// The queries that inputs and stories other than a first Apply use.
export { inspectNode } from '../../sim/node/inspect.ts';
export { configurationOf } from './scheduling.ts';
export { sumOf, visitorsTraffic } from './traffic/index.ts';
