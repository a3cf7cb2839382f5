import { loadExplainerFile } from '../load.ts';
import type { Example } from './example.ts';

/** Downloads all examples, in the order of the list. */
export const loadExamples = async (): Promise<readonly Example[]> => (await loadExplainerFile('examples')) as Example[];
