import type { Kernel } from '../sim/kernel/kernel.ts';
import type { TraceEntry } from '../sim/kernel/trace.ts';

/** The message that a response answers: the nearest cause of that type. */
export function requestBehind(kernel: Kernel, entry: TraceEntry, type: string): TraceEntry | undefined {
  let cause = kernel.trace.get(entry.cause);
  for (let hops = 0; cause && hops < 8; hops++) {
    if (cause.body.type === type) return cause;
    cause = kernel.trace.get(cause.cause);
  }
  return undefined;
}

/** What the sender was handling when it decided to send this; a request may have been held back in its client since. */
export function decidedDuring({ trace }: Kernel, entry: TraceEntry | undefined): TraceEntry | undefined {
  const handled = entry && trace.get(entry.during);
  return handled?.body.type === 'request-due' ? trace.get(handled.during) : handled;
}
