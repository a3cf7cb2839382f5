import { lazyModule } from '#lib/base/lazy-module.ts';

/** The add-ons' manifests, which are downloaded with a lesson that may include one. */
export const includes = lazyModule(() => import('./includes.ts'));

/** The stages of the site, which are downloaded with a lesson that has a `site`. */
export const siteLessons = lazyModule(() => import('../site/lesson.ts'));
