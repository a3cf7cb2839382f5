// Effects of a configured nginx on the runtime: its log files and reloads.
import type { Context } from '../../kernel/actor.ts';
import type { ServerSetup } from '../../wire/servers.ts';
import { CONTAINER_LOG } from '../process/image-software.ts';
import type { LogLine } from '../process/image-software.ts';
import { containerEnvironment } from '../process/process.ts';
import { Files } from '../../linux/files.ts';
import { appendAccessLog } from './logs.ts';
import { reply, setTimer } from './state.ts';
import type { ContainerRecord, RuntimeState } from './state.ts';
import { storeFileEvents } from './volumes.ts';

export function writeLogLines(state: RuntimeState, record: ContainerRecord, lines: readonly LogLine[], ctx: Context): void {
  const { id } = record.container;
  const { mounts = [] } = containerEnvironment(record.config, id);
  // These writes are not part of the main process's plan, so replanning must not replace them.
  const by = `log/${id}`;
  const files = new Files({ mounts, volumes: state.volumes, by, startedUnixUs: ctx.unixUs, sinceUs: 0, nowUs: 0 });
  for (const { path, line } of lines) {
    if (path === CONTAINER_LOG) appendAccessLog(state, id, { unixUs: ctx.unixUs, line }, ctx);
    else files.write(path, `${line}\n`, 0, true);
  }
  if (files.made.length > 0) storeFileEvents(state, record, by, Infinity, files.made, ctx);
}

/** Gives a running server the configuration that `nginx -s reload` has read. */
export function reloadServer(state: RuntimeState, containerId: string, reloaded: ServerSetup, requestId: number, ctx: Context): void {
  reply(requestId, '', ctx);
  const record = state.containers.get(containerId);
  if (!record || record.plan.listensFromUs === Infinity) return;
  state.containers.set(containerId, { ...record, reloaded });
  setTimer(ctx, 0, { type: 'process-due', containerId });
}
