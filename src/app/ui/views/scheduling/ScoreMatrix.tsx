import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { Attempt, ScoreColumnHead } from '#sim/scheduler/framework/attempt.ts';
import { differences, formulaOf, signed } from '#app/scenes/scheduling/formulas.ts';
import { byTotal, byZone, rowsOf } from '#app/scenes/scheduling/rows.ts';
import type { NodeRow } from '#app/scenes/scheduling/rows.ts';
import { isKnown } from '#app/scenes/scheduling/steps.ts';
import type { FoundAttempt } from '#protocol/index.ts';
import { Groups, HiddenRow, PluginName, useInSight, useRows } from './RowTools.tsx';
import { cellButton, useRowKeys } from './rowKeys.ts';
import type { RowKeys } from './rowKeys.ts';
import { goToCell, useWalk } from '#app/state/decision-details.ts';
import { useWords } from './words.ts';
import styles from './Scheduling.module.css';

/** The table's columns, and the total that fills a bar. */
interface Scale {
  readonly columns: readonly ScoreColumnHead[];
  readonly highest: number;
  /** Plugins that gave every node the same score. */
  readonly equal: ReadonlySet<string>;
  readonly chosen: boolean;
}

function scaleOf({ detail }: Attempt, chosen: boolean): Scale {
  const columns = detail?.columns ?? [];
  const rows = detail?.score ?? [];
  const isEqual = ({ plugin }: ScoreColumnHead): boolean => rows.every((row) => row.plugins[plugin]?.[2] === rows[0]?.plugins[plugin]?.[2]);
  return {
    columns,
    chosen,
    highest: rows.reduce((most, { total }) => Math.max(most, total), 1),
    equal: new Set(chosen ? columns.filter(isEqual).map(({ plugin }) => plugin) : []),
  };
}

