// What only some lessons need. It is downloaded with such a lesson.
import { lazyModule } from '../base/lazy-module.ts';

export const drills = lazyModule(() => import('./drills/drill.ts'));
