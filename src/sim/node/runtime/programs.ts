// Programs implemented as actors. They start and stop with their container, and do their I/O through the runtime.
import type { Context } from '../../kernel/actor.ts';
import type { CatalogueImage } from '../../../catalog/images/catalogue.ts';
import { programId } from '../../wire/programs.ts';
import type { FileRead, ProgramArgs, ProgramExits, ProgramPrints, ProgramServes, ReadFile } from '../../wire/programs.ts';
import { appendAccessLog } from './logs.ts';
import { filesOf } from './serving.ts';
import type { ContainerRecord, RuntimeState } from './state.ts';
import { scheduleExit } from './stop.ts';
import { runSinceUs } from './stream-parts.ts';

const TOKEN = '/var/run/secrets/kubernetes.io/serviceaccount/token';

/** Starts the image's actor, if it has one and the container runs the image's default program. */
export function startProgram(
  state: RuntimeState,
  record: ContainerRecord,
  { actor }: CatalogueImage,
  processingUs: number,
  ctx: Context,
): void {
  if (!actor || record.plan.listensFromUs === Infinity) return;
  const { id, sandboxId } = record.container;
  const { namespace = '', name = '' } = state.sandboxes.get(sandboxId) ?? {};
  const args: ProgramArgs = {
    containerId: id,
    namespace,
    pod: name,
    args: record.config.args,
    variables: record.config.env,
    version: /:v?([\w.]+)$/.exec(record.config.image)?.[1] ?? '',
    token: filesOf(state, record).contentOf(TOKEN, 0) ?? '',
    startUs: processingUs + record.plan.listensFromUs,
  };
  const program = programId(actor.kind, state.nodeName, id);
  // A second kube-proxy on the node exits, because its ports are taken.
  if (ctx.exists(program)) return scheduleExit(state, id, 1, processingUs, ctx);
  state.containers.set(id, { ...record, program, ...(actor.listens && { answers: {} }) });
  ctx.spawn(program, args);
}

export function stopProgram(state: RuntimeState, { program = '', container }: ContainerRecord, ctx: Context): void {
  if (ctx.exists(program)) ctx.halt(program);
  state.nginx.delete(container.id);
}

/** Returns the container record of a program that is still running. */
function recordOf(state: RuntimeState, containerId: string): ContainerRecord | undefined {
  const record = state.containers.get(containerId);
  return record?.container.state === 'CONTAINER_RUNNING' ? record : undefined;
}

export function readFile(state: RuntimeState, { containerId, path }: ReadFile, ctx: Context): void {
  const record = recordOf(state, containerId);
  if (!record) return;
  const response: FileRead = { type: 'file-read', path, text: filesOf(state, record).contentOf(path, runSinceUs(record, ctx)) };
  ctx.send(ctx.from, response);
}

export function onProgramOutput(state: RuntimeState, { containerId, lines }: ProgramPrints, ctx: Context): void {
  if (recordOf(state, containerId)) for (const line of lines) appendAccessLog(state, containerId, { unixUs: ctx.unixUs, line }, ctx);
}

export function onProgramListening(state: RuntimeState, { containerId, answers }: ProgramServes): void {
  const record = recordOf(state, containerId);
  if (record) state.containers.set(containerId, { ...record, answers });
}

export function onProgramExit(state: RuntimeState, { containerId, exitCode }: ProgramExits, ctx: Context): void {
  scheduleExit(state, containerId, exitCode, 0, ctx);
}
