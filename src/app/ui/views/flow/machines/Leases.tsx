import { useTranslation } from 'react-i18next';
import type { LeaseFacts } from '#protocol/index.ts';
import { useShown } from '#app/state/shown.ts';
import { Countdown, CountdownRing } from '#app/ui/diagram/Countdown.tsx';
import { useWait } from '../focus.ts';
import { Note, ObjectCard } from '#app/ui/diagram/Card.tsx';
import { inspectObject } from '#app/ui/actions/inspect.ts';
import styles from './Machines.module.css';

/** The Leases of the controller manager and the scheduler, each with its holder and the time until it expires. */
export function Leases(): React.JSX.Element {
  const leases = useShown(({ model }) => model.facts.controlPlane?.leases);
  return (
    <>
      {leases?.map((lease) => (
        <LeaseCard key={lease.kind} lease={lease} />
      ))}
    </>
  );
}

function LeaseCard({ lease }: { readonly lease: LeaseFacts }): React.JSX.Element {
  const { t } = useTranslation(['machines', 'stage']);
  const { kind, holder, isHeld } = lease;
  return (
    <ObjectCard
      size="line"
      kind={
        <>
          {t(`stage:name.${kind}`, kind)} <span>Lease</span>
        </>
      }
      name={
        <>
          <span>{holder && t('lease.heldBy')}</span> {holder || t('lease.none')}
        </>
      }
      aside={holder && <TimeLeft lease={lease} />}
      isAbsent={!isHeld}
      className={styles['lease']}
      title={t('lease.hint')}
      data-holder={holder}
      data-held={isHeld || undefined}
      data-testid={`lease-${kind}`}
      onSelect={() => inspectObject(`leases.coordination.k8s.io/kube-system/${kind}`)}
    />
  );
}

function TimeLeft({ lease: { isHeld, expiresUs, durationUs } }: { readonly lease: LeaseFacts }): React.JSX.Element {
  const { t } = useTranslation('machines');
  const leftUs = useShown(({ model }) => Math.min(durationUs, Math.max(0, expiresUs - model.nowUs)));
  const shown = useWait();
  // A story step shows the state at the end of its wait, so the ring replays the wait instead.
  if (shown?.wait?.reason === 'lease' && !isHeld) return <Countdown step={shown} />;
  if (leftUs === 0) return <Note tone="bad">{t('lease.expired')}</Note>;
  return <CountdownRing left={leftUs / durationUs} seconds={Math.ceil(leftUs / 1e6)} title={t('lease.left')} reason="lease" />;
}
