// Answered and failed requests as bars, and their latency as a line, up to the playhead.
import { useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { VisitorsTraffic } from '../../../../protocol/index.ts';
import { type Column, type Scale, columnsOf, plotOf, scaleOf } from '../../../../view/traffic/chart.ts';
import { useSize } from '../../../kit/useSize.ts';
import { formatClock, formatCount, formatLatency } from './format.ts';
import styles from './Traffic.module.css';

/** Room for the labels to the right of the plot, and for the times below it. */
const LABEL_WIDTH = 78;
const AXIS_HEIGHT = 15;
const MIN_SPAN_SECONDS = 30;
const MAX_SPAN_SECONDS = 900;

interface PlotProps {
  readonly title: string;
  readonly name: string;
  readonly answered: number;
  readonly failed: number;
  readonly columns: readonly Column[];
  readonly from: number;
  readonly span: number;
  readonly scale: Scale;
  /** Puts the caption beside the plot and leaves out the axes. */
  readonly isStrip?: boolean;
}

export function RequestsPlot({ title, name, answered, failed, columns, from, span, scale, isStrip }: PlotProps): React.JSX.Element {
  const { t } = useTranslation('traffic');
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const [width, height] = [size.width - LABEL_WIDTH, size.height - (isStrip ? 0 : AXIS_HEIGHT)];
  const plot = plotOf(columns, { from, span, scale, width, height });
  const latencyMs = columns.at(-1)?.latencyMs;
  const labelY = Math.min(height - 20, Math.max(22, plot.endY - 7));
  const counts = { answered: formatCount(answered), failed: formatCount(failed) };
  return (
    <figure
      className={styles['chart']}
      data-strip={isStrip || undefined}
      data-testid="requests-chart"
      data-answered={answered}
      data-failed={failed}
      data-latency={latencyMs}
    >
      <figcaption>
        <b>{title}</b>
        <span data-series="answered">{t('chart.answered', { amount: counts.answered })}</span>
        <span data-series={failed > 0 ? 'failed' : 'none'}>{t('chart.failed', { amount: counts.failed })}</span>
      </figcaption>
      <div ref={box}>
        {width > 0 && height > 0 && (
          <svg width={size.width} height={size.height} role="img" aria-label={t('chart.summary', { name, ...counts })}>
            <path d={plot.answered} data-series="answered" />
            <path d={plot.failed} data-series="failed" />
            <path d={plot.latency} data-series="latency" />
            <path d={`M0 ${height}H${width}`} data-series="axis" />
            {!isStrip && (
              <>
                <text x={0} y={height + 9}>
                  {formatClock(from)}
                </text>
                <text x={width} y={height + 9} textAnchor="end">
                  {formatClock(from + span)}
                </text>
                <text x={width + 6} y={6}>{`${formatCount(scale.rate)}/s`}</text>
              </>
            )}
            {latencyMs !== undefined && (
              <text x={width + 6} y={labelY} data-series="latency">
                {t('chart.latency')}
                <tspan x={width + 6} dy={14}>
                  {formatLatency(latencyMs)}
                </tspan>
              </text>
            )}
          </svg>
        )}
      </div>
    </figure>
  );
}

interface ChartProps {
  readonly visitors: VisitorsTraffic;
  readonly nowUs: number;
  readonly isStrip: boolean;
}

export function RequestsChart({ visitors, nowUs, isStrip }: ChartProps): React.JSX.Element {
  const { t } = useTranslation('traffic');
  const until = Math.floor(nowUs / 1e6);
  const from = Math.max(until - MAX_SPAN_SECONDS, visitors.seconds[0]?.second ?? until);
  const span = Math.max(MIN_SPAN_SECONDS, until - from);
  const columns = columnsOf(visitors.seconds, from, until, span);
  const title = `${t('chart.title')} · ${visitors.name}`;
  return <RequestsPlot {...visitors} title={title} columns={columns} from={from} span={span} scale={scaleOf(columns)} isStrip={isStrip} />;
}
