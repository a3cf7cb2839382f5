import './texts.ts';
import { useTranslation } from 'react-i18next';
import { Button } from '../../shared/Button.tsx';
import styles from '../AnswerStrip.module.css';
import { mendProblem, revealRange } from '../answers.ts';
import type { FieldProblem } from '../contract.ts';
import { useFiles } from '../files.ts';
import type { TextRange } from '../../../base/text-range.ts';
import { adviceAt } from './advice.ts';
import { remedyFor } from './remedies.ts';

/** What to do about words that belong to no place in the text. */
export function Remedy({ said }: { readonly said: string }): React.JSX.Element | null {
  const remedy = remedyFor(said);
  return remedy === undefined ? null : (
    <span className={styles['advice']} data-testid="answer-advice">
      {remedy}
    </span>
  );
}

interface AdviceProps {
  readonly fileId: string;
  readonly range: TextRange;
  readonly problem: FieldProblem;
}

/** What was meant, or what to do, where the words of a problem do not say it; for as long as the text still has it. */
export function Advice({ fileId, range, problem }: AdviceProps): React.JSX.Element | null {
  const { t } = useTranslation('advice');
  const { message: said, field } = problem;
  const text = useFiles((state) => state.files.find((file) => file.id === fileId)?.text ?? '');
  const advice = adviceAt(text, range, said, field);
  const sentence = advice?.sentence ?? remedyFor(said);
  if (sentence === undefined) return null;
  const mend = (changed: string): void => {
    const { startLine, startColumn } = advice?.range ?? range;
    void mendProblem(changed, problem);
    revealRange(fileId, { startLine, startColumn, endLine: startLine, endColumn: startColumn });
  };
  const mended = advice?.mended;
  return (
    <span className={styles['advice']} data-testid="answer-advice">
      {sentence}
      {mended && (
        <Button small look="outlined" hint={t('slip.mendTitle')} onClick={() => mend(mended())}>
          {t('slip.mend')}
        </Button>
      )}
    </span>
  );
}
