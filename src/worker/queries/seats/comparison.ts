// Lets the real parts handle the same events as the user, in a copy of the cluster from before the seat was taken.
import { isSystemNamespace } from '#lib/kubernetes/workload.ts';
import type { SeatResult, SeatState } from '#protocol/seats.ts';
import type { Pod } from '#sim/api/generated/types.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import type { LoggedInput, Session } from '#sim/session.ts';
import type { Delivery, SeatInput } from '#sim/wire/seat.ts';
import { ClusterReader } from '../../reading/cluster-reader.ts';
import type { SeatRecord } from '../../reading/seat.ts';
import { knownPod } from './knowledge.ts';
import { LEAVE, runAndList } from './real-part.ts';

/** Long enough to pull an image and to attach a disk. */
const SECONDS_PER_EVENT = 40;
const PODS_MAX = 60;

/** By the last input that they cover. */
const realResults = new WeakMap<LoggedInput, SeatResult>();

const seatInputOf = ({ body }: LoggedInput): SeatInput | undefined => (body.type === 'seat-input' ? (body as SeatInput) : undefined);

function podsIn(kernel: Kernel): SeatResult['pods'] {
  const pods = new ClusterReader(kernel).listByAge('pods') as readonly Pod[];
  const own = pods.filter(({ metadata }) => !isSystemNamespace(metadata.namespace ?? '') && !metadata.deletionTimestamp);
  return own.slice(0, PODS_MAX).map((pod) => ({ ...knownPod(pod), node: pod.spec?.nodeName ?? '' }));
}

function runRealParts(session: Session, { actors }: SeatRecord, inputs: readonly [LoggedInput, ...LoggedInput[]]): SeatResult {
  const copy = session.copyBefore(inputs[0]);
  // The user may have come from another seat.
  for (const { to } of seatInputOf(inputs[0])?.orders ?? []) if (copy.isRunning(to)) copy.input(to, LEAVE);

  const events = inputs.flatMap((input): Delivery | [] => (seatInputOf(input) ? (seatInputOf(input)?.event ?? []) : input));
  const deeds = [...runAndList(copy, actors, 1)];
  for (const { to, body } of events) {
    copy.input(to, body);
    deeds.push(...runAndList(copy, actors, SECONDS_PER_EVENT));
  }
  return { deeds, pods: podsIn(copy) };
}

/** Compares up to the playhead or, if the user has left the seat, up to that moment. */
export function compare(session: Session, record: SeatRecord): SeatState['comparison'] {
  const given = session.log.filter(({ position }) => position >= record.facts.position && position < session.position);
  const from = given.findLastIndex((input) => seatInputOf(input)?.action === 'take');
  const leave = given.slice(from).find((input) => seatInputOf(input)?.action === 'leave');
  const [first, ...rest] = from < 0 ? [] : given.slice(from, leave && given.indexOf(leave));
  if (!first) return undefined;

  const last = rest.at(-1) ?? first;
  const real = realResults.get(last) ?? runRealParts(session, record, [first, ...rest]);
  realResults.set(last, real);

  const pods = podsIn(leave ? session.copyBefore(leave) : session.kernel);
  return { real, user: { deeds: record.turns.flatMap(({ deed }) => deed ?? []), pods } };
}
