// Draws a scene of lanes. It reads no store, so it can show any cluster's lanes.
import { memo } from 'react';
import { type Bar, BREAK_WIDTH, type Label, type LanesPicture, type SceneRow } from '#app/scenes/lanes/scene.ts';
import { cx } from '#app/ui/kit/classNames.ts';
import look from '../look.module.css';
import { versionColor, versionMark } from '../shapes/versions.ts';
import styles from './Lanes.module.css';

type IdentityOf = (workload: string) => number;

const POD_LOOKS: ReadonlySet<Bar['look']> = new Set(['ready', 'starting', 'pending', 'down', 'ghost']);
/** The height of one tooth of a break's zigzag. */
const TOOTH = 5;
const MARK = { left: 4, size: 10 } as const;

/** The scene's px grow with the root font, as in presenter mode. Inside a scaled canvas, `--lanes-px` keeps them as they are. */
export const rem = (px: number): string => `calc(${Math.round(px * 100) / 100} * var(--lanes-px, 0.0625rem))`;

/** @param shownFromX a motion shows it once the playhead has come this far */
function Text({ label: { text, x, y, tone }, shownFromX }: { readonly label: Label; readonly shownFromX?: number }): React.JSX.Element {
  return (
    <span className={styles['label']} data-tone={tone} data-shown-from={shownFromX} style={{ left: rem(x), top: rem(y) }}>
      {text}
    </span>
  );
}

function BarShape({ bar, identity }: { readonly bar: Bar; readonly identity: number | undefined }): React.JSX.Element {
  const { x, y, width, height, label, version } = bar;
  const mark = bar.hasMark && versionMark(version);
  return (
    <div
      className={cx(POD_LOOKS.has(bar.look) && look['pod'], styles['bar'])}
      data-look={bar.look}
      data-tone={bar.look === 'goal' ? 'good' : undefined}
      data-identity={identity}
      data-version-color={versionColor(version)}
      style={{ left: rem(x), top: rem(y), width: rem(width), height: rem(height) }}
    >
      {mark && (
        <svg viewBox="-10 -10 20 20" style={{ left: rem(MARK.left), width: rem(Math.min(MARK.size, height - 3)) }}>
          <path d={mark} />
        </svg>
      )}
      {label && (
        <span style={{ left: rem(label.x) }} data-shown-from={x + label.x + label.width}>
          {label.text}
        </span>
      )}
    </div>
  );
}

function RowShapes({ row, scene, identityOf }: { row: SceneRow; scene: LanesPicture; identityOf: IdentityOf }): React.JSX.Element {
  const identity = (workload: string | undefined): number | undefined => (workload === undefined ? undefined : identityOf(workload));
  return (
    <div
      data-identity={identity(row.workload)}
      data-testid="lane"
      data-name={row.name}
      data-earlier={row.isEarlier || undefined}
      data-conclusion={row.conclusion}
    >
      <span
        className={styles['name']}
        data-detail={row.isDetail || undefined}
        data-shown-from={row.bars[0]?.x}
        style={{ top: rem(row.y + row.height / 2) }}
      >
        {row.name}
        {row.note && <span className={styles['note']}>{row.note}</span>}
      </span>
      {row.bars.map((bar) => (
        <BarShape key={bar.id} bar={bar} identity={identity(bar.workload)} />
      ))}
      {row.figures.length > 0 && (
        <svg className={styles['figures']} viewBox={`0 0 ${scene.width} ${scene.height}`}>
          {row.figures.map(({ path, paint, tone, workload, version }, index) => (
            <path
              key={index}
              d={path}
              data-paint={paint}
              data-tone={tone}
              data-identity={identity(workload)}
              data-version-color={versionColor(version)}
            />
          ))}
        </svg>
      )}
      {row.labels.map((label, index) => (
        <Text key={index} label={label} shownFromX={label.x + label.width} />
      ))}
    </div>
  );
}

function zigzag(x: number, top: number, bottom: number): string {
  const count = 2 * Math.max(1, Math.round((bottom - top) / TOOTH / 2));
  const teeth = Array.from({ length: count }, (_, index) => `l${index % 2 === 0 ? 3 : -3} ${(bottom - top) / count}`);
  return `M${x - 1.5} ${top}${teeth.join('')}`;
}

interface Props {
  readonly scene: LanesPicture;
  readonly identityOf: IdentityOf;
}

export const LanesDrawing = memo(function LanesDrawing({ scene, identityOf }: Props): React.JSX.Element {
  const { width, height, top, ticks, rows, fold, earlier } = scene;
  const viewBox = `0 0 ${width} ${height}`;
  const cuts = rows.flatMap((row) => row.breaks.map((x) => zigzag(x, row.y, row.y + row.height))).join('');

  return (
    <div className={styles['drawing']} style={{ width: rem(width), height: rem(height) }} aria-hidden="true">
      <svg className={styles['figures']} viewBox={viewBox}>
        <path className={styles['grid']} d={ticks.map(({ x }) => `M${x - 0.75} ${top - 3}V${height}`).join('')} />
      </svg>
      {ticks.map(({ label }, index) => (
        <Text key={index} label={label} />
      ))}
      {rows.map((row) => (
        <RowShapes key={row.id} row={row} scene={scene} identityOf={identityOf} />
      ))}
      {cuts !== '' && (
        <svg className={styles['figures']} viewBox={viewBox} data-testid="lanes-breaks">
          <path className={styles['cut']} d={cuts} strokeWidth={BREAK_WIDTH - 3} />
          <path className={styles['cutLine']} d={cuts} />
        </svg>
      )}
      {earlier && (
        <div className={styles['earlier']} data-testid="lanes-last-try" style={{ top: rem(earlier.y) }}>
          {earlier.text}
        </div>
      )}
      {fold && (
        <div className={styles['fold']} data-testid="lanes-fold" style={{ left: rem(fold.x), top: rem(top), width: rem(fold.width) }}>
          {fold.text}
        </div>
      )}
    </div>
  );
});
