import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useLesson } from '../../lessons/state.ts';
import { useFindings } from '../actions/findings.ts';
import { FindingCard } from '../diagram/findings/FindingCard.tsx';
import { HiddenCause } from '../diagram/findings/HiddenCause.tsx';
import { useLocated } from '../diagram/findings/useLocated.ts';
import { Button } from '../kit/Button.tsx';
import { Dialog } from '../kit/Dialog.tsx';
import styles from './ProblemCount.module.css';

function FindingsDialog({ onClose }: { readonly onClose: () => void }): React.JSX.Element {
  const { t } = useTranslation('findings');
  const findings = useLocated();
  const hidesCauses = useLesson((state) => state.hidesCauses);
  return (
    <Dialog open onClose={onClose} title={t('title')} size="broad" testId="findings">
      <div>
        {hidesCauses && <HiddenCause />}
        {findings.map((finding, index) => (
          <FindingCard key={finding.id} finding={finding} startsOpen={index === 0} onLeave={onClose} />
        ))}
      </div>
    </Dialog>
  );
}

/** Counts the open problems, or else the notes, and opens their list. */
export function ProblemCount({ isShort }: { readonly isShort: boolean }): React.JSX.Element {
  const { t } = useTranslation('findings');
  const findings = useFindings((state) => state.findings);
  const [isOpen, setOpen] = useState(false);
  const problems = findings.filter(({ isNote }) => !isNote).length;
  const count = problems || findings.length;
  const label = t(problems > 0 ? 'problems' : 'notes', { count });
  return (
    <>
      <Button
        small
        icon="alert"
        className={styles['count']}
        aria-label={label}
        data-note={problems === 0 || undefined}
        data-testid="problem-count"
        data-auto-hide
        onClick={() => setOpen(true)}
      >
        {isShort ? count : label}
      </Button>
      {isOpen && <FindingsDialog onClose={() => setOpen(false)} />}
    </>
  );
}