/** Nodes × Score plugins: raw, then normalised × weight, then the total, as bars that grow with the steps. */
export function ScoreMatrix({ found }: { readonly found: FoundAttempt }): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const { attempt, nodes } = found;
  const { steps, index } = useWalk();
  const chosen = steps[index]?.part === 'choose';
  const scale = useMemo(() => scaleOf(attempt, chosen), [attempt, chosen]);
  const all = useMemo(() => {
    const rows = rowsOf(attempt, nodes).filter(({ score }) => score >= 0);
    // The winner precedes the nodes tied with it.
    return chosen ? byTotal(rows).toSorted((a, b) => Number(b.node === attempt.node) - Number(a.node === attempt.node)) : rows;
  }, [attempt, nodes, chosen]);
  const current = chosen ? (attempt.node ?? '') : (attempt.detail?.score?.[steps[index]?.node ?? -1]?.node ?? '');
  const { listing, top, hidden, bottom, tools, showMore } = useRows(all, ['nodes', 'zone'], current);
  const keys = useRowKeys(
    [...top, ...bottom].map(({ node }) => node),
    current,
  );
  const row = (each: NodeRow): React.JSX.Element => <ScoreLine key={each.node} found={found} row={each} scale={scale} keys={keys} />;
  return (
    <section className={styles['matrix']} aria-label={t('matrix.score')}>
      {tools}
      {listing === 'zone' && (
        <Groups
          current={current}
          groups={byZone(chosen ? all : all.map((each) => ({ ...each, total: undefined })))}
          nameOf={({ key }) => key || t('rows.noZone')}
          onPick={({ score }) => goToCell({ station: 'score', node: score, plugin: 0 })}
        />
      )}
      {listing === 'nodes' && (
        <div className={styles['tableScroll']}>
          <table className={styles['table']} data-testid="score-matrix">
            <thead>
              <tr>
                <th scope="col">{t('matrix.node')}</th>
                <th scope="col">{t('matrix.total')}</th>
                {scale.columns.map(({ plugin, weight }) => (
                  <th key={plugin} scope="col" data-equal={scale.equal.has(plugin) || undefined}>
                    <PluginName name={plugin} /> <small>{t('matrix.weight', { weight })}</small>
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {top.map(row)}
              <HiddenRow count={hidden} columns={scale.columns.length + 2} onMore={showMore} />
              {bottom.map(row)}
            </tbody>
          </table>
        </div>
      )}
      {chosen && <Choice attempt={attempt} />}
      <BasePoints attempt={attempt} equal={scale.equal} />
    </section>
  );
}

interface LineProps {
  readonly found: FoundAttempt;
  readonly row: NodeRow;
  readonly scale: Scale;
  readonly keys: RowKeys;
}

function ScoreLine({ found, row, scale, keys }: LineProps): React.JSX.Element {
  const { steps, index } = useWalk();
  const { attempt } = found;
  const scores = attempt.detail?.score?.[row.score];
  const step = steps[index];
  const wins = scale.chosen && row.node === attempt.node;
  const now = step?.station === 'score' && step.node === row.score;
  const parts = scale.columns
    .filter((_, column) => isKnown(steps, index, 'normalise', row.score, column))
    .map(({ plugin }) => ({ plugin, points: scores?.plugins[plugin]?.[2] ?? 0 }));
  const total = parts.reduce((sum, { points }) => sum + points, 0);
  const latest = scale.chosen ? '' : parts.at(-1)?.plugin;
  return (
    <tr ref={useInSight(now || wins)} data-winner={wins || undefined} data-now={now || undefined} data-testid={`score-row-${row.node}`}>
      <th scope="row" title={row.zone}>
        {row.node}
      </th>
      <td className={styles['total']}>
        <div>
          {parts.length > 0 ? total : ''}
          <span className={styles['stack']}>
            {parts.map(({ plugin, points }) => (
              <i
                key={plugin}
                title={`${plugin} ${points}`}
                data-now={plugin === latest || undefined}
                style={{ width: `${(points / scale.highest) * 100}%` }}
              />
            ))}
          </span>
        </div>
      </td>
      {scale.columns.map((head, column) => (
        <ScoreCell
          key={head.plugin}
          found={found}
          row={row}
          head={head}
          column={column}
          equal={scale.equal.has(head.plugin)}
          now={step?.plugin === column && (step.node === row.score || step.node === -1)}
          keys={keys}
        />
      ))}
    </tr>
  );
}

interface CellProps {
  readonly found: FoundAttempt;
  readonly row: NodeRow;
  readonly head: ScoreColumnHead;
  readonly column: number;
  readonly equal: boolean;
  readonly now: boolean;
  readonly keys: RowKeys;
}

/** One plugin's score for one node: first raw, then weighted with its calculation. */
function ScoreCell({ found, row, head, column, equal, now, keys }: CellProps): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const words = useWords();
  const { steps, index } = useWalk();
  const [raw = 0, normalised = 0, weighted = 0] = found.attempt.detail?.score?.[row.score]?.plugins[head.plugin] ?? [];
  const scored = isKnown(steps, index, 'score', row.score, column);
  const counted = isKnown(steps, index, 'normalise', row.score, column);
  const pinned = useWalk(({ pinned: pin }) => pin?.station === 'score' && pin.node === row.score && pin.plugin === column);
  const cell = { station: 'score', node: row.score, plugin: column } as const;
  const formula = scored ? formulaOf(found.attempt, row.score, column) : undefined;
  const way = t('matrix.normalised', { raw: signed(raw), normalised, weight: head.weight });
  const [points, how] = counted ? [weighted, way] : scored ? [raw, t('cell.raw')] : ['', ''];
  const hint =
    formula &&
    [...formula.terms.map((term) => words.term(term)), formula.raw, ...(counted ? [formula.normalised, formula.weighted] : [])]
      .filter((text) => text !== '')
      .join('\n');
  return (
    <td
      className={styles['score']}
      data-current={now || undefined}
      data-pinned={pinned || undefined}
      data-equal={equal || undefined}
      data-plugin={head.plugin}
    >
      <button {...cellButton(cell, scored, row.node, keys)} data-room={way} title={hint}>
        <span className="sr-only">
          {t('matrix.cell', { node: row.node, plugin: head.plugin, verdict: scored ? '' : t('matrix.hidden') })}
        </span>
        <b>{points}</b>
        {scored && <small>{how}</small>}
      </button>
    </td>
  );
}

/** Sums the scores that are the same on every node, and so decide nothing. */
function BasePoints({ attempt, equal }: { readonly attempt: Attempt; readonly equal: Scale['equal'] }): React.ReactNode {
  const { t } = useTranslation('scheduling');
  const pointsOf = (plugin: string): number => attempt.detail?.score?.[0]?.plugins[plugin]?.[2] ?? 0;
  const plugins = [...equal].filter((plugin) => pointsOf(plugin) > 0);
  if (plugins.length === 0) return null;

  const points = plugins.reduce((sum, plugin) => sum + pointsOf(plugin), 0);
  return (
    <p className={styles['because']} data-testid="decision-base-points">
      {t('matrix.basePoints', { points, plugins: plugins.join(' + ') })}
    </p>
  );
}

/** Shows the winner's margin and the plugins that caused it. */
function Choice({ attempt }: { readonly attempt: Attempt }): React.JSX.Element | null {
  const { t } = useTranslation('scheduling');
  const { node = '', total = 0, runnerUp, tied } = attempt;
  if (!runnerUp || tied > 1) return null;
  return (
    <p className={styles['because']} data-testid="choice">
      <span>{t('result.because', { node: runnerUp.node, by: total - runnerUp.total })}</span>
      {differences(attempt, node, runnerUp.node).map((each) => (
        <span key={each.plugin} className={styles['difference']}>
          {each.plugin} <b>{each.by > 0 ? `+${each.by}` : `−${-each.by}`}</b>
        </span>
      ))}
    </p>
  );
}
