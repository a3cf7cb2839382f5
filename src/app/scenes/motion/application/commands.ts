// A command's object travels on to its place in the picture, and a question's answer comes back.
import type { ClusterCause } from '#protocol/cluster-cause.ts';
import type { ClusterAnswer } from '#protocol/cluster.ts';
import { type Change, type Effect, objectStop } from './effect.ts';

const TABLE_HEADING = /^[A-Z][A-Z -]+$/;
const SHORT_OUTPUT_LETTERS = 34;
const TROUBLE = /error|fail/i;

/** Lists the objects that lie below the machines. */
function shelfObjects(cluster: ClusterAnswer): readonly { readonly key: string; readonly kind: string; readonly name: string }[] {
  const { settings, access, policies = [], disks } = cluster;
  const claims = disks.filter(({ claim }) => claim).map(({ key, name }) => ({ key, name, kind: 'PersistentVolumeClaim' }));
  return [
    ...(settings?.sources ?? []),
    ...(access ? [...access.subjects, ...access.bindings, ...access.roles] : []),
    ...policies,
    ...claims,
  ];
}

/** Leads a cause on to where its effect appears: an object below the machines, or one of a pod's containers. */
export function withWholeRoute(cause: ClusterCause, { after }: Change): ClusterCause {
  const { deed, route, tone } = cause;
  const { kind, name, container } = deed.params ?? {};
  const last = route.at(-1);

  // An autoscaler's sum has had a cue of its own.
  if (cause.kind === 'autoscale') return { ...cause, sum: undefined };

  if (last?.type === 'pod' && container !== undefined)
    return { ...cause, route: route.with(-1, { ...last, place: { type: 'container', name: String(container) } }) };

  const isStored = (deed.code === 'createObject' || deed.code === 'changeObject') && tone !== 'bad';
  const object = isStored ? shelfObjects(after.cluster).find((each) => each.kind === kind && each.name === name) : undefined;
  return object ? { ...cause, route: [...route, objectStop(object.key)] } : cause;
}

/**
 * Returns the first line that reports trouble, or else the last. A very short output is returned whole. Of a table with messages, it is only the message.
 *
 * Example: the row `43s   Warning   Failed   Pod/db   Failed to pull image` has `Failed to pull image`.
 */
function tellingLine(output: string): string | undefined {
  const lines = output.split('\n').filter((line) => line.trim() !== '');
  const heading = TABLE_HEADING.test(lines[0] ?? '') && lines.length > 1 ? lines.shift() : undefined;
  if (!heading && lines.length === 2 && output.length < SHORT_OUTPUT_LETTERS) return lines.join(' / ');

  const line = lines.find((each) => TROUBLE.test(each)) ?? lines.at(-1);
  return heading?.endsWith('MESSAGE') ? line?.slice(heading.indexOf('MESSAGE')) : line;
}

/** A request from a pod is played as a call, and one that RBAC judges ends at the barrier. Neither needs an answer of this kind. */
export function answerEffects({ before, after, acts: [act], printed = '' }: Change): readonly Effect[] {
  const isQuestion = (act?.deed.code === 'read' || act?.deed.code === 'exec') && act.tone !== 'bad';
  const [earlier, request] = [before.cluster.request, after.cluster.request];
  const isCall = request !== undefined && (request.id !== earlier?.id || request.address !== earlier.address);
  if (!isQuestion || isCall || after.cluster.access?.request) return [];

  const carries = tellingLine(printed);
  const atPod = act.deed.code === 'exec' ? 'program' : 'kubelet';
  const actor = { type: act.route.at(-1)?.type === 'pod' ? atPod : 'apiServer' } as const;
  const answer: ClusterCause = { ...act, kind: 'answer', actor, deed: { code: 'answer' }, route: act.route.toReversed(), carries };
  return [{ causes: carries === undefined ? [] : [answer], when: 'after' }];
}
