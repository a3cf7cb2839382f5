// The help below an unsolved task: its hints, the reason why an attempt has missed, and the ways on.
import { useTranslation } from 'react-i18next';
import type { Finding } from '../../../../lessons/goals/finding.ts';
import { hasCondition } from '../../../../lessons/goals/goal.ts';
import type { Deed, Task } from '../../../../lessons/lesson.ts';
import { askHint } from '../../../../lessons/player.ts';
import { useIsHidden, useLesson } from '../../../../lessons/state.ts';
import { reportFailure } from '../../../actions/files/actions.ts';
import { restartTask, showSolution } from '../../../actions/task-help.ts';
import { Button } from '../../../kit/Button.tsx';
import { Found } from './Checklist.tsx';
import styles from './Lessons.module.css';
import { Words } from './Words.tsx';

/** These findings point at the fault, which would spoil an exercise in finding it. */
const CAUSES: ReadonlySet<Finding['code']> = new Set(['field', 'unset', 'closed', 'nameDenied', 'routeDenied', 'servicePortUnknown']);

/** Matches `kubectl get OBJECTS -o jsonpath=…`, which a beginner cannot read. */
const GETS_FIELDS = / get (.+?) -o '?jsonpath=/;

function CurrentState({ finding }: { readonly finding: Finding }): React.JSX.Element {
  const { t } = useTranslation('lessons');
  if (!['prints', 'silent', 'fails'].includes(finding.code)) return <Found finding={finding} />;
  const command = String(finding.params?.['command']);
  const text = finding.params?.['text'] ?? '';
  const objects = GETS_FIELDS.exec(command)?.[1];
  if (objects === undefined) return <>{t(text === '' ? 'missed.silent' : 'missed.prints', { command, text })}</>;
  if (finding.code === 'fails') return <>{text}</>;
  const fields = command.match(/\w+(?=\})/g)?.join('/');
  return <>{t(text === '' ? 'missed.noFields' : 'missed.fields', { objects, fields, text })}</>;
}

function Missed({ task, finding }: { readonly task: Deed; readonly finding: Finding }): React.JSX.Element {
  const { t } = useTranslation('lessons');
  const isSymptom = !CAUSES.has(finding.code) || String(finding.params?.['path']).startsWith('status.');
  const isSpoiler = useLesson((state) => state.hidesCauses) && !isSymptom;
  return (
    <div className={styles['missed']} data-testid="lesson-missed">
      <p>
        <strong>{t('missed.now')}</strong>
        {isSpoiler ? t('missed.hidden') : <CurrentState finding={finding} />}
      </p>
      {task.wanted && (
        <p>
          <strong>{t('missed.wanted')}</strong>
          <Words text={task.wanted} label />
        </p>
      )}
    </div>
  );
}

function Hints(): React.JSX.Element {
  const { t } = useTranslation('lessons');
  const hints = useLesson((state) => state.hints);
  return (
    <div className={styles['hints']}>
      {hints.length === 0 && <p data-testid="lesson-hint-text">{t('noHint')}</p>}
      {hints.map((hint, index) => (
        <p key={index} data-testid={index === hints.length - 1 ? 'lesson-hint-text' : 'lesson-earlier-hint'}>
          <Words text={hint} />
        </p>
      ))}
    </div>
  );
}

/** Offers the solution only after the hints, so that learners can still work it out themselves. */
export function TaskHelp({ task }: { readonly task: Task }): React.JSX.Element {
  const { t } = useTranslation('lessons');
  const { hinted, hasMoreHints, finding, hasChangedCluster, isBusy } = useLesson();
  // A question has no goal to miss, but a change may remove what it asks about.
  const offersRestart = task.kind === 'deed' ? finding !== undefined : hasChangedCluster;
  const hasHint = hinted ? hasMoreHints : task.hints.length > 0;
  const hasSolution = task.kind === 'deed' && (task.solution.length > 0 || hasCondition(task.goal, 'answer') || finding !== undefined);
  const canSolve = !useIsHidden('solution') && hasSolution && !hasHint;
  const button = (testId: string, label: string, act: () => Promise<void>): React.JSX.Element => (
    <Button look="outlined" unavailable={isBusy} data-testid={testId} onClick={() => void act().catch(reportFailure)}>
      {label}
    </Button>
  );
  return (
    <>
      {hinted && <Hints />}
      {finding && task.kind === 'deed' && <Missed task={task} finding={finding} />}
      {(hasHint || canSolve || offersRestart) && (
        <div className={styles['help']}>
          {hasHint && button('lesson-hint', t(hinted ? 'anotherHint' : 'hint'), askHint)}
          {canSolve && button('lesson-show', t('show'), showSolution)}
          {offersRestart && button('lesson-missed-restart', t('restart.label'), restartTask)}
        </div>
      )}
      {isBusy && <p className={styles['aside']}>{t('restart.working')}</p>}
    </>
  );
}
