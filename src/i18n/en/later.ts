// Areas of texts whose English comes with the part of the page that shows it. The page itself imports only their types.
export { default as advice } from './advice.ts';
export { default as apps } from './apps.ts';
export { default as demos } from './demos.ts';
export { default as game } from './game.ts';
export { default as course } from './course.ts';
export { default as drills } from './drills.ts';
export { default as homework } from './homework.ts';
export { default as inspector } from './inspector.ts';
export { default as lessons } from './lessons.ts';
export { default as node } from './node.ts';
export { default as rules } from './rules.ts';
export { default as samples } from './samples.ts';
export { default as scenarios } from './scenarios.ts';
export { default as scheduling } from './scheduling.ts';
export { default as sharing } from './sharing.ts';
export { default as terminal } from './terminal.ts';
export { default as traffic } from './traffic.ts';
