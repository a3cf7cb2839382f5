// Importing this module downloads every built-in lesson, and lets lookup.ts find them all. The open lesson uses on-demand.ts instead.
import { addSources } from './on-demand.ts';

addSources(import.meta.glob<string>('./*.yaml', { query: '?raw', import: 'default', eager: true }));

export { loadedLesson as builtInLesson } from './on-demand.ts';
