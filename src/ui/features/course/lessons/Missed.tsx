// The words for an attempt that has missed the task's goal.
import { useTranslation } from 'react-i18next';
import { translateHints } from '../../../../i18n/hints.ts';
import type { Reason } from '../../../../lessons/feedback/reason.ts';
import { sentenceOf } from '../../../diagram/findings/texts.ts';
import { lazyComponent } from '../../../kit/lazy.tsx';
import styles from './Lessons.module.css';
import { Words } from './Words.tsx';

const Judged = lazyComponent(async () => (await import('./Judged.tsx')).Judged, { preload: false });

export function ReasonText({ reason }: { readonly reason: Reason }): React.ReactNode {
  const { t } = useTranslation('lessons');
  switch (reason.code) {
    case 'hint':
      return <Words text={reason.text} label />;
    case 'diagnosis':
      return sentenceOf(reason.finding);
    case 'state':
      if (reason.finding.judgement) return <Judged {...reason.finding.judgement} />;
      return String(t(`finding.${reason.finding.code}`, { replace: { ...reason.finding.params } }));
    default:
      return translateHints(String(t(`reason.${reason.code}`, { replace: { ...reason.params } })));
  }
}

interface MissedProps {
  readonly reason: Reason | undefined;
  /** The paragraph that states the goal, if the task has one. */
  readonly wanted: React.ReactNode;
  readonly isLost: boolean;
}

export function Missed({ reason, wanted, isLost }: MissedProps): React.JSX.Element {
  const { t } = useTranslation('lessons');
  return (
    <div className={styles['missed']} data-testid="lesson-missed">
      <p>
        <strong>{t('missed.now')}</strong>
        {reason ? <ReasonText reason={reason} /> : !isLost && t('missed.compare')}
      </p>
      {isLost ? <p>{t('missed.lost')}</p> : wanted}
    </div>
  );
}
