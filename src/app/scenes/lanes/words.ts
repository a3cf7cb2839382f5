// The words on the lanes. A label comes in several forms, the longest first.
import type { TFunction } from 'i18next';
import { SECOND_US } from '#lib/base/time.ts';
import type { Bracket, Interval, MarkEvent, Outage, Quantity } from '#protocol/lanes.ts';

export type LanesText = TFunction<'lanes'>;
export type Forms = readonly string[];

/** A state whose words depend on more than the interval. */
export type StateWord =
  | Interval['state']
  | 'running'
  | 'deadEndpoint'
  | 'hangsReady'
  | 'hangsNotReady'
  | 'scheduling'
  | 'notStarted'
  | 'stoppingInGrace'
  | 'stoppingShell'
  | 'visitorsServed';

/** By a state and its detail. */
const DETAILED_WORDS: Readonly<Partial<Record<string, StateWord>>> = {
  'dead endpoint': 'deadEndpoint',
  'hangs ready': 'hangsReady',
  'hangs notReady': 'hangsNotReady',
  'stopping shell': 'stoppingShell',
  'stoppingInGrace shell': 'stoppingShell',
};

/** Kubernetes gives its waits in seconds, up to the longest back-off of a Job. */
const SECONDS_MAX = 600;
const MIB = 2 ** 20;
/** An outage shorter than this is told by its number of failures, and not by their share. */
const SHARE_FROM_US = 3 * SECOND_US;

const formsOf = (text: string): Forms => text.split('|');

export function lengthText(us: number, t: LanesText): string {
  const seconds = us / SECOND_US;
  if (seconds > SECONDS_MAX) return t('minutes', { minutes: Math.round(seconds / 60) });
  return t('seconds', { seconds: seconds < 5 ? Number(seconds.toFixed(1)) : Math.round(seconds) });
}

/** Formats a time since the action as `5:50` or `1:00:07`. */
export function clockText(us: number): string {
  const seconds = Math.max(0, Math.round(us / SECOND_US));
  const [hours, minutes] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60];
  const padded = (value: number): string => String(value).padStart(2, '0');
  return hours > 0 ? `${hours}:${padded(minutes)}:${padded(seconds % 60)}` : `${minutes}:${padded(seconds % 60)}`;
}

/** Every new pod is without a node for a moment. After this long, it has found none. */
const SLOW_SCHEDULING_US = SECOND_US;

export function intervalForms(interval: Interval, t: LanesText, word: StateWord = interval.state): Forms {
  const { detail = '', count = 0, lengthUs = 0, fromUs, toUs } = interval;
  const isBeingScheduled = word === 'pending' && toUs - fromUs < SLOW_SCHEDULING_US;
  const state = isBeingScheduled ? 'scheduling' : (DETAILED_WORDS[`${word} ${detail}`] ?? word);
  const values = { detail, replicas: count, rate: count, length: lengthText(lengthUs, t), lasted: lengthText(toUs - fromUs, t) };
  return formsOf(t(`state.${state}`, values));
}

export function markForms(mark: MarkEvent, t: LanesText): Forms {
  switch (mark.type) {
    case 'killed':
      return formsOf(t(`killed.${mark.reason}`));
    case 'removed':
      return formsOf(t(`removed.${mark.removal.type}`));
    case 'exited':
      return [mark.exitCode === 0 ? t('mark.completed') : t('mark.exited', { exitCode: mark.exitCode })];
    case 'jobFailed':
      return formsOf(t('mark.jobFailed', { reason: mark.reason }));
    default:
      return formsOf(t(`mark.${mark.type}`));
  }
}

export function bracketForms({ cause, effect, fromUs, toUs, failures = 0 }: Bracket, t: LanesText): Forms {
  const values = { length: lengthText(toUs - fromUs, t), count: failures };
  const isKill = effect === 'killed';

  switch (cause) {
    case 'hang':
    case 'probeFailure':
      return formsOf(t(`bracket.${cause}.${isKill ? 'killed' : 'notReady'}`, values));
    case 'stopSignal':
      return formsOf(t(`bracket.stopSignal.${isKill ? 'killed' : 'exited'}`, values));
    case 'exit':
      return formsOf(t('bracket.exit.restarted', values));
    case 'podLoss':
      return formsOf(t('bracket.podLoss.replaced', values));
  }
}

export function repeatedForms(mark: MarkEvent, count: number, t: LanesText): Forms {
  const forms = markForms(mark, t);
  return count === 1 ? forms : [...forms.map((text) => t('times', { text, count })), `${count}×`];
}

export const isComplete = ({ failed, total }: Outage): boolean => failed / total > 0.97;

export function outageForms(outage: Outage, t: LanesText): Forms {
  const { fromUs, toUs, failed, total } = outage;
  const number = t('outage.count', { failed });
  if (toUs - fromUs < SHARE_FROM_US) return [number];

  if (isComplete(outage)) return [t('outage.all'), number];

  const share = failed / total;
  const every = Math.round(1 / share);
  const isSimpleFraction = every >= 2 && Math.abs(share * every - 1) < 0.12;
  return [isSimpleFraction ? t('outage.share', { every }) : t('outage.percent', { percent: Math.round(share * 100) }), number];
}

export function quantityText(value: number, unit: Quantity['unit']): string {
  if (unit === 'pods') return String(value);
  if (unit === 'percent') return `${Math.round(value)}%`;
  if (unit === 'millicores') return `${Math.round(value)}m`;
  return value >= 1024 * MIB ? `${Number((value / 1024 / MIB).toFixed(1))}Gi` : `${Math.round(value / MIB)}Mi`;
}
