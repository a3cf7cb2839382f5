// The Learn page is made of links, which also work from the static site. This follows those that need no new page.
import type { MouseEvent } from 'react';
import { isReading } from '#app/state/reading.ts';
import { type MenuTab, closeLessonMenu, menuInAddress, openLessonMenu } from '../../actions/course-menu.ts';
import { reportFailure } from '../../actions/files/actions.ts';
import { clickedAddress } from '../../kit/clicked-link.ts';
import { setPreference } from '../../kit/preferences.ts';

/** The reading page has no cluster of the user's, so the other tabs lead to the full page. */
const READING_TABS: readonly MenuTab[] = ['course', 'all', 'how', 'glossary'];

export const opensInPlace = (tab: MenuTab): boolean => !isReading || READING_TABS.includes(tab);

async function openLesson(id: string): Promise<void> {
  const [{ loadBuiltInLesson }, { startLesson }] = await Promise.all([
    import('#app/lessons/content/on-demand.ts'),
    import('../../actions/start-lesson.ts'),
  ]);
  const lesson = await loadBuiltInLesson(id);
  if (lesson) await startLesson(lesson);
}

/** The actions by the link's parameter. */
const OPENERS: Readonly<Record<string, (id: string) => Promise<unknown>>> = {
  lesson: openLesson,
  demo: async (id) => (await import('../../features/demos/open.ts')).openReadyDemo(id),
  scenario: async (id) => (await import('../../actions/examples/open.ts')).openLinkedExample('cluster', id),
  sample: async (id) => (await import('../../actions/examples/open.ts')).openLinkedExample('file', id),
};

function goToSection(id: string): void {
  const section = document.getElementById(id);
  section?.scrollIntoView();
  section?.querySelector<HTMLElement>('a:not([tabindex])')?.focus({ preventScroll: true });
}

/** Returns the action that stands for following a link, if there is one. */
function actionOf({ searchParams, hash, pathname, search }: URL): (() => void) | undefined {
  const isOnPage = pathname === globalThis.location.pathname && search === globalThis.location.search;
  if (isOnPage && hash.startsWith('#chapter-')) return () => goToSection(hash.slice(1));

  const { tab, recipeId } = menuInAddress(searchParams);
  if (tab && opensInPlace(tab)) return () => openLessonMenu(tab, recipeId);

  const [name, open] = Object.entries(OPENERS).find(([each]) => searchParams.has(each)) ?? [];
  if (isReading || name === undefined || !open) return undefined;

  return () => {
    closeLessonMenu();
    if (searchParams.has('presenter')) setPreference('presenter', true);
    open(searchParams.get(name) ?? '').catch(reportFailure);
  };
}

/** Returns whether the click has been handled. */
export function followLink(event: MouseEvent): boolean {
  const address = clickedAddress(event);
  const action = address && actionOf(address);
  if (!action) return false;

  event.preventDefault();
  action();
  return true;
}
