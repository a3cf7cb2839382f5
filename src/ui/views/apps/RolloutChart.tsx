// A Deployment's pods by revision over time, between the bounds that maxSurge and maxUnavailable set.
import { useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { AppObject } from '../../../protocol/index.ts';
import { identityOf } from '../../../state/identity.ts';
import { chartOf } from '../../../view/apps/chart.ts';
import { useAnswer } from '../../actions/useAnswer.ts';
import { useSize } from '../../kit/useSize.ts';
import styles from './Apps.module.css';

/** The width reserved for the labels of the bounds. */
const LABEL_WIDTH = 104;
const MAX_LEGEND = 3;
const sum = (counts: readonly number[]): number => counts.reduce((a, b) => a + b, 0);

export function RolloutChart({ deployment }: { readonly deployment: AppObject }): React.JSX.Element {
  const { t } = useTranslation('apps');
  const plot = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(plot);
  const { revisions = [], samples = [] } = useAnswer({ type: 'rollout', key: deployment.key }) ?? {};
  const chart = chartOf(samples, width - LABEL_WIDTH, height);
  const last = samples.at(-1);
  const legend = revisions.map((revision, index) => ({ ...revision, age: revisions.length - 1 - index })).slice(-MAX_LEGEND);
  const { name } = deployment;
  return (
    <figure
      className={styles['chart']}
      data-identity={identityOf(deployment.workload)}
      data-testid="rollout-chart"
      data-samples={samples.length}
    >
      <figcaption>
        <b>{`${t('chart.title')} · ${name}`}</b>
        {legend.map(({ number, version, age }) => (
          <span key={number} title={t('revision', { number })}>
            <i data-age={Math.min(age, 2)} />
            {revisions.filter((each) => each.version === version).length > 1 ? t('revision', { number }) : version}
          </span>
        ))}
        <span>
          <i data-age={0} data-starting />
          {t('chart.starting')}
        </span>
      </figcaption>
      <div ref={plot} title={t('chart.axis')}>
        {last && width > 0 && (
          <svg
            width={width}
            height={height}
            role="img"
            aria-label={t('chart.summary', {
              name,
              ready: sum(last.ready),
              total: sum(last.ready) + sum(last.starting),
              min: last.minAvailable,
              max: last.maxPods,
            })}
          >
            {chart.blocks.map(({ id, box, age, starting }) => (
              <rect key={id} {...box} rx={1.5} data-age={Math.min(age, 2)} data-starting={starting || undefined} />
            ))}
            <path d={chart.max.path} />
            <path d={chart.min.path} />
            <text x={width - LABEL_WIDTH + 6} y={chart.max.labelY}>
              {t('chart.atMost', { count: last.maxPods })}
            </text>
            <text x={width - LABEL_WIDTH + 6} y={chart.min.labelY}>
              {t('chart.atLeast', { count: last.minAvailable })}
            </text>
          </svg>
        )}
      </div>
    </figure>
  );
}
