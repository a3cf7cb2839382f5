// Lists the translation namespaces. Each needs one line here and one in each other language's index.
export { default as editor } from './editor.ts';
export { default as errors } from './errors.ts';
export { default as explorerLinks } from './explorer-links.ts';
export { default as faults } from './faults.ts';
export { default as frame } from './frame.ts';
export { default as phases } from './phases.ts';
export { default as release } from './release.ts';
export { default as shell } from './shell.ts';
export { default as reset } from './reset.ts';
export { default as shortcuts } from './shortcuts.ts';
export { default as stage } from './stage.ts';
export { default as timeline } from './timeline.ts';
export { default as narrator } from './narrator.ts';
export { default as views } from './views.ts';
export { default as story } from './story.ts';
export { default as work } from './work.ts';
