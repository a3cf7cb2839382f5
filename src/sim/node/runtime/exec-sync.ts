// Commands that the kubelet runs in containers and waits for: probes and hooks.
import type { Context } from '../../kernel/actor.ts';
import type { ExecSyncRequest, ExecSyncResponse } from '../../wire/cri.ts';
import type { RpcError } from '../../wire/rpc.ts';
import { execIn, surroundingsOf } from '../process/process.ts';
import { NO_PAST, withHeard } from '../shell/past.ts';
import type { Heard } from '../shell/past.ts';
import { dialFor } from './dials.ts';
import { machineFrom, whyNotExecuted } from './processes.ts';
import { askFrom } from './served.ts';
import { answer } from './state.ts';
import type { ExecCall, ExecDone, ExecDue, RuntimeState } from './state.ts';
import { terminateFromInside } from './stop.ts';
import { runSinceUs } from './stream-parts.ts';
import { commandName, keepFiles } from './volumes.ts';

const EXEC_US = 25_000;

export function execSync(state: RuntimeState, { requestId, containerId, command, timeoutSeconds }: ExecSyncRequest, ctx: Context): void {
  const record = state.containers.get(containerId);
  if (record?.container.state !== 'CONTAINER_RUNNING') {
    const error: RpcError = {
      code: 'Unknown',
      message: `failed to exec in container: container is in ${record?.container.state ?? 'CONTAINER_UNKNOWN'} state`,
    };
    const response: ExecSyncResponse = { type: 'cri-exec-sync-response', requestId, exitCode: 0, output: '', error };
    answer(state, ctx, response);
    return;
  }
  const problem = whyNotExecuted(state, record, command, ctx);
  if (problem !== undefined) {
    const error: RpcError = { code: 'Unknown', message: problem };
    return answer(state, ctx, { type: 'cri-exec-sync-response', requestId, exitCode: 0, output: '', error }, EXEC_US);
  }
  const sinceUs = runSinceUs(record, ctx);
  goOn(
    state,
    requestId,
    { containerId, command, sinceUs, limitUs: timeoutSeconds > 0 ? timeoutSeconds * 1_000_000 : Infinity, past: NO_PAST },
    ctx,
  );
}

/** Runs a command until it exits or blocks on a connection. */
function goOn(state: RuntimeState, requestId: number, call: ExecCall, ctx: Context): void {
  const record = state.containers.get(call.containerId);
  if (!record) return;
  const { containerId, command, sinceUs, limitUs, past } = call;
  const { startedUnixUs } = record.container;
  // Negate the kubelet's request ID so that it cannot collide with a stream ID from the API server.
  const by = commandName(containerId, -requestId);
  const run = execIn(record.plan, sinceUs, command, limitUs < Infinity, {
    ...askFrom(state, record),
    heard: past.heard,
    by,
    volumes: state.volumes,
    startedUnixUs,
    machine: machineFrom(state, record, requestId),
    ...surroundingsOf(record.config, containerId),
  });
  const dialled = dialFor(state, { containerId, by: 'exec', id: requestId }, past, run.wanted, ctx);
  const isNew = !state.execs.has(requestId);
  state.execs.set(requestId, { ...call, past: dialled.past });
  const nowUs = runSinceUs(record, ctx);
  const due: ExecDue = { type: 'exec-due', requestId };
  if (dialled.dueUs < Infinity) ctx.after(dialled.dueUs - nowUs, due);
  const tooLate: ExecDone = { type: 'exec-done', requestId, exitCode: 0, output: run.output, errors: run.errors, timedOut: true };
  if (run.wanted) {
    if (isNew && limitUs < Infinity) ctx.after(EXEC_US + limitUs, tooLate);
    return;
  }
  if (run.files.length > 0) keepFiles(state, record, by, startedUnixUs + sinceUs, run.files, ctx);
  if (run.stopsMainUs !== undefined) terminateFromInside(state, containerId, ctx);
  const takesUs = run.end ? run.end.atUs - sinceUs : Infinity;
  const isLate = takesUs > limitUs;
  if (isLate && limitUs === Infinity) return;
  const done: ExecDone = isLate ? tooLate : { ...tooLate, exitCode: run.end?.exitCode ?? 0, timedOut: false };
  ctx.after(EXEC_US + sinceUs + Math.min(takesUs, limitUs) - nowUs, done);
}

export function onExecDue(state: RuntimeState, requestId: number, ctx: Context): void {
  const call = state.execs.get(requestId);
  if (call) goOn(state, requestId, call, ctx);
}

export function execHeard(state: RuntimeState, requestId: number, index: number, heard: Heard, ctx: Context): void {
  const call = state.execs.get(requestId);
  if (call) goOn(state, requestId, { ...call, past: withHeard(call.past, index, heard) }, ctx);
}

export function execDone(state: RuntimeState, { requestId, exitCode, output, errors, timedOut }: ExecDone, ctx: Context): void {
  if (!state.execs.delete(requestId)) return;
  const response: ExecSyncResponse = timedOut
    ? {
        type: 'cri-exec-sync-response',
        requestId,
        exitCode: 0,
        output: '',
        error: { code: 'DeadlineExceeded', message: 'failed to exec in container: timeout exceeded' },
      }
    : { type: 'cri-exec-sync-response', requestId, exitCode, output, ...(errors && { errors }) };
  answer(state, ctx, response);
}
