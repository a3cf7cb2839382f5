import { KUBECTL } from '../kubectl/messages.ts';
import { CLUSTER } from '../sim/wire/actors.ts';
import type { Kernel } from '../sim/kernel/kernel.ts';
import type { Session } from '../sim/session.ts';
import { FATE_LOST } from '../sim/kernel/trace.ts';
import type { TraceEntry } from '../sim/kernel/trace.ts';
import { inputLabel } from './presenters/input-label.ts';
import { describe, isForeground } from './presenters/index.ts';
import { FLAG, MESSAGE_KINDS } from '../protocol/index.ts';
import type { Marks } from '../protocol/index.ts';
import { isMilestone, isShownInput } from './stepper.ts';

interface Row {
  readonly entry: TraceEntry;
  /** The sender's index in the actor list. */
  readonly from: number;
  readonly position: number;
  readonly kind: number;
  readonly flags: number;
  readonly label: number;
}

/** Returns the shown messages delivered at positions (after, upTo], as columns. */
export function collectMarks(session: Session, after: number, upTo: number): Marks {
  const { trace } = session.kernel;
  const labels = new Map<string, number>();
  const rows: Row[] = [];
  for (let position = after + 1; position <= upTo; position++) {
    const entry = trace.get(trace.idAt(position));
    const row = entry && rowOf(session, entry, position, labels);
    if (row) rows.push(row);
  }
  return columns(rows, [...labels.keys()]);
}

function rowOf(session: Session, entry: TraceEntry, position: number, labels: Map<string, number>): Row | undefined {
  if (entry.from === entry.to) {
    return isShownInput(entry)
      ? { entry, from: entry.from, position, kind: 0, flags: FLAG.input, label: labelIndex(labels, inputLabel(entry.body)) }
      : undefined;
  }
  if (!isForeground(session.kernel, entry)) return undefined;
  const info = describe(session.kernel, entry);
  const flags =
    (info.response ? FLAG.response : 0) |
    (info.refused ? FLAG.refused : 0) |
    (entry.fate === FATE_LOST ? FLAG.lost : 0) |
    (isMilestone(session, entry) ? FLAG.milestone : 0);
  return {
    entry,
    from: senderOf(session.kernel, entry),
    position,
    kind: MESSAGE_KINDS.indexOf(info.kind),
    flags,
    label: labelIndex(labels, info.label),
  };
}

/** Draws traffic that the cluster actor relays from outside as coming from the client. */
export function senderOf(kernel: Kernel, { from, body }: TraceEntry): number {
  const isRelayed = body.type === 'net-dial' || body.type === 'login' || body.type === 'login-input';
  return isRelayed && kernel.actorId(from) === CLUSTER ? kernel.actorIds().indexOf(KUBECTL) : from;
}

function labelIndex(labels: Map<string, number>, label: string): number {
  const known = labels.get(label);
  if (known !== undefined) return known;
  labels.set(label, labels.size);
  return labels.size - 1;
}

function columns(rows: readonly Row[], labels: readonly string[]): Marks {
  // A loop is several times faster than `Float64Array.from` with a callback.
  function fill<A extends Float64Array | Uint16Array | Uint8Array>(Column: new (length: number) => A, valueOf: (row: Row) => number): A {
    const column = new Column(rows.length);
    for (let index = 0; index < rows.length; index++) column[index] = valueOf(rows[index] as Row);
    return column;
  }
  return {
    count: rows.length,
    labels,
    id: fill(Float64Array, (row) => row.entry.id),
    cause: fill(Float64Array, (row) => row.entry.cause),
    position: fill(Float64Array, (row) => row.position),
    sentUs: fill(Float64Array, (row) => row.entry.sentUs),
    deliverUs: fill(Float64Array, (row) => row.entry.deliverUs),
    from: fill(Uint16Array, (row) => row.from),
    to: fill(Uint16Array, (row) => row.entry.to),
    kind: fill(Uint8Array, (row) => row.kind),
    flags: fill(Uint8Array, (row) => row.flags),
    label: fill(Uint16Array, (row) => row.label),
  };
}

/** The buffers of a batch, to be transferred instead of copied. */
export function buffersOf(marks: Marks): readonly ArrayBuffer[] {
  const arrays = [
    marks.id,
    marks.cause,
    marks.position,
    marks.sentUs,
    marks.deliverUs,
    marks.from,
    marks.to,
    marks.kind,
    marks.flags,
    marks.label,
  ];
  return arrays.map((array) => array.buffer as ArrayBuffer);
}
