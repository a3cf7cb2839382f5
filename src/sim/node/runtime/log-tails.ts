// Programs that follow the node's log files. The runtime keeps their read positions, as a kernel does for open files.
import type { Context } from '../../kernel/actor.ts';
import type { LogFile, TailLogs } from '../../wire/logs.ts';
import { HOST } from '../../linux/files.ts';
import { logFilesOf, readLogFile } from './log-files.ts';
import type { ContainerRecord, RuntimeState } from './state.ts';

/** The host paths that contain both /var/log/containers and the files that its symlinks point to. */
const LOG_PARENTS = /^\/?(?:var(?:\/log)?\/?)?$/;

const mountsLogs = ({ config }: ContainerRecord): boolean =>
  config.mounts.some(({ volume, subPath }) => volume === HOST && LOG_PARENTS.test(subPath));

/** Sends a reader the new lines of some files, and returns its new positions in them. */
function sendNewLines(
  state: RuntimeState,
  reader: ContainerRecord,
  files: readonly LogFile[],
  isResponse: boolean,
  ctx: Context,
): ReadonlyMap<string, number> {
  const before = state.tails?.get(reader.container.id);
  const positions = new Map<string, number>();
  const read = files.flatMap((file) => {
    const record = state.containers.get(file.containerId);
    const fromUnixUs = before?.get(file.containerId) ?? 0;
    positions.set(file.containerId, record?.container.state === 'CONTAINER_RUNNING' ? ctx.unixUs : Infinity);
    const lines = record && fromUnixUs < Infinity ? readLogFile(state, record, fromUnixUs, ctx.unixUs) : [];
    return lines.length > 0 ? [{ file, lines }] : [];
  });
  if (reader.program !== undefined && (isResponse || read.length > 0))
    ctx.send(reader.program, { type: 'logs-read', files: read, isResponse, isMounted: mountsLogs(reader) });
  return positions;
}

export function tailLogs(state: RuntimeState, { containerId }: TailLogs, ctx: Context): void {
  const reader = state.containers.get(containerId);
  if (reader?.program === undefined) return;
  const positions = sendNewLines(state, reader, mountsLogs(reader) ? logFilesOf(state) : [], true, ctx);
  const running = [...(state.tails ?? [])].filter(([id]) => state.containers.get(id)?.program !== undefined);
  state.tails = new Map(running).set(containerId, positions);
}

/** Sends a container's unread lines to each reader that has not yet read up to `unixUs`, because those lines may soon be removed. */
export function drainLogFile(state: RuntimeState, containerId: string, unixUs: number, ctx: Context): void {
  for (const [readerId, positions] of state.tails ?? []) {
    const reader = state.containers.get(readerId);
    if (reader?.program === undefined || !mountsLogs(reader) || (positions.get(containerId) ?? 0) > unixUs) continue;
    const files = logFilesOf(state).filter((file) => file.containerId === containerId);
    state.tails = new Map(state.tails).set(readerId, new Map([...positions, ...sendNewLines(state, reader, files, false, ctx)]));
  }
}
