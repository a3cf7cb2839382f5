import type { ContainerStatus } from '../../api/generated/types.ts';

/**
 * Selects the container instance whose log to read (models validateContainerLogStatus). A container waiting to restart serves the log of
 * its last run.
 */
export function logOf(status: ContainerStatus | undefined, names: string, ofPrevious: boolean): { id: string } | { problem: string } {
  if (!status) return { problem: `${names} is not available` };
  const { state, lastState, containerID } = status;
  const last = lastState?.terminated;
  if (ofPrevious) return last?.containerID ? { id: last.containerID } : { problem: `previous terminated ${names} not found` };
  if (state?.running) return { id: containerID ?? '' };
  const ended = state?.terminated?.containerID ? state.terminated : last;
  if (ended?.containerID) return { id: ended.containerID };
  if (state?.terminated || last) return { problem: `${names} is terminated` };
  return { problem: `${names} is waiting to start: ${waitingMessage(state?.waiting?.reason ?? '')}` };
}

function waitingMessage(reason: string): string {
  switch (reason) {
    case 'ErrImagePull':
      return "image can't be pulled";
    case 'ImagePullBackOff':
      return 'trying and failing to pull image';
    default:
      return reason;
  }
}
