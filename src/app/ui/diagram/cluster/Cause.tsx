// The part that has acted, as a figure, with one arrow that says what it did.
import type { CauseAmount, ClusterCause } from '#protocol/cluster-cause.ts';
import type { PlacedCause } from '#app/scenes/cluster/cause/placement.ts';
import { type CauseText, drawnAmount } from '#app/scenes/cluster/cause/words.ts';
import { svgPath, through } from '#app/scenes/diagram/curve.ts';
import { inspectMessage } from '../../actions/inspect.ts';
import { Arrow, ArrowLabel } from './Arrow.tsx';
import styles from './Cause.module.css';
import { CauseIcon } from './CauseIcon.tsx';
import { boxStyle, useDrawing } from './context.ts';

export interface DrawnCause {
  readonly cause: ClusterCause;
  readonly text: CauseText;
  readonly placed: PlacedCause;
}

/** A level's scale ends at this multiple of its target, unless the level is higher. */
const LEVEL_SCALE = 2;

function Amount({ amount: { type, value, limit } }: { readonly amount: CauseAmount }): React.JSX.Element {
  if (type === 'level') {
    const percentOf = (amount: number): string => `${(100 * amount) / Math.max(value, LEVEL_SCALE * limit)}%`;
    return (
      <span className={styles['level']} data-tone={value > limit ? 'warn' : 'good'}>
        <i style={{ width: percentOf(value) }} />
        <b style={{ left: percentOf(limit) }} />
      </span>
    );
  }

  return (
    <svg className={styles['places']} width={limit * 17} height={16} data-tone="bad">
      {Array.from({ length: limit }, (_, index) => {
        const x = 2 + index * 17;
        if (index < value && type === 'failures') return <path key={index} d={`M${x + 1} 3l10 10m0-10-10 10`} />;
        return (
          <rect key={index} x={x} y={2} width={12} height={12} rx={type === 'used' ? 3 : 6} data-filled={index < value || undefined} />
        );
      })}
    </svg>
  );
}

export function Cause({ cause, text, placed }: DrawnCause): React.JSX.Element {
  const { width, height } = useDrawing().layout;
  const { kind, actor, target, deed, tone, messageIds } = cause;
  const [start = placed.icon, ...rest] = placed.points;
  const amount = drawnAmount(cause);

  return (
    <div className={styles['cause']} data-testid="cluster-cause" data-kind={kind} data-actor={actor.type}>
      <svg width={width} height={height} aria-hidden>
        <Arrow path={svgPath(through(start, ...rest))} data-testid={deed.code === 'replace' ? 'cluster-replacement' : undefined} />
      </svg>
      <button
        type="button"
        className={styles['figure']}
        style={boxStyle(placed.icon)}
        title={text.sentence}
        aria-label={text.sentence}
        data-testid="cluster-actor"
        onClick={() => inspectMessage(messageIds.at(-1) ?? 0)}
      >
        <CauseIcon type={actor.type} />
      </button>
      <b
        className={styles['name']}
        style={boxStyle(placed.name)}
        data-backed={placed.backed.includes(placed.name) || undefined}
        aria-hidden
      >
        {text.actor}
      </b>
      <ArrowLabel box={placed.label} tone={tone} aria-hidden>
        {text.deed}
      </ArrowLabel>
      {placed.detail && (
        <span
          className={styles['detail']}
          style={boxStyle(placed.detail)}
          data-backed={placed.backed.includes(placed.detail) || undefined}
          aria-hidden
        >
          {amount && <Amount amount={amount} />}
          {text.detail}
        </span>
      )}
      {target.type === 'refusedPod' && (
        <b className={styles['refused']} style={{ ...boxStyle(placed.aim.box), lineHeight: `${placed.aim.box.height - 3}px` }} aria-hidden>
          {target.name}
        </b>
      )}
    </div>
  );
}
