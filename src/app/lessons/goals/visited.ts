// Goal: the student has opened an address in the Browser tool.
import type { VisitedPage } from '#protocol/browser.ts';
import type { SpecOf } from '../format/condition-schemas.ts';
import { type Observation, excerpt } from './observation.ts';
import { type Evidence, defineGoal } from './kind.ts';

/** Returns the page in the browser, if the student has opened or reloaded it during this task. */
function pageIn({ answers: [answer], inputs }: Evidence): VisitedPage | undefined {
  const hasVisited = inputs.some(({ input }) => input.type === 'visit');
  return answer?.type === 'browser' && (hasVisited || answer.isRepeating) ? answer.page : undefined;
}

export const visited = defineGoal<SpecOf<'visited'>>({
  queries: () => [{ type: 'browser' }],
  finding(_spec, evidence): Observation {
    const page = pageIn(evidence);
    return page ? { code: page.isFailure ? 'failedVisit' : 'otherVisit', params: { url: excerpt(page.url) } } : { code: 'noVisit' };
  },
  holds(spec, evidence) {
    const [page, { matcher }] = [pageIn(evidence), evidence];
    if (!page || !matcher.satisfies(page.url, { matches: spec.url })) return false;
    return !spec.page || (!page.isFailure && matcher.satisfies(page.body.trim(), spec.page));
  },
});
