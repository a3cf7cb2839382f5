// Decides which pods a drain evicts, skips or is blocked by (models kubectl's pkg/drain/filters.go).
import type { Pod } from '../../../sim/api/generated/types.ts';
import { parseTime } from '../../../base/time.ts';
import type { ApiObject } from '../../../sim/api/meta.ts';
import { getRequest, listRequest } from '../../../sim/client/requests.ts';
import { KubectlError, isErrorResponse, serverError } from '../../errors.ts';
import type { Task } from '../../program.ts';
import { fetch, send } from '../../shell.ts';
import type { Shell } from '../../shell.ts';

export type PodObject = Pod & ApiObject;
export const PODS = { group: '', version: 'v1', resource: 'pods' };

type FilterResult =
  | { readonly type: 'take' | 'leave' }
  | { readonly type: 'take' | 'leave'; readonly warning: string }
  | { readonly type: 'refuse'; readonly why: string };

const TAKE: FilterResult = { type: 'take' };

export interface PodDeleteList {
  readonly taken: readonly PodObject[];
  readonly warnings: string;
  readonly errors: readonly string[];
}

/** Lists and classifies the pods of a node. */
export function* podsOn(shell: Shell, node: string): Task<PodDeleteList> {
  const list = yield* fetch<{ readonly items: readonly PodObject[] }>(
    shell,
    listRequest(PODS, '', {
      labelSelector: shell.flags.text('pod-selector'),
      fieldSelector: `spec.nodeName=${node}`,
      limit: shell.flags.number('chunk-size'),
    }),
  );
  const taken: PodObject[] = [];
  const [warnings, errors] = [new Map<string, string[]>(), new Map<string, string[]>()];
  for (const pod of list.items) {
    const verdict = yield* filterPod(shell, pod);
    const name = `${pod.metadata.namespace ?? ''}/${pod.metadata.name ?? ''}`;
    if (verdict.type === 'take') taken.push(pod);
    if ('warning' in verdict) warnings.set(verdict.warning, [...(warnings.get(verdict.warning) ?? []), name]);
    if (verdict.type === 'refuse') errors.set(verdict.why, [...(errors.get(verdict.why) ?? []), name]);
  }
  const formatGroups = (all: ReadonlyMap<string, readonly string[]>): readonly string[] =>
    [...all].map(([what, names]) => `${what}: ${names.join(', ')}`);
  return { taken, warnings: formatGroups(warnings).join('; '), errors: formatGroups(errors).map((line) => `cannot delete ${line}`) };
}

/** Applies the filters in order. For an evicted pod, only the last filter's message is reported. */
function* filterPod(shell: Shell, pod: PodObject): Task<FilterResult> {
  const { flags } = shell;
  if (isPastDeleteTimeout(shell, pod)) return { type: 'leave' };
  const hasEnded = pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed';
  const owner = (pod.metadata.ownerReferences ?? []).find(({ controller }) => controller);
  if (owner?.kind === 'DaemonSet' && owner.apiVersion === 'apps/v1' && !hasEnded) {
    const verdict = yield* filterDaemonSetPod(shell, pod.metadata.namespace ?? '', owner.name);
    if (verdict.type !== 'take') return verdict;
  }
  if (pod.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined) return { type: 'leave' };
  if (hasEnded) return TAKE;
  const isStoring = (pod.spec?.volumes ?? []).some(({ emptyDir }) => emptyDir);
  if (isStoring && !flags.on('delete-emptydir-data'))
    return { type: 'refuse', why: 'Pods with local storage (use --delete-emptydir-data to override)' };
  if (owner) return TAKE;
  return flags.on('force')
    ? { type: 'take', warning: 'deleting Pods that declare no controller' }
    : { type: 'refuse', why: 'Pods that declare no controller (use --force to override)' };
}

function* filterDaemonSetPod(shell: Shell, namespace: string, name: string): Task<FilterResult> {
  const response = yield* send(shell, getRequest({ group: 'apps', version: 'v1', resource: 'daemonsets' }, namespace, name));
  if (response.code === 404 && shell.flags.on('force')) return TAKE;
  if (isErrorResponse(response)) return { type: 'refuse', why: serverError(response).message };
  return shell.flags.on('ignore-daemonsets')
    ? { type: 'leave', warning: 'ignoring DaemonSet-managed Pods' }
    : { type: 'refuse', why: 'DaemonSet-managed Pods (use --ignore-daemonsets to ignore)' };
}

/** Whether the pod's deletionTimestamp is older than --skip-wait-for-delete-timeout. */
export function isPastDeleteTimeout({ flags, unixUs }: Shell, { metadata }: PodObject): boolean {
  const seconds = flags.number('skip-wait-for-delete-timeout');
  const deletedUs = parseTime(metadata.deletionTimestamp ?? '');
  return seconds > 0 && deletedUs !== undefined && Math.trunc((unixUs - deletedUs) / 1_000_000) > seconds;
}

/** Joins a node's errors into one message. */
export const joinErrors = (errors: readonly string[]): string =>
  errors.length === 1 ? (errors[0] ?? '') : `[${[...new Set(errors)].join(', ')}]`;

/** Returns the message of a KubectlError, such as a failed list request. Rethrows other errors. */
export const messageOf = (error: unknown): string => {
  if (error instanceof KubectlError) return error.message;
  throw error;
};
