// The lower part of an autoscaler's card: the metric and its target, the calculation, and any limits on the result.
import { useTranslation } from 'react-i18next';
import type { AutoscalerFacts } from '../../../../protocol/index.ts';
import { type ShownStep, useWorld } from '../../../../state/store.ts';
import { Countdown } from '../../../diagram/Countdown.tsx';
import { formatClock } from './format.ts';
import styles from './Traffic.module.css';

/** The gauge ends at this multiple of the target. */
const GAUGE_RANGE = 2.5;

function Stabilization({ untilUs, step }: { readonly untilUs: number; readonly step: ShownStep | undefined }): React.JSX.Element {
  const { t } = useTranslation('traffic');
  const seconds = useWorld(({ model }) => Math.max(0, Math.ceil((untilUs - model.nowUs) / 1e6)));
  return (
    <span className={styles['stabilization']} title={t('autoscaler.stabilizingHint')} data-testid="autoscaler-countdown">
      {t('autoscaler.stabilizing')} {step ? <Countdown shown={step} /> : <b>{formatClock(seconds)}</b>}
    </span>
  );
}

export function AutoscalerDetails({
  facts: { calculation, bound, stableUntilUs },
}: {
  readonly facts: AutoscalerFacts;
}): React.JSX.Element {
  const { t } = useTranslation('traffic');
  // The Story level skips the wait in a single step, so use that step's countdown.
  const step = useWorld(({ story }) => (story?.step.wait?.reason === 'stabilization' ? story : undefined));
  if (!calculation) return <span className={styles['note']}>{t('autoscaler.measuring')}</span>;
  const { pods, current, target, ratio, replicas, rule } = calculation;
  const isStabilizing = stableUntilUs !== undefined || (step !== undefined && replicas < pods);
  return (
    <span className={styles['autoscaler']}>
      <span className={styles['meter']} data-above={(ratio > 1 && rule !== 'tolerance') || undefined}>
        <span style={{ width: `${Math.min(1, ratio / GAUGE_RANGE) * 100}%` }} />
        <i style={{ left: `${100 / GAUGE_RANGE}%` }} />
      </span>
      <b title={t('autoscaler.formula')} data-testid="autoscaler-arithmetic" data-replicas={replicas}>
        {`${pods} × ${current} ÷ ${target} = ${Number((pods * ratio).toFixed(1))} → ${replicas}`}
      </b>
      <span className={styles['note']}>{t(`autoscaler.${rule}`)}</span>
      {isStabilizing && <Stabilization untilUs={stableUntilUs ?? 0} step={step} />}
      {!isStabilizing && bound && <span className={styles['note']}>{t(`autoscaler.${bound.kind}`, { replicas: bound.replicas })}</span>}
    </span>
  );
}
