// Commands that the kubelet runs in containers and waits for: probes and hooks.
import type { Context } from '../../kernel/actor.ts';
import type { ExecSyncRequest, ExecSyncResponse } from '../../wire/cri.ts';
import type { RpcError } from '../../wire/rpc.ts';
import { attemptWithAssumedFiles } from '../../linux/assumed-files.ts';
import { containerEnvironment } from '../process/process.ts';
import { EMPTY_HISTORY, withCheckpoint, withDialRecord } from '../../linux/history.ts';
import type { DialRecord } from '../../linux/history.ts';
import { runAssumingSoundness } from './assumed-probes.ts';
import { dialFor } from './dials.ts';
import { attemptExec, machineFrom, execError } from './processes.ts';
import { localCaller } from './serving.ts';
import { sendToKubelet, setTimer } from './state.ts';
import type { ExecCall, ExecDone, RuntimeState } from './state.ts';
import { terminateFromInside } from './stop.ts';
import { runSinceUs } from './stream-parts.ts';
import { commandName, storeAssumedFiles, storeFileEvents } from './volumes.ts';

export const EXEC_US = 25_000;

function failure(requestId: number, code: RpcError['code'], message: string): ExecSyncResponse {
  return { type: 'cri-exec-sync-response', requestId, exitCode: 0, output: '', error: { code, message } };
}

export function execSync(state: RuntimeState, { requestId, containerId, command, timeoutSeconds }: ExecSyncRequest, ctx: Context): void {
  const record = state.containers.get(containerId);
  if (record?.container.state !== 'CONTAINER_RUNNING') {
    const message = `failed to exec in container: container is in ${record?.container.state ?? 'CONTAINER_UNKNOWN'} state`;
    return sendToKubelet(state, ctx, failure(requestId, 'Unknown', message));
  }
  const { assumedFiles } = attemptWithAssumedFiles(state.volumes, (volumes) => attemptExec(volumes, record, command[0] ?? '', ctx));
  storeAssumedFiles(state, record, assumedFiles, ctx);
  const problem = execError(state, record, command, ctx);
  if (problem !== undefined) return sendToKubelet(state, ctx, failure(requestId, 'Unknown', problem), EXEC_US);
  const sinceUs = runSinceUs(record, ctx);
  resumeExec(
    state,
    requestId,
    { containerId, command, sinceUs, limitUs: timeoutSeconds > 0 ? timeoutSeconds * 1_000_000 : Infinity, past: EMPTY_HISTORY },
    ctx,
  );
}

/** Runs a command until it exits, blocks on a connection, or has used up the budget of one evaluation. */
function resumeExec(state: RuntimeState, requestId: number, call: ExecCall, ctx: Context): void {
  const record = state.containers.get(call.containerId);
  if (!record) return;
  const { containerId, sinceUs, limitUs, past } = call;
  const { startedUnixUs } = record.container;
  // Negate the kubelet's request ID so that it cannot collide with a stream ID from the API server.
  const by = commandName(containerId, -requestId);
  const nowUs = runSinceUs(record, ctx);
  const run = runAssumingSoundness(state, record, call, ctx, {
    ...localCaller(state, record),
    heard: past.heard,
    from: past.point,
    nowUs,
    by,
    startedUnixUs,
    interpreter: state.interpreter,
    misreadsNetcatDelay: state.startRules?.misreadsNetcatDelay,
    machine: machineFrom(state, record, record.container.pid),
    ...containerEnvironment(record.config, containerId),
  });
  const dialled = dialFor(state, { containerId, by: 'exec', id: requestId }, past, run.wanted, ctx);
  const isNew = !state.execs.has(requestId);
  state.execs.set(requestId, { ...call, past: dialled.past });
  if (dialled.dueUs < Infinity) setTimer(ctx, dialled.dueUs - nowUs, { type: 'exec-due', requestId });
  const tooLate: ExecDone = { type: 'exec-done', requestId, exitCode: 0, output: run.output, errors: run.errors, timedOut: true };
  if (run.wanted) {
    if (isNew && limitUs < Infinity) ctx.after(EXEC_US + limitUs, tooLate);
    return;
  }
  if (run.files.length > 0) storeFileEvents(state, record, by, startedUnixUs + (past.point?.atUs ?? sinceUs), run.files, ctx);
  if (!run.end && run.knownUntilUs !== undefined && run.knownUntilUs - sinceUs < limitUs) {
    state.execs.set(requestId, { ...call, past: withCheckpoint(past, run.point) });
    setTimer(ctx, run.knownUntilUs - nowUs, { type: 'exec-due', requestId });
    return;
  }
  if (run.stopsMainUs !== undefined) terminateFromInside(state, containerId, ctx);
  const takesUs = run.end ? run.end.atUs - sinceUs : Infinity;
  const isLate = takesUs > limitUs;
  if (isLate && limitUs === Infinity) return;
  const done: ExecDone = isLate ? tooLate : { ...tooLate, exitCode: run.end?.exitCode ?? 0, timedOut: false };
  ctx.after(Math.max(0, EXEC_US + sinceUs + Math.min(takesUs, limitUs) - nowUs), done);
}

export function onExecDue(state: RuntimeState, requestId: number, ctx: Context): void {
  const call = state.execs.get(requestId);
  if (call) resumeExec(state, requestId, call, ctx);
}

export function onExecDialResult(state: RuntimeState, requestId: number, index: number, dialRecord: DialRecord, ctx: Context): void {
  const call = state.execs.get(requestId);
  if (call) resumeExec(state, requestId, { ...call, past: withDialRecord(call.past, index, dialRecord) }, ctx);
}

export function onExecDone(state: RuntimeState, { requestId, exitCode, output, errors, timedOut }: ExecDone, ctx: Context): void {
  if (!state.execs.delete(requestId)) return;
  const response: ExecSyncResponse = timedOut
    ? failure(requestId, 'DeadlineExceeded', 'failed to exec in container: timeout exceeded')
    : { type: 'cri-exec-sync-response', requestId, exitCode, output, ...(errors && { errors }) };
  sendToKubelet(state, ctx, response);
}
