import * as z from 'zod';
import { EXPLAINER_IDS, type ExplainerId } from '../contents.ts';

/** The field by which a recipe or an example names an explainer. */
export const explainerId = z.custom<ExplainerId>((id) => EXPLAINER_IDS.some((known) => known === id), 'is not the id of an explainer');
