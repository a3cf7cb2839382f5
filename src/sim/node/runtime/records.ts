// A container's initial record, and its exit timer.
import type { Context } from '../../kernel/actor.ts';
import { EMPTY_HISTORY } from '../../linux/history.ts';
import type { ContainerConfig, RuntimeContainer } from '../../wire/cri.ts';
import { NOT_STARTED, inputOf } from '../process/process.ts';
import type { ContainerRecord, ProcessExit } from './state.ts';
import { NO_REQUEST_LOAD, setTimer } from './state.ts';

export function newContainerRecord(container: RuntimeContainer, config: ContainerConfig): ContainerRecord {
  return {
    container,
    config,
    plan: NOT_STARTED,
    input: inputOf(config),
    past: EMPTY_HISTORY,
    printed: [],
    served: NO_REQUEST_LOAD,
    farewell: [],
    exitTimer: 0,
    exitAtUs: 0,
    stopWaiters: [],
  };
}

/** Schedules the exit of a container's main process, in place of any that was scheduled. */
export function withExitIn(
  record: ContainerRecord,
  inUs: number,
  { exitCode, reason }: Pick<ProcessExit, 'exitCode' | 'reason'>,
  ctx: Context,
): ContainerRecord {
  if (record.exitTimer !== 0) ctx.cancel(record.exitTimer);
  const exitTimer = setTimer(ctx, inUs, { type: 'process-exit', containerId: record.container.id, exitCode, reason });
  return { ...record, exitTimer, exitAtUs: ctx.nowUs + inUs };
}
