// The way of a template through a federation: by its policy into a binding, from there into a Work for each member, and into that member.
import type { FederationAnswer, PropagationPath, StoryFrame } from '#protocol/index.ts';
import { type Leg, type Transfer, withoutEmptyLegs } from './transfer.ts';

/** Returns the template that a step is about, or else the chosen one. */
export function shownPath({ paths }: FederationAnswer, focus: readonly string[], chosen = ''): PropagationPath | undefined {
  const isInFocus = ({ template, binding, works }: PropagationPath): boolean =>
    [template, binding, ...Object.values(works)].some((card) => card && focus.includes(card.key));
  return paths.find(isInFocus) ?? paths.find(({ template }) => template.key === chosen) ?? paths[0];
}

export const workAnchor = (member: string): string => `work ${member}`;

/** Example: `web ×2`. A template without replicas has only its name. */
const countedName = (name: string, replicas: number | undefined): string => (replicas === undefined ? name : `${name} ×${replicas}`);

/** Example: `2 + 1 + 1`, or `0 + 2 + 2` once the first member has lost its share. Empty until the binding is scheduled. */
function sharesOf(path: PropagationPath | undefined, { members }: FederationAnswer): string {
  const { targets = [] } = path?.binding ?? {};
  if (targets.every(({ replicas }) => replicas === undefined)) return targets.map(({ name }) => name).join(', ');
  return members.map(({ name }) => targets.find((target) => target.name === name)?.replicas ?? 0).join(' + ');
}

/** Lists what the user has given to the host. */
function given(
  before: FederationAnswer,
  after: FederationAnswer,
  was: PropagationPath | undefined,
  path: PropagationPath | undefined,
): readonly Transfer[] {
  const transfers: Transfer[] = [];
  if (path && (!was || was.template.replicas !== path.template.replicas)) {
    const { kind, name, replicas } = path.template;
    transfers.push({ from: 'host', to: 'template', text: was ? `replicas: ${replicas}` : `${kind} ${countedName(name, replicas)}` });
  }
  if (after.policies.length > before.policies.length) transfers.push({ from: 'host', to: 'policy', text: 'PropagationPolicy' });
  return transfers;
}

function workChanges(was: PropagationPath | undefined, { template, works }: PropagationPath): readonly Transfer[] {
  return Object.entries(works).flatMap(([member, work]): Transfer | [] => {
    const earlier = was?.works[member];
    const text = countedName(template.name, work?.replicas);
    if (work?.state === 'evicting') return earlier?.state === 'evicting' ? [] : { from: workAnchor(member), to: 'binding', text };

    const isNew = work && (!earlier || earlier.replicas !== work.replicas);
    return isNew ? { from: 'binding', to: workAnchor(member), text, route: 'down' } : [];
  });
}

/** Lists what the host has written to its members, or deleted there. */
function deliveries(
  { members }: FederationAnswer,
  { template, works }: PropagationPath,
  { step, caption }: StoryFrame,
): readonly Transfer[] {
  const isRemoval = caption.code === 'federationRemove';
  return members
    .filter(({ name }) => step.focus.includes(`apply/${name}`))
    .map(({ name }) => ({ from: workAnchor(name), to: name, text: countedName(template.kind, works[name]?.replicas), isRemoval }));
}

export function federationLegs(before: FederationAnswer, after: FederationAnswer, frame: StoryFrame): readonly Leg<FederationAnswer>[] {
  const path = shownPath(after, frame.step.focus);
  const was = before.paths.find(({ template }) => template.key === path?.template.key);
  const legs = [given(before, after, was, path)];

  if (path) {
    const whole = countedName(path.template.name, path.template.replicas);
    const shares = sharesOf(path, after);
    if (path.binding && !was?.binding) legs.push([{ from: 'template', to: 'policy', text: whole }]);
    // An eviction only takes a share back. The replicas are divided anew in the step after it.
    const isDivided = shares !== '' && shares !== sharesOf(was, before) && frame.caption.code !== 'federationEvict';
    if (isDivided) legs.push([{ from: 'policy', to: 'binding', text: shares }]);
    legs.push(workChanges(was, path), deliveries(after, was ?? path, frame));
  }

  const recovered = after.members.filter(
    ({ name, isReady }) => isReady && before.members.some((each) => each.name === name && !each.isReady),
  );
  legs.push(recovered.map(({ name }) => ({ from: name, to: workAnchor(name), text: 'Ready' })));
  return withoutEmptyLegs(legs.map((transfers) => ({ transfers, shown: before })));
}
