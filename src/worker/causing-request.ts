import type { Kernel } from '../sim/kernel/kernel.ts';
import type { TraceEntry } from '../sim/kernel/trace.ts';
import type { MessageOf, MessageType } from '../sim/wire/message.ts';

const MAX_HOPS = 8;

interface MessageEntry<T extends MessageType> extends TraceEntry {
  readonly body: MessageOf<T>;
}

/** Finds the nearest cause of the given type, such as the request that a response answers. */
export function findCausingRequest<T extends MessageType>({ trace }: Kernel, entry: TraceEntry, type: T): MessageEntry<T> | undefined {
  for (let id = entry.cause, hops = 0; hops < MAX_HOPS; id = trace.causeOf(id), hops++) {
    const body = trace.bodyOf(id);
    if (!body) return undefined;
    if (body.type === type) return trace.get(id) as MessageEntry<T>;
  }
  return undefined;
}

/** Finds the message that the sender was handling when it decided to send this one, looking past client-side rate limiting. */
export function messageBeingHandled({ trace }: Kernel, entry: TraceEntry | undefined): TraceEntry | undefined {
  const handled = entry && trace.get(entry.during);
  return handled?.body.type === 'request-due' ? trace.get(handled.during) : handled;
}
