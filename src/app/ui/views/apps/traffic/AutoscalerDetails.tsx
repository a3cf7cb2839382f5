// The body of an autoscaler's card: its facts, the calculation, and any limits on the result.
import { useTranslation } from 'react-i18next';
import type { AutoscalerFacts } from '#protocol/index.ts';
import { useWorld } from '#app/state/store.ts';
import { formatClock } from '#app/scenes/traffic/format.ts';
import { Note } from '#app/ui/diagram/Card.tsx';
import { Countdown } from '#app/ui/diagram/Countdown.tsx';
import styles from './Traffic.module.css';

function Verdict({ facts: { calculation, bound, stableUntilUs } }: { readonly facts: AutoscalerFacts }): React.JSX.Element {
  const { t } = useTranslation('traffic');
  // The Story level skips the wait in a single step, so use that step's countdown.
  const step = useWorld(({ story }) => (story?.wait?.reason === 'stabilization' ? story : undefined));
  const seconds = useWorld(({ model }) => Math.max(0, Math.ceil(((stableUntilUs ?? 0) - model.nowUs) / 1e6)));
  if (!calculation) return <Note>{t('autoscaler.measuring')}</Note>;
  if (stableUntilUs === undefined && !(step && calculation.replicas < calculation.pods))
    return <Note>{bound ? t(`autoscaler.${bound.kind}`, { replicas: bound.replicas }) : t(`autoscaler.${calculation.rule}`)}</Note>;
  return (
    <Note tone="warn" title={t('autoscaler.stabilizingHint')} data-testid="autoscaler-countdown">
      {t('autoscaler.stabilizing')} {step ? <Countdown step={step} /> : formatClock(seconds)}
    </Note>
  );
}

export function AutoscalerDetails({ facts, children }: React.PropsWithChildren<{ readonly facts: AutoscalerFacts }>): React.JSX.Element {
  const { t } = useTranslation('traffic');
  const { pods = 0, current, target, ratio = 0, replicas } = facts.calculation ?? {};
  return (
    <div className={styles['autoscaler']}>
      {children}
      {facts.calculation && (
        <b title={t('autoscaler.formula')} data-testid="autoscaler-arithmetic" data-replicas={replicas}>
          {`${pods} × ${current} ÷ ${target} = ${Number((pods * ratio).toFixed(1))} → ${facts.bound?.replicas ?? replicas}`}
        </b>
      )}
      <Verdict facts={facts} />
    </div>
  );
}
