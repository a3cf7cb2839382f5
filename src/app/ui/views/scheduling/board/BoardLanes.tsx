// The board's whole history as lanes. They are also a slider over the steps.
import { memo, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { type LanesInput, layOutBoardLanes } from '#app/scenes/board/lanes.ts';
import { type LifelineRow, lifelineRows } from '#app/scenes/board/lifelines.ts';
import { nameInKey, removalRule } from '#app/scenes/board/words.ts';
import { clamp } from '#app/scenes/diagram/curve.ts';
import { revisionKey } from '#app/scenes/diagram/revisions.ts';
import { identityOf } from '#app/state/identity.ts';
import { ShapeIcon } from '#app/ui/diagram/icons.tsx';
import { LanesDrawing } from '#app/ui/diagram/lanes/LanesDrawing.tsx';
import { cx } from '#app/ui/kit/classNames.ts';
import type { Board } from '#protocol/board.ts';
import lanes from '../../../diagram/lanes/Lanes.module.css';
import styles from './BoardLanes.module.css';
import { useBoardVersions } from './useBoardVersions.ts';

/** The padding of the scene and of the panel. */
const MARGIN = { width: 48, height: 18 };
const LEGEND = { height: 19, entriesMax: 4 };
/** A lower panel has no legend. */
const LEGEND_FROM_HEIGHT = 130;

export const lanesHeight = (roomHeight: number): number => clamp(Math.round(roomHeight * 0.32), 96, 280);

const Legend = memo(function Legend({ board, rows }: { readonly board: Board; readonly rows: readonly LifelineRow[] }) {
  const { t } = useTranslation('board');
  const versions = useBoardVersions(board);
  const all = rows.flatMap(({ lines }) => lines);
  const looks = [
    ...new Map(all.map((line) => [`${identityOf(line.pod.workload)} ${versions[revisionKey(line.pod)] ?? 0}`, line])).values(),
  ];
  const hasRevisions = looks.some(({ isOlder }) => isOlder);
  const removals = board.moves.flatMap(({ event }) => (event.type === 'removed' ? event.removal : []));
  const causes = new Set(removals.map(({ type }) => type));

  // A rollout removes every old pod, so the rule that orders them matters little.
  const actions = new Set(board.moves.flatMap(({ event, action }) => (event.type === 'removed' ? action : [])));
  const rule = actions.size === 1 && causes.size === 1 && !causes.has('rollout') && removals[0] ? removalRule(removals[0], t) : '';

  return (
    <div className={styles['legend']}>
      <b>{t('lines.title')}</b>
      {looks.slice(0, LEGEND.entriesMax).map(({ pod, isOlder }) => (
        <span key={pod.uid} data-identity={identityOf(pod.workload)}>
          <ShapeIcon kind="container" version={versions[revisionKey(pod)]} /> {nameInKey(pod.workload)}{' '}
          {hasRevisions && pod.workload === board.workload && t(isOlder ? 'lines.old' : 'lines.new')}
        </span>
      ))}
      {causes.size > 0 && (
        <span>
          ✕ {Array.from(causes, (cause) => t(`cause.${cause}`)).join(t('comma'))}
          {rule && ` · ${rule}`}
        </span>
      )}
    </div>
  );
});

const KEY_STEPS: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowDown: -1,
  ArrowRight: 1,
  ArrowUp: 1,
  Home: -Infinity,
  End: Infinity,
};

interface Props extends Omit<LanesInput, 'versions'> {
  readonly index: number;
  readonly onStep: (step: number) => void;
}

export function BoardLanes({ board, steps, names, ruleNumber, width, height, index, onStep }: Props): React.JSX.Element {
  const { t } = useTranslation('board');
  const rows = useMemo(() => lifelineRows(board, steps, ruleNumber), [board, steps, ruleNumber]);
  const versions = useBoardVersions(board);
  const hasLegend = height >= LEGEND_FROM_HEIGHT;
  const scene = useMemo(() => {
    const room = { width: width - MARGIN.width, height: height - MARGIN.height - (hasLegend ? LEGEND.height : 0) };
    return layOutBoardLanes({ board, steps, names, ruleNumber, versions, ...room }, rows, t);
  }, [board, steps, names, ruleNumber, versions, width, height, hasLegend, rows, t]);

  const stepWidth = (scene.width - scene.nameWidth) / steps.length;
  const goTo = (step: number): void => onStep(clamp(step, 0, steps.length - 1));

  function onPointer({ currentTarget, clientX, buttons }: React.PointerEvent): void {
    if (buttons !== 1) return;
    const box = currentTarget.getBoundingClientRect();
    goTo(Math.floor((steps.length * (clientX - box.x)) / box.width));
  }

  function onKeyDown(event: React.KeyboardEvent): void {
    const distance = KEY_STEPS[event.key];
    if (distance === undefined) return;
    event.preventDefault();
    goTo(index + distance);
  }

  return (
    <div className={cx(lanes['panel'], styles['panel'])}>
      {hasLegend && <Legend board={board} rows={rows} />}
      <div className={lanes['chart']}>
        <LanesDrawing scene={scene} identityOf={identityOf} />
        <div
          className={lanes['track']}
          style={{ left: scene.nameWidth, width: scene.width - scene.nameWidth }}
          role="slider"
          tabIndex={0}
          aria-label={t('lines.title')}
          aria-valuemin={1}
          aria-valuemax={steps.length}
          aria-valuenow={index + 1}
          aria-valuetext={`${index + 1}: ${names[index]}`}
          data-testid="board-lines"
          onPointerDown={onPointer}
          onPointerMove={onPointer}
          onKeyDown={onKeyDown}
        >
          <i className={lanes['playhead']} style={{ top: scene.top, translate: (index + 0.5) * stepWidth }} />
        </div>
      </div>
    </div>
  );
}
