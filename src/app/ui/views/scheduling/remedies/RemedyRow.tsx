import { useState } from 'react';
import { createPortal } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { problemText, triedText } from '#app/scenes/scheduling/remedies.ts';
import { openComparison } from '#app/state/what-if.ts';
import { PANEL_IDS } from '#app/ui/actions/layout.ts';
import { useViewRules } from '#app/ui/actions/useViewRules.ts';
import { RemedyCard } from '#app/ui/diagram/remedies/RemedyCard.tsx';
import { TakeRemedy } from '#app/ui/diagram/remedies/TakeRemedy.tsx';
import { useRemedies } from '#app/ui/diagram/remedies/useExperiment.ts';
import { Button } from '#app/ui/kit/Button.tsx';
import { Icon } from '#app/ui/kit/Icon.tsx';
import { usePreferences } from '#app/ui/kit/preferences.ts';
import styles from './Remedies.module.css';

interface Props {
  readonly workload: string;
  readonly testId: string;
  /** The number of remedies that there is room for. The comparison has the rest. */
  readonly limit: number;
  /** Shown if nothing cures the workload. */
  readonly advice?: string;
}

/** In front of a class, the remedies wait behind a button beside the caption. A prepared slide hides that with its other controls. */
function Fold({ children }: React.PropsWithChildren): React.JSX.Element {
  const { t } = useTranslation('remedies');
  const [isOpen, setOpen] = useState(false);
  const isPrepared = useViewRules(({ isSlide, isOwnSlide }) => isSlide && !isOwnSlide);
  const caption = document.getElementById(PANEL_IDS.narrator);

  const button = (
    <div className={styles['toggle']} data-auto-hide={(isPrepared && !isOpen) || undefined}>
      <Button small look="outlined" aria-expanded={isOpen} data-testid="remedies-toggle" onClick={() => setOpen(!isOpen)}>
        {t('label')}
        <Icon name={isOpen ? 'foldDown' : 'unfoldUp'} />
      </Button>
    </div>
  );
  return (
    <>
      {isOpen && children}
      {caption ? createPortal(button, caption) : button}
    </>
  );
}

/** The changes that cure a workload, as they become known. A workload that breaks no rule has no row. */
export function RemedyRow({ workload, testId, limit, advice = '' }: Props): React.ReactNode {
  const { t } = useTranslation('remedies');
  const { status, now, cures, failures, isChallenge } = useRemedies(workload);
  const problem = now?.problem;
  const isPresenting = usePreferences(({ presenter }) => presenter);
  if (!problem || problem.code === 'crowded' || (isChallenge && cures.length === 0)) return undefined;

  const reason = problem.code === 'unofferedResource' ? problemText(problem, t) : advice;
  const row = (
    <section
      className={styles['row']}
      aria-label={t('label')}
      data-testid={testId}
      data-status={status}
      data-no-export={!isPresenting || undefined}
    >
      {cures.slice(0, limit).map((remedy) => (
        <RemedyCard key={remedy.id} remedy={remedy} testId="remedy">
          <Button small look="outlined" data-testid="remedy-compare" onClick={() => openComparison(workload, remedy.id)}>
            {t('compare')}
          </Button>
          <TakeRemedy remedy={remedy} look="outlined" />
        </RemedyCard>
      ))}
      {cures.length > limit && (
        <Button small data-testid="remedy-more" onClick={() => openComparison(workload, cures[limit]?.id)}>
          {t('more', { count: cures.length - limit })}
        </Button>
      )}
      {cures.length === 0 && <output>{status === 'done' ? `${reason} ${triedText(failures, t)}` : t(status)}</output>}
    </section>
  );
  return isPresenting ? <Fold>{row}</Fold> : row;
}
