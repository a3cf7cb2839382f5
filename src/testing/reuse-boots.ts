// Saves the time of booting the same cluster again, because the tests open thousands of them.
import { onTestFinished } from 'vitest';
import { planFor } from '#sim/checkpoints.ts';
import { type Checkpoint, Kernel } from '#sim/kernel/kernel.ts';
import type { Trace } from '#sim/kernel/trace.ts';
import { Session } from '#sim/session.ts';
import { WorldHost } from '#worker/host.ts';

interface KeptBoot {
  readonly session: Session;
  copies: number;
  /** Without this checkpoint, undoing the first input replays the whole boot. */
  nearEnd?: Checkpoint;
}

const MAX_KEPT = 24;
/** A longer boot is that of a large cluster, which takes too much memory to keep. */
const MAX_BOOT_EVENTS = 12_000;
/** The checkpoint near the end costs one more boot, so only a configuration in frequent use gets it. */
const COPIES_FOR_CHECKPOINT = 4;

const boot = WorldHost.prototype['boot'];
/** By groups and configuration, with the least recently used first. */
const keptBoots = new Map<string, KeptBoot>();
const groups: string[] = [];

function copyTrace(source: Trace, target: Trace): void {
  const read = source.reader();

  for (let position = 1; position <= source.lastPosition; position++) target.recordDelivery(position, source.idAt(position), 0);

  for (let entry = read(1); entry; entry = read(entry.id + 1)) {
    const { id, cause, during, from, to, sentUs, deliverUs, body, fate, explanations } = entry;
    target.record(id, cause, during, from, to, sentUs, deliverUs, body);
    target.setFate(id, fate);
    for (const explanation of explanations) target.explain(id, explanation, false);
  }
}

/** A kernel takes over the actors' states in a checkpoint that it restores, so two kernels must not share them. */
function withOwnStates(checkpoint: Checkpoint): Checkpoint {
  const slots = checkpoint.slots.map((slot) => (slot.running ? { ...slot, box: { state: slot.actor.clone(slot.box.state) } } : slot));
  return { ...checkpoint, slots };
}

function copySession({ kernel, log }: Session, nearEnd?: Checkpoint): Session {
  const copy = new Session(new Kernel(kernel.config));
  copyTrace(kernel.trace, copy.kernel.trace);
  copy['inputs'] = [...log];
  if (nearEnd) copy['checkpoints'].add({ checkpoint: withOwnStates(nearEnd), given: log.length }, planFor(kernel).size);
  copy['load']({ checkpoint: withOwnStates(kernel.checkpoint()), given: log.length });
  return copy;
}

/** The end itself would not do: idle time may have passed there, and a session's checkpoints lie straight after a delivery. */
function checkpointNearEnd(session: Session): Checkpoint {
  const replay = copySession(session);
  replay.seek(session.position - 1);
  return replay.kernel.checkpoint();
}

function keep(key: string, kept: KeptBoot): void {
  keptBoots.delete(key);
  keptBoots.set(key, kept);
  for (const old of [...keptBoots.keys()].slice(0, -MAX_KEPT)) keptBoots.delete(old);
}

function bootOrCopy(this: WorldHost): Session {
  const key = JSON.stringify([groups, this['config']]);
  const earlier = keptBoots.get(key);
  if (earlier) {
    keep(key, earlier);
    earlier.copies++;
    if (earlier.copies === COPIES_FOR_CHECKPOINT) earlier.nearEnd = checkpointNearEnd(earlier.session);
    return copySession(earlier.session, earlier.nearEnd);
  }

  const session = boot.call(this);
  const canBeCopied = !this['federation'] && !this['config'].snapshot && session.position < MAX_BOOT_EVENTS;
  if (canBeCopied) keep(key, { session: copySession(session), copies: 0 });
  return session;
}

/**
 * From now on, a host in this process starts from a copy of an earlier boot with the same configuration.
 * shared-setup.ts calls it for the test files that share a process.
 */
export function reuseBoots(): void {
  WorldHost.prototype['boot'] = bootOrCopy;
}

/** Until the test ends, hosts share boots only within this group. Call it if a test changes the simulator, or needs a real boot. */
export function separateBoots(group: string): void {
  groups.push(group);
  onTestFinished(() => void groups.pop());
}
