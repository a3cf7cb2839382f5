// Attaches to a container that the command has just created (models handleAttachPod of kubectl's pkg/cmd/run and pkg/cmd/debug).
import type { ContainerState, Pod } from '../../sim/api/generated/types.ts';
import type { WatchEventType } from '../../sim/wire/api.ts';
import { KubectlError, isErrorResponse } from '../errors.ts';
import { mappingFor } from '../mapping.ts';
import { containersOf } from '../pods.ts';
import type { Task } from '../program.ts';
import type { Target } from '../resources.ts';
import { send } from '../shell.ts';
import { WHOLE_LOG } from '../../sim/wire/streams.ts';
import type { Shell } from '../shell.ts';
import { podRequest } from '../pod-streams.ts';
import { watchUntil } from '../watch-until.ts';
import { attachTo } from './exec.ts';

/** Watches a pod until `isSo` holds. `untilUs` is Infinity for no timeout. Throws KubectlError. */
export function* waitForPod(
  shell: Shell,
  { namespace = '', name = '' }: Pod['metadata'],
  untilUs: number,
  isSo: (pod: Pod) => boolean,
): Task<Pod> {
  const kind = mappingFor('v1', 'Pod', []) as Target['kind'];
  const found = yield* watchUntil(shell, { kind, namespace, name }, untilUs, (event: WatchEventType, object) => {
    if (event === 'DELETED') throw new KubectlError('pods "" not found', { status: { reason: 'NotFound', code: 404 } });
    const pod = object as unknown as Pod;
    return (event === 'ADDED' || event === 'MODIFIED') && isSo(pod) ? pod : undefined;
  });
  if (!found) throw new KubectlError('timed out waiting for the condition');
  return found;
}

/** Prints what the container logged before the attach. */
export function* printEarlierLog(shell: Shell, pod: Pod, container: string): Task {
  const response = yield* send(shell, podRequest(pod, 'log', { container, log: WHOLE_LOG }));
  if (!isErrorResponse(response)) shell.stdout += (response.body as { readonly plainText?: string }).plainText ?? '';
}

/** Runs `work`, falling back to printing the container's log if it fails. */
export function* withLogFallback(shell: Shell, pod: Pod, container: string, work: Task): Task {
  try {
    yield* work;
  } catch (error) {
    if (!(error instanceof KubectlError)) throw error;
    shell.printStderr(`warning: couldn't attach to pod/${pod.metadata.name ?? ''}, falling back to streaming logs: ${error.message}`);
    yield* printEarlierLog(shell, pod, container);
  }
}

function stateOf({ status }: Pod, container: string): ContainerState | undefined {
  const { initContainerStatuses = [], containerStatuses = [], ephemeralContainerStatuses = [] } = status ?? {};
  return [...initContainerStatuses, ...containerStatuses, ...ephemeralContainerStatuses].find(({ name }) => name === container)?.state;
}

/** Waits for the container to start, then attaches. If it has already terminated, prints its log instead. */
export function* attachWhenRunning(shell: Shell, { metadata }: Pod, name: string): Task {
  const pod = yield* waitForPod(shell, metadata, Infinity, (each) => {
    const { running, terminated, waiting } = stateOf(each, name) ?? {};
    if (waiting?.message !== undefined && !shell.flags.on('quiet')) shell.warn(`container ${name}: ${waiting.message}`);
    return running !== undefined || terminated !== undefined;
  });
  const container = containersOf(pod).find((each) => each.name === name);
  if (!container || stateOf(pod, name)?.terminated) yield* printEarlierLog(shell, pod, name);
  else yield* withLogFallback(shell, pod, name, attachTo(shell, pod, container));
}
