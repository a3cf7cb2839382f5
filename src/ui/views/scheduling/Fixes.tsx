import { useTranslation } from 'react-i18next';
import type { Fix } from '../../../view/scheduling/fixes.ts';
import { showSchedulingTab } from '../../../state/scheduling.ts';
import type { FoundAttempt } from '../../../protocol/index.ts';
import { Button } from '../../shared/Button.tsx';
import { tryFix } from './edits.ts';
import { useWords } from './words.ts';
import styles from './Scheduling.module.css';

/** What could be changed so that the node takes the pod, each with a button that decides again with it. */
export function Fixes({
  fixes,
  found,
  messageId,
}: {
  readonly fixes: readonly Fix[];
  readonly found: FoundAttempt;
  readonly messageId: number;
}): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const words = useWords();
  const onTry = (fix: Fix): void => void tryFix(messageId, found, fix).then(() => showSchedulingTab('whatIf'));
  return (
    <ul className={styles['fixes']}>
      {fixes.map((fix) => (
        <li key={fix.kind}>
          <span>{words.fix(fix)}</span>
          <Button small look="outlined" data-testid={`try-${fix.kind}`} onClick={() => onTry(fix)}>
            {t('pending.try')}
          </Button>
        </li>
      ))}
      {fixes.length === 0 && <li className={styles['quiet']}>{t('fix.other')}</li>}
    </ul>
  );
}
