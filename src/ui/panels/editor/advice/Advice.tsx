import './texts.ts';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../kit/Button.tsx';
import styles from '../AnswerStrip.module.css';
import { fixProblem, revealRange } from '../../../actions/files/answers.ts';
import type { FieldProblem } from '../../../actions/session/editor-port.ts';
import { useFiles } from '../../../actions/files/files.ts';
import type { TextRange } from '../../../../base/text-range.ts';
import { adviceAt } from './advice.ts';
import { remedyFor } from './remedies.ts';

/** Shows a remedy for an error that has no position in the text. */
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

/** Shows a likely fix for a problem whose message gives none, for as long as the mistake is still in the text. */
export function Advice({ fileId, range, problem }: AdviceProps): React.JSX.Element | null {
  const { t } = useTranslation('advice');
  const { message: said, field } = problem;
  const text = useFiles((state) => state.files.find((file) => file.id === fileId)?.text ?? '');
  const advice = adviceAt(text, range, said, field);
  const sentence = advice?.sentence ?? remedyFor(said);
  if (sentence === undefined) return null;
  const applyFix = (changed: string): void => {
    const { startLine, startColumn } = advice?.range ?? range;
    void fixProblem(changed, problem);
    revealRange(fileId, { startLine, startColumn, endLine: startLine, endColumn: startColumn });
  };
  const mended = advice?.mended;
  return (
    <span className={styles['advice']} data-testid="answer-advice">
      {sentence}
      {mended && (
        <Button small look="outlined" hint={t('slip.mendTitle')} onClick={() => applyFix(mended())}>
          {t('slip.mend')}
        </Button>
      )}
    </span>
  );
}
