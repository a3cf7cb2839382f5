// Preemption, device allocation and plugin configuration, which an ordinary pod does not need.
export { readPluginArgs } from './config/plugin-config.ts';
export { allocatorFor, alternativesOf, blockersOf, isAllocated, isUnavailableOn } from './devices/claim-plan.ts';
export { nominateNode } from './preemption.ts';
