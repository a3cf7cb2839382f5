import { memoize } from '#lib/base/memoize.ts';
import { instanceOf, kindOf } from '#lib/kubernetes/actor-id.ts';
import type { MessageKind, Narration } from '#protocol/index.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import type { TraceEntry } from '#sim/kernel/trace.ts';
import type { MessageOf, MessageType } from '#sim/wire/message.ts';

/** A constant, or a function of the message and its place in the trace. */
export type Column<M, T> = T | ((message: M, entry: TraceEntry, kernel: Kernel) => T);

/** The key of a sentence in `i18n/en/narrator.ts`, and its parameters besides the sender, receiver and node. */
export type Caption = readonly [code: string, params?: Narration['params']];

/** How the page shows one type of message. */
export interface Presenter<M> {
  /** The style of the arrow. */
  readonly kind: Column<M, MessageKind>;
  /** Short untranslated text on the moving message. */
  readonly label: Column<M, string>;
  /**
   * False for routine traffic such as heartbeats, probes and cache filling, which is hidden by default.
   * Keep this check fast, because it runs for every message.
   */
  readonly foreground: Column<M, boolean>;
  readonly response?: true;
  readonly refused?: Column<M, boolean>;
  readonly caption: Column<M, Caption>;
}

export type PresenterTable = { readonly [T in MessageType]: Presenter<MessageOf<T>> };

/** The part of the table that one file covers. */
export type Presenters = Partial<PresenterTable>;

const labelsOfVerb = memoize((verb: string) => memoize((resource: string): string => `${verb} ${resource}`));

/** Returns a label such as `PUT pods`. Memoised, because a large rollout repeats a few labels millions of times. */
export const labelOf = (verb: string, resource: string): string => labelsOfVerb(verb)(resource);

export const senderKind = (kernel: Kernel, entry: TraceEntry): string => kindOf(kernel.actorId(entry.from));
export const receiverKind = (kernel: Kernel, entry: TraceEntry): string => kindOf(kernel.actorId(entry.to));

/** The node or etcd member at either end of a message; '' if there is none. */
export function instanceAt(kernel: Kernel, { from, to }: TraceEntry): string {
  const ends = [kernel.actorId(to), kernel.actorId(from)].filter((id) => kindOf(id) !== 'kube-apiserver');
  return ends.map(instanceOf).find(Boolean) ?? '';
}
