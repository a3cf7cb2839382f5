// Goal: a ServiceAccount has no more permissions than it needs.
import type { Permission } from '#protocol/index.ts';
import type { SpecOf } from '../format/condition-schemas.ts';
import type { Observation } from './observation.ts';
import { type Evidence, defineGoal } from './kind.ts';

function firstExcess({ namespace, atMost }: SpecOf<'permissions'>, { answers: [answer] }: Evidence): Permission | undefined {
  const isListed = ({ verb, resource }: Permission): boolean =>
    atMost.some(({ verbs, resources }) => verbs.includes(verb) && resources.includes(resource));
  return answer?.type === 'permissions' ? answer.permissions.find((each) => each.namespace !== namespace || !isListed(each)) : undefined;
}

export const permissions = defineGoal<SpecOf<'permissions'>>({
  queries: ({ serviceAccount, namespace }) => [{ type: 'permissions', serviceAccount, namespace }],
  holds: (spec, evidence) => firstExcess(spec, evidence) === undefined,
  finding(spec, evidence): Observation {
    const excess = firstExcess(spec, evidence);
    const params = { name: spec.serviceAccount, ...excess };
    if (!excess) return { code: 'noOtherPermission', params };
    return { code: excess.namespace === '' ? 'permittedEverywhere' : 'permitted', params };
  },
});
