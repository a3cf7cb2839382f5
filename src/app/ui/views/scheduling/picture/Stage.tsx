// The frame that every step of the Scheduling view shares: the scheduler with its waiting pods, and below it the row of nodes.
import { useTranslation } from 'react-i18next';
import { type NodeRow, SHORT_PX } from '#app/scenes/scheduling/arrangement.ts';
import type { Room } from '#app/ui/diagram/Canvas.tsx';
import { Zone } from '#app/ui/diagram/Card.tsx';
import styles from './Picture.module.css';

/** A narrower view has no room beside the pod. */
const NARROW_PX = 600;

interface BandProps extends Omit<React.ComponentProps<'div'>, 'ref'> {
  readonly room: Room;
  /** The step is not the scheduler's, and the band does not name it. */
  readonly isNameless?: boolean;
  /** Stands below the scheduler's name. */
  readonly before?: React.ReactNode;
  readonly after?: React.ReactNode;
}

export function SchedulerBand({ room, isNameless, before, after, children, ...rest }: BandProps): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  return (
    <div
      className={styles['waiting']}
      data-short={room.height < SHORT_PX || undefined}
      data-narrow={room.width < NARROW_PX || undefined}
      {...rest}
    >
      <div>
        {!isNameless && <b className={styles['scheduler']}>{t('picture.scheduler')}</b>}
        {!isNameless && before}
      </div>
      {children}
      <div>{after}</div>
    </div>
  );
}

interface GridProps extends React.PropsWithChildren {
  readonly row: NodeRow;
  /** The number of scores that a node's foot keeps room for. */
  readonly parts?: number;
  readonly hasZones: boolean;
}

export function NodeGrid({
  row: { cardsPerRow, cardPx, columnPx, isWide, isShort },
  parts = 0,
  hasZones,
  children,
}: GridProps): React.JSX.Element {
  const sizes = { '--cards': cardsPerRow, '--card': `${cardPx}px`, '--column': `${columnPx}px`, '--parts': parts };
  return (
    <div
      className={styles['nodes']}
      style={sizes as React.CSSProperties}
      data-wide={isWide || undefined}
      data-short={isShort || undefined}
      data-regions={hasZones || undefined}
    >
      {children}
    </div>
  );
}

interface NodeZoneProps extends React.PropsWithChildren {
  readonly label: React.ReactNode;
  /** The names of the nodes whose cards are the children. */
  readonly nodes: readonly string[];
  readonly testId: string;
}

/** A zone, or another topology domain, around the cards of its nodes. */
export function NodeZone({ label, nodes, testId, children }: NodeZoneProps): React.JSX.Element {
  return (
    <Zone className={styles['region']} style={{ gridColumn: `span ${nodes.length}` }} label={label} data-testid={testId}>
      {nodes.map((name, i) => (
        <i key={name} data-anchor={`over ${name}`} style={{ gridColumn: i + 1 }}>
          <i className={styles['entry']} data-anchor={`over entry ${name}`} />
        </i>
      ))}
      {children}
    </Zone>
  );
}
