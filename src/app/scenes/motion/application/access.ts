// The barrier before the API server opens when a binding arrives, and closes when that goes.
import type { ClusterCause } from '#protocol/cluster-cause.ts';
import { isJudgedByRbac } from '../../cluster/cause/together.ts';
import { type Change, type Effect, PLAIN, objectStop } from './effect.ts';

export function accessEffects({ before, after, acts }: Change): readonly Effect[] {
  const [earlier, request] = [before.cluster.access?.request, after.cluster.access?.request];
  const isSameRequest = earlier && request && earlier.subject === request.subject && earlier.action === request.action;
  if (!isSameRequest || acts.some(isJudgedByRbac) || (earlier.result === 'refused') === (request.result === 'refused')) return [];

  const { action, result } = request;
  const binding = after.cluster.access?.bindings.find(({ key }) => key === request.binding);
  const cause: ClusterCause = {
    ...PLAIN,
    kind: 'grant',
    actor: binding ? { type: 'object', name: `${binding.kind} ${binding.name}` } : { type: 'apiServer' },
    target: { type: 'other', name: request.subject.slice(request.subject.lastIndexOf('/') + 1) },
    deed: { code: result === 'refused' ? 'revoke' : 'grant', params: { action } },
    tone: result === 'refused' ? 'warn' : 'good',
    route: [...(binding ? [objectStop(binding.key)] : []), { type: 'gate' }],
    carries: action,
  };
  const copyPart: Effect['copyPart'] = (base, source) => ({
    ...base,
    access: base.access && { ...base.access, request: source.access?.request },
  });
  return [{ causes: [cause], when: 'after', copyPart }];
}
