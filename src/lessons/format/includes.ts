import { ADDONS } from '../../catalog/addons/index.ts';
import { STORAGE_SAMPLE } from '../../catalog/addons/storage.ts';
import { WEBSITE_CRD } from '../../catalog/addons/website-operator.ts';
import type { FileText } from '../../protocol/index.ts';

/** Long manifests that a lesson can include by name. */
export const INCLUDES: readonly FileText[] = [
  ...ADDONS.flatMap(({ manifest, example }) => (example ? [manifest, example] : [manifest])),
  WEBSITE_CRD,
  STORAGE_SAMPLE,
];
