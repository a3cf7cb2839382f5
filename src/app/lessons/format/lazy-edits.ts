// This is apart from lazy-modules.ts, because lesson.ts imports it.
import { lazyModule } from '#lib/base/lazy-module.ts';

/** Editing needs the YAML parser, so it is downloaded with a lesson whose actions edit objects. */
export const manifestEdits = lazyModule(() => import('./manifest-edits.ts'));
