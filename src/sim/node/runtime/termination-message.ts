// A container's termination message, from its message file or the tail of its log (models getTerminationMessage).
import type { Context } from '../../kernel/actor.ts';
import { logText } from './logs.ts';
import { filesOf } from './serving.ts';
import type { ContainerRecord, RuntimeState } from './state.ts';

/** MaxContainerTerminationMessageLength, and the character and line limits for the log fallback. */
const MESSAGE_MAX = 4096;
const LOG_MAX = 2048;
const LOG_LINES = 80;

/** Reads the message file. Falls back to the log only if the file is empty and the container failed. */
export function readTerminationMessage(state: RuntimeState, record: ContainerRecord, exitCode: number, ctx: Context): string {
  const { config, container } = record;
  const { path, orLog } = config.terminationMessage;
  const mayHave = state.volumes.has(container.id) || config.mounts.some(({ containerPath }) => path.startsWith(`${containerPath}/`));
  if (mayHave) {
    const text = filesOf(state, record).contentOf(path, ctx.unixUs - container.startedUnixUs) ?? '';
    if (text !== '') return text.slice(0, MESSAGE_MAX);
  }
  return orLog && exitCode !== 0 ? logText(state, record, LOG_LINES, ctx).slice(-LOG_MAX) : '';
}
