import { textOfBytes } from '#lib/base/byte-text.ts';
import type { HelmBehavior } from './behavior.ts';
import { checkIgnoreFile } from './chart/ignore.ts';
import { standInsFor } from './charts/repository.ts';
import { certificateFunctions } from './functions/certificates.ts';
import { sha256sum } from './functions/encoding.ts';
import { installDefinitions } from './release/definitions.ts';
import { liveObject } from './release/objects.ts';
import { NO_VALUE } from './render/engine.ts';

export const CURRENT_HELM: HelmBehavior = {
  standInsFor,
  checkIgnoreFile,
  textOfPackedFile: textOfBytes,
  sha256sum,
  missingValue: NO_VALUE,
  certificateFunctions,
  installDefinitions,
  policyHolder: liveObject,
  // Deleting a definition would delete all objects of its kind.
  lastingHookKinds: ['CustomResourceDefinition'],
};
