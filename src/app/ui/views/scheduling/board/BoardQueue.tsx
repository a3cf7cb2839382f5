import { useTranslation } from 'react-i18next';
import type { QueueEntry } from '#app/scenes/board/queue.ts';
import { shortNodeName, waitText } from '#app/scenes/board/words.ts';
import { useViewRules } from '#app/ui/actions/useViewRules.ts';
import { Chip, Note } from '#app/ui/diagram/Card.tsx';
import type { MoveEvent } from '#protocol/board.ts';
import { type PodDrawing, PodTile } from '../picture/PodTiles.tsx';
import { useWords } from '../words.ts';
import { type ShownStep, drawingOf } from './shown-step.ts';
import styles from './Board.module.css';

const ENTRY_WIDTH = 250;
/** The room of the scheduler's name, the count of further pods, and the step's button. */
const FIXED_WIDTH = 250;

interface Props {
  readonly entries: readonly QueueEntry[];
  readonly shown: ShownStep;
  readonly width: number;
}

/** Says how an entry moves in its step. A pod that the step places has left the queue. */
function motionOf(
  { pod, wokenBy }: QueueEntry,
  own: MoveEvent | undefined,
  next: QueueEntry | undefined,
): 'placed' | 'overtakes' | 'waits' {
  if (own?.type === 'placed') return 'placed';

  const isNew = (own?.type === 'queued' || own?.type === 'notPlaced') && !wokenBy;
  return isNew && next && next.pod.priority < pod.priority ? 'overtakes' : 'waits';
}

/** The waiting pods in order, each with what it waits for or what has woken it. */
export function BoardQueue({ entries, shown, width }: Props): React.JSX.Element {
  const { t } = useTranslation('board');
  const words = useWords();
  const isSlide = useViewRules((rules) => rules.isSlide);
  // Under a question, the reason of a wait would be a part of the answer.
  const isAsking = useViewRules((rules) => rules.isAsking);
  const drawn = entries.slice(0, Math.max(1, Math.floor((width - FIXED_WIDTH) / ENTRY_WIDTH)));
  const placedCount = entries.filter(({ pod }) => pod.node !== '').length;

  function noteOf({ pod, wokenBy }: QueueEntry, own: MoveEvent | undefined): string {
    if (wokenBy) return t('woken', { event: words.woken(wokenBy, 'none') });
    if (own?.type === 'removed') return t('leaving');
    if (own?.type !== 'placed' || !own.attempt) return waitText(pod, t);

    const { feasibleNodes, tiedNodes } = own.attempt;
    if (feasibleNodes === 1) return t('placement.only');
    return tiedNodes > 1 ? t('placement.tie', { nodes: tiedNodes }) : t('placement.best', { nodes: feasibleNodes });
  }

  return (
    <div className={styles['queue']}>
      {entries.length === 0 && <Note>{t('emptyQueue')}</Note>}
      {drawn.map((entry, place) => {
        const own = shown.event?.pod?.uid === entry.pod.uid ? shown.event : undefined;
        const note = noteOf(entry, own);
        const drawing = drawingOf(entry.pod, shown, t);
        const pod: PodDrawing = { ...drawing, look: 'pending', attributes: { ...drawing.attributes, 'data-event': undefined } };
        const motion = motionOf(entry, own, entries[place + 1]);
        return (
          <div key={place} className={styles['entry']} data-queue-entry={motion}>
            {entries.length > 1 && motion !== 'placed' && <b>{place + 1 - placedCount}</b>}
            {motion === 'placed' ? (
              <Chip tone="now" className={styles['placed']}>{`${pod.title} → ${shortNodeName(entry.pod.node)}`}</Chip>
            ) : (
              <PodTile pod={pod} />
            )}
            {(place === 0 || own || !isSlide) && !isAsking && <Note title={note}>{note}</Note>}
          </div>
        );
      })}
      {entries.length > drawn.length && <b>{t('more', { number: entries.length - drawn.length })}</b>}
    </div>
  );
}
