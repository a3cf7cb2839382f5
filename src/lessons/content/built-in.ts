// Importing this module downloads every built-in lesson and the drills, and lets lookup.ts find them all.
// The open lesson uses on-demand.ts instead.
import { drillOf, drillWithId } from '../drills/drill.ts';
import '../format/with-includes.ts';
import { drills } from '../lazy-modules.ts';
import { addSources } from './on-demand.ts';

drills.value = { drillOf, drillWithId };
addSources(import.meta.glob<string>('./*.yaml', { query: '?raw', import: 'default', eager: true }));

export { loadedLesson as builtInLesson } from './on-demand.ts';
