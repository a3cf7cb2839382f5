// A command's object travels on to its place in the picture, and a question's answer comes back.
import type { ClusterCause } from '#protocol/cluster-cause.ts';
import type { ClusterAnswer } from '#protocol/cluster.ts';
import { type Change, type Effect, objectStop } from './effect.ts';

const TABLE_HEADING = /^ *[A-Z][A-Z ()-]+$/;
/** A table this short travels whole, as in `1 sleep · 7 ps`. */
const SHORT_TABLE_LETTERS = 24;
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
export function withWholeRoute(cause: ClusterCause, { after, acts }: Change): ClusterCause {
  const { deed, route, tone } = cause;
  const { kind, name, container } = deed.params ?? {};
  const last = route.at(-1);

  // An autoscaler's sum has had a cue of its own.
  if (cause.kind === 'autoscale') return { ...cause, sum: undefined };

  // A pod's record goes on from the kubelet to its place on the machine.
  if (cause.kind === 'schedule' && last?.type === 'kubelet' && cause.target.type === 'pod')
    return { ...cause, route: [...route, { type: 'pod', uid: cause.target.uid }] };

  if (last?.type === 'pod' && container !== undefined)
    return { ...cause, route: route.with(-1, { ...last, place: { type: 'container', name: String(container) } }) };

  const isStored = (deed.code === 'createObject' || deed.code === 'changeObject') && tone !== 'bad';
  const object = isStored ? shelfObjects(after.cluster).find((each) => each.kind === kind && each.name === name) : undefined;
  if (object) return { ...cause, route: [...route, objectStop(object.key)] };

  const service = isStored && kind === 'Service' ? after.cluster.services.find((each) => each.name === name) : undefined;
  if (service && acts.length === 1) return { ...cause, route: [...route, objectStop(service.key)] };

  // The controllers watch the workloads. Several objects share one way, so their token has no content.
  const isWorkload = isStored && after.cluster.workloads.some((each) => each.kind === kind && each.name === name);
  if (isWorkload && acts.length === 1) return { ...cause, route: [...route, { type: 'controllers' }] };
  return cause.kind === 'command' ? { ...cause, carries: undefined } : cause;
}

/**
 * Returns the first line that reports trouble, or else the last line. A table's row means nothing without its heading, unless it has a message.
 *
 * Example: the row `43s   Warning   Failed   Pod/db   Failed to pull image` of a table with messages gives `Failed to pull image`.
 */
function summaryOfOutput(output: string): string | undefined {
  const lines = output.split('\n').filter((line) => line.trim() !== '');
  const [first = '', ...rows] = lines;
  if (!TABLE_HEADING.test(first) || rows.length === 0) return lines.find((line) => TROUBLE.test(line)) ?? lines.at(-1);

  if (first.includes('MESSAGE')) return rows.find((row) => TROUBLE.test(row))?.slice(first.indexOf('MESSAGE'));

  const joined = rows.map((row) => row.trim().replaceAll(/\s+/g, ' ')).join(' · ');
  return joined.length <= SHORT_TABLE_LETTERS ? joined : undefined;
}

/** A request from a pod is played as a call, and one that RBAC judges ends at the barrier. Neither needs an answer of this kind. */
export function answerEffects({ before, after, acts: [act], printed = '' }: Change): readonly Effect[] {
  const isQuestion = (act?.deed.code === 'read' || act?.deed.code === 'exec') && act.tone !== 'bad';
  const [earlier, request] = [before.cluster.request, after.cluster.request];
  const isCall = request !== undefined && (request.id !== earlier?.id || request.address !== earlier.address);
  if (!isQuestion || isCall || after.cluster.access?.request) return [];

  const carries = summaryOfOutput(printed);
  const atPod = act.deed.code === 'exec' ? 'program' : 'kubelet';
  const actor = { type: act.route.at(-1)?.type === 'pod' ? atPod : 'apiServer' } as const;
  const answer: ClusterCause = { ...act, kind: 'answer', actor, deed: { code: 'answer' }, route: act.route.toReversed(), carries };
  return [{ causes: carries === undefined ? [] : [answer], when: 'after' }];
}
