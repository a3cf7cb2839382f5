// The controls below a task: options, the answer box, hints and predictions.
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { hasCondition } from '../../../../lessons/goals/goal.ts';
import type { Option, Prediction, Task } from '../../../../lessons/lesson.ts';
import { askHint, choose, giveAnswer } from '../../../../lessons/player.ts';
import { predict, watchOutcome } from '../../../../lessons/predictions.ts';
import { useIsHidden, useLesson } from '../../../../lessons/state.ts';
import { reportFailure } from '../../../actions/files/actions.ts';
import { Button } from '../../../kit/Button.tsx';
import styles from './Lessons.module.css';
import { showSolution } from '../../../actions/start-lesson.ts';
import { Words } from './Words.tsx';

interface OptionsProps {
  readonly options: readonly Option[];
  readonly chosen: number | undefined;
  readonly testId: string;
  readonly onChoose: (option: number) => void;
}

function Options({ options, chosen, testId, onChoose }: OptionsProps): React.JSX.Element {
  const { t } = useTranslation('lessons');
  const option = options[chosen ?? -1];
  return (
    <div className={styles['options']}>
      {options.map(({ text }, index) => (
        <Button
          key={index}
          look="outlined"
          aria-pressed={index === chosen}
          data-testid={`${testId}-${index}`}
          onClick={() => onChoose(index)}
        >
          <Words text={text} label />
        </Button>
      ))}
      {option && <p>{option.because ? <Words text={option.because} /> : t('wrongOption')}</p>}
    </div>
  );
}

function AnswerBox(): React.JSX.Element {
  const { t } = useTranslation('lessons');
  const [answer, setAnswer] = useState('');
  const wrongAnswer = useLesson((state) => state.wrongAnswer);
  return (
    <form
      className={styles['help']}
      onSubmit={(event) => {
        event.preventDefault();
        if (answer.trim() !== '') giveAnswer(answer).catch(reportFailure);
      }}
    >
      <input
        aria-label={t('yourAnswer')}
        placeholder={t('yourAnswer')}
        maxLength={500}
        autoCapitalize="off"
        spellCheck={false}
        data-testid="lesson-answer"
        value={answer}
        onChange={(event) => setAnswer(event.target.value)}
      />
      <Button look="outlined" type="submit" data-testid="lesson-check">
        {t('checkAnswer')}
      </Button>
      {wrongAnswer !== undefined && <p>{t('wrongAnswer', { answer: wrongAnswer })}</p>}
    </form>
  );
}

/** Offers hints before the solution, so that learners can still work it out themselves. */
function Help({ task }: { readonly task: Task }): React.JSX.Element | null {
  const { t } = useTranslation('lessons');
  const { hinted, hint, hasMoreHints } = useLesson();
  const canSolve = !useIsHidden('solution') && task.kind === 'deed' && (task.solution.length > 0 || hasCondition(task.goal, 'answer'));
  const hintButton = (
    <Button look="outlined" data-testid="lesson-hint" onClick={() => void askHint().catch(reportFailure)}>
      {t(hinted ? 'anotherHint' : 'hint')}
    </Button>
  );
  if (task.hints.length > 0 && !hinted) return <div className={styles['help']}>{hintButton}</div>;
  if (!hinted && !canSolve) return null;
  return (
    <div className={styles['learned']}>
      {hinted && <p data-testid="lesson-hint-text">{hint ? <Words text={hint} /> : t('noHint')}</p>}
      {hasMoreHints && hintButton}
      {canSolve && (
        <Button look="outlined" data-testid="lesson-show" onClick={() => void showSolution().catch(reportFailure)}>
          {t('show')}
        </Button>
      )}
    </div>
  );
}

/** The controls of an unsolved task. */
export function TaskControls({ task }: { readonly task: Task }): React.JSX.Element {
  const chosen = useLesson((state) => state.chosen);
  return (
    <>
      {task.kind === 'question' && <Options options={task.options} chosen={chosen} testId="lesson-option" onChoose={choose} />}
      {task.kind === 'deed' && hasCondition(task.goal, 'answer') && <AnswerBox />}
      <Help task={task} />
    </>
  );
}

export function PredictionPanel({ prediction, chosen }: { readonly prediction: Prediction; readonly chosen?: number }): React.JSX.Element {
  const { t } = useTranslation('lessons');
  const option = prediction.options[chosen ?? -1];
  return (
    <>
      <p data-testid="lesson-prediction">
        <strong>{t('predict')}</strong>
        <Words text={prediction.ask} />
      </p>
      {option ? (
        <div className={styles['learned']}>
          <p data-testid="lesson-prediction-result">
            <strong>{t(option.right ? 'predictedRight' : 'predictedWrong')}</strong>
            {option.because && <Words text={option.because} />}
          </p>
          <Button look="primary" data-testid="lesson-watch" onClick={watchOutcome}>
            {t('watch')}
          </Button>
        </div>
      ) : (
        <Options options={prediction.options} chosen={undefined} testId="lesson-predict" onChoose={predict} />
      )}
    </>
  );
}
