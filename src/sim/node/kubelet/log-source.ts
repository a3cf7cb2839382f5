// Which run of a container a log request gets: the newest one that it may use and that has a log.
import type { ContainerStatus } from '../../api/generated/types.ts';

const WAITING_TEXTS = new Map([
  ['ErrImagePull', "image can't be pulled"],
  ['ImagePullBackOff', 'trying and failing to pull image'],
]);

/** `names` is the container and its pod, as the problem is to name them. */
export function logOf(
  status: ContainerStatus | undefined,
  names: string,
  ofPrevious: boolean,
): { readonly id: string } | { readonly problem: string } {
  const { state: { running, terminated, waiting } = {}, lastState, containerID = '' } = status ?? {};
  const current = running ? { containerID, isRunning: true } : terminated;
  const runs = [ofPrevious ? undefined : current, lastState?.terminated].filter((run) => run !== undefined);
  const source = runs.find((run) => 'isRunning' in run || run.containerID);
  if (source) return { id: source.containerID ?? '' };
  if (!status) return { problem: `${names} is not available` };
  if (ofPrevious) return { problem: `previous terminated ${names} not found` };
  if (runs.length > 0) return { problem: `${names} is terminated` };
  const reason = waiting?.reason ?? '';
  return { problem: `${names} is waiting to start: ${WAITING_TEXTS.get(reason) ?? reason}` };
}
