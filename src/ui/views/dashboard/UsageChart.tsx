import { useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { UsageRow, UsageSample } from '../../../protocol/dashboard.ts';
import { type Measure, formatAmount, levelsOf, scaleOf, spreadLabels } from '../../../view/dashboard/usage.ts';
import { useSize } from '../../kit/useSize.ts';
import styles from './Monitoring.module.css';

interface UsageChartProps {
  readonly row: UsageRow;
  readonly measure: Measure;
  readonly history: readonly UsageSample[];
}

const MINUTE_US = 60_000_000;
/** The height of a label, and the width of the margin that holds the labels, in multiples of the font size. */
const LABEL = { height: 1.2, width: 10 } as const;

/** Plots usage over time, with a line for the request, the limit and a node's capacity. */
export function UsageChart({ row, measure, history }: UsageChartProps): React.JSX.Element {
  const { t } = useTranslation('dashboard');
  const [plot, ruler] = [useRef<HTMLDivElement>(null), useRef<HTMLDivElement>(null)];
  const size = useSize(plot);
  const fontPx = useSize(ruler).height;
  const [right, top, bottom] = [Math.max(0, size.width - LABEL.width * fontPx), fontPx * 0.7, size.height - fontPx * 1.4];
  const scale = scaleOf(row, measure, history);
  const last = history.at(-1);
  const minutes = Math.max(2, Math.ceil(((last?.atUs ?? 0) - (history[0]?.atUs ?? 0)) / MINUTE_US));
  const xOf = (atUs: number): number => right * (1 - ((last?.atUs ?? 0) - atUs) / (minutes * MINUTE_US));
  const yOf = (amount: number): number => bottom - ((bottom - top) * amount) / scale;
  const points = history.map((sample) => `${xOf(sample.atUs)},${yOf(sample[measure])}`).join(' ');
  const levels = levelsOf(row, measure);
  const labels = [...levels, ...(last ? [{ name: 'used', amount: last[measure] } as const] : [])].toSorted((a, b) => b.amount - a.amount);
  const ys = spreadLabels(
    labels.map(({ amount }) => yOf(amount)),
    LABEL.height * fontPx,
    bottom,
  );
  const texts = labels.map(({ name, amount }) => `${t(`level.${name}`)} ${formatAmount(measure, amount)}`);
  const unset = (['request', 'limit'] as const).filter((name) => !levels.some((level) => level.name === name));
  return (
    <figure className={styles['chart']} data-testid={`usage-chart-${measure === 'cpuMilli' ? 'cpu' : 'memory'}`}>
      <figcaption>
        <b>{t(`measure.${measure}`)}</b> <span>{row.name}</span>{' '}
        <small>{row.capacity ? t('includesSystem') : unset.map((name) => t(`unset.${name}`)).join(' · ')}</small>
      </figcaption>
      <div ref={plot} className={styles['plot']}>
        <div ref={ruler} className={styles['ruler']} />
        <svg width={size.width} height={size.height} role="img" aria-label={texts.join(', ') || t('noSamples')}>
          {history[0] && <polygon className={styles['area']} points={`${xOf(history[0].atUs)},${bottom} ${points} ${right},${bottom}`} />}
          <line className={styles['axis']} x2={right} y1={bottom} y2={bottom} />
          {levels.map(({ name, amount }) => (
            <line key={name} data-level={name} x2={right} y1={yOf(amount)} y2={yOf(amount)} />
          ))}
          <polyline data-level="used" points={points} />
          {last && <circle data-level="used" cx={right} cy={yOf(last[measure])} r={3} />}
          {labels.map(({ name }, index) => (
            <text key={name} data-level={name} x={right + 8} y={ys[index]} dominantBaseline="central">
              {texts[index]}
            </text>
          ))}
          <text y={size.height - 2}>{last ? t('minutesAgo', { minutes }) : t('noSamples')}</text>
          {last && (
            <text x={right} y={size.height - 2} textAnchor="end">
              {t('latest')}
            </text>
          )}
        </svg>
      </div>
    </figure>
  );
}
