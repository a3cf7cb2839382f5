import { ADDONS } from '../../catalog/addons/index.ts';
import type { FileText } from '../../protocol/index.ts';

/** Long manifests that a lesson can include by name. */
export const INCLUDES: readonly FileText[] = ADDONS.flatMap(({ manifest, example }) => (example ? [manifest, example] : [manifest]));
