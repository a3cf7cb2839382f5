import { lazyModule } from '../../base/lazy-module.ts';

const USES_CEL = /CustomResourceDefinition|AdmissionPolic|WebhookConfiguration|DeviceClass|ResourceClaim|"clusters"|"type":"request"/;

export const cel = await lazyModule(USES_CEL, () => import('./cel/index.ts'));
