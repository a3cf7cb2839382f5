// Exports every group of texts. The page loads the further ones with their features, because a reader of an explainer needs none of them.
export * from './index.ts';
export { default as drills } from './drills.ts';
export { default as homework } from './homework.ts';
export { default as practice } from './practice.ts';
export { default as projectHomework } from './project-homework.ts';
export { default as sheets } from './sheets.ts';
