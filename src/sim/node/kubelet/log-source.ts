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
  const runs = [ofPrevious ? undefined : running ? { containerID, isRunning: true } : terminated, lastState?.terminated].filter(
    (run) => run !== undefined,
  );
  const source = runs.find((run) => 'isRunning' in run || run.containerID);
  if (source) return { id: source.containerID ?? '' };
  const reason = waiting?.reason ?? '';
  const problems = {
    unknown: `${names} is not available`,
    previous: `previous terminated ${names} not found`,
    ended: `${names} is terminated`,
    new: `${names} is waiting to start: ${WAITING_TEXTS.get(reason) ?? reason}`,
  };
  return { problem: problems[!status ? 'unknown' : ofPrevious ? 'previous' : runs.length > 0 ? 'ended' : 'new'] };
}
