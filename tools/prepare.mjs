/** npm's `prepare` script: generates the sources that git ignores. */
import { generateDescriptions } from './generate-descriptions.mjs';

generateDescriptions();
