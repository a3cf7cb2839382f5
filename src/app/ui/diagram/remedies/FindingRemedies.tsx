import { useTranslation } from 'react-i18next';
import { triedText } from '#app/scenes/scheduling/remedies.ts';
import { showView } from '#app/state/views.ts';
import { openComparison } from '#app/state/what-if.ts';
import { closeInspector } from '../../actions/layout.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { Button } from '../../kit/Button.tsx';
import { RemedyCard } from './RemedyCard.tsx';
import styles from './RemedyCard.module.css';
import { TakeRemedy } from './TakeRemedy.tsx';
import { useRemedies } from './useExperiment.ts';

const TEST_IDS = { take: 'finding-take', changed: 'finding-changed' };

interface Props {
  readonly workload: string;
  /** The finding is about Pending pods. */
  readonly isPending: boolean;
  /** The finding has a button of its own that corrects a mistyped value. */
  readonly hasFix: boolean;
  /** Closes the dialog that has the finding. */
  readonly onLeave?: (() => void) | undefined;
}

function FirstRemedy({ workload, isPending, hasFix, onLeave }: Props): React.ReactNode {
  const { t } = useTranslation('remedies');
  const canAct = useViewRules((rules) => rules.canAct);
  const { status, now, cures, failures, isChallenge } = useRemedies(workload);
  const [first, ...others] = cures;
  if (!first) {
    if (status !== 'done') return <output>{t(status)}</output>;
    if (isPending && now?.waiting === 0) return <output>{t('resolvesItself')}</output>;
    return !isChallenge && failures.length > 0 && <output>{triedText(failures, t)}</output>;
  }

  const repeatsFix = hasFix && first.steps.every(({ kind }) => kind === 'labelValue');
  const compare = (): void => {
    onLeave?.();
    closeInspector();
    showView('scheduling');
    openComparison(workload, first.id);
  };
  const compareButton = canAct && (
    <Button small look="outlined" data-testid="finding-compare" onClick={compare}>
      {others.length > 0 ? t('compareWithMore', { count: others.length }) : t('compare')}
    </Button>
  );

  // The remedies that keep the pods beside their partner come first, so there is none.
  if (first.leavesPartner)
    return (
      <>
        <output>{t('onlyApart')}</output>
        {compareButton}
      </>
    );

  return (
    <RemedyCard remedy={first} testId="finding-remedy">
      {canAct && !repeatsFix && <TakeRemedy remedy={first} look="primary" testIds={TEST_IDS} onLeave={onLeave} />}
      {compareButton}
    </RemedyCard>
  );
}

/** A finding's advice: the first of its workload's remedies, once that has been tried. The comparison has the rest. */
export function FindingRemedies(props: Props): React.ReactNode {
  const { t } = useTranslation('remedies');
  const isSimulated = useViewRules((rules) => rules.isSimulated);
  const hidesCauses = useViewRules((rules) => rules.hidesCauses);
  if (hidesCauses) return undefined;

  return (
    <div className={styles['advice']} data-testid="finding-remedies">
      {isSimulated ? <FirstRemedy {...props} /> : t('needsSimulator')}
    </div>
  );
}
