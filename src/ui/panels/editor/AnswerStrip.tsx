import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { Button, IconButton } from '../../kit/Button.tsx';
import { Icon } from '../../kit/Icon.tsx';
import { clearAnswer, isSameField, type LocatedProblem, revealRange, MAX_PROBLEMS, type ShownAnswer } from '../../actions/files/answers.ts';
import { lazyComponent } from '../../kit/lazy.tsx';
import type { FieldProblem } from '../../actions/session/editor-port.ts';
import styles from './AnswerStrip.module.css';
import { type Review, useReview } from './useReview.ts';

const Advice = lazyComponent(async () => (await import('./advice/Advice.tsx')).Advice);
const Mistakes = lazyComponent(async () => (await import('./advice/Advice.tsx')).Mistakes);
const Remedy = lazyComponent(async () => (await import('./advice/Advice.tsx')).Remedy);

/** kubectl's line numbers are relative to the document and often off by one. They are removed, and the file position is shown instead. */
const KUBECTL_LINE = /(?<=yaml: )line \d+: /;

/** Matches kubectl's patch printed as a Go map, which is long and only repeats the editor's content. */
const PATCH_DUMP = /^Invalid value: "map\[.*\]": (?=\S)/s;

/** Matches the three versions of the object that kubectl prints if it cannot compute a patch. */
const VERSIONS_DUMP = /^error when .*\nfor:: /s;

/** kubectl's own errors are complete sentences. The API server's causes need their field as a prefix. */
function problemText({ field, message }: FieldProblem): string {
  if (VERSIONS_DUMP.test(message)) return message.replace(VERSIONS_DUMP, 'error when applying patch: ');
  if (field === 'patch') return message.replace(PATCH_DUMP, '');
  return field !== '' && !message.includes(field) && !message.startsWith('error: ')
    ? `${field}: ${message}`
    : message.replace(KUBECTL_LINE, '');
}

interface ProblemProps {
  readonly located: LocatedProblem;
  /** The next problem in the list. If several problems concern one value, only the last shows the advice. */
  readonly next: LocatedProblem | undefined;
  readonly fileId: string;
  readonly review: Review | undefined;
}

function Problem({ located, next, fileId, review }: ProblemProps): React.JSX.Element {
  const { t } = useTranslation('editor');
  const { problem, range } = located;
  const isLast = next === undefined || !isSameField(problem, next.problem);
  return (
    <li className={styles['problem']} data-testid="answer-problem">
      <span className={styles['mark']}>
        <Icon name="alert" />
      </span>
      <span className={styles['said']}>
        {problem.object !== '' && <span className={styles['object']}>{problem.object}</span>}
        {problemText(problem)}
        {isLast &&
          review &&
          (range ? <Advice fileId={fileId} range={range} problem={problem} review={review} /> : <Remedy said={problem.message} />)}
      </span>
      {range !== undefined && (
        <Button small look="outlined" hint={t('problem.goTo', { line: range.startLine })} onClick={() => revealRange(fileId, range)}>
          {problem.column > 0
            ? t('problem.at', { line: problem.line, column: problem.column })
            : t('problem.line', { line: range.startLine })}
        </Button>
      )}
    </li>
  );
}

/** The heading that kubectl prints above the list of an object's validation errors. */
const HEADING = /^The \S+ ".*" is invalid: ?$/;

const mentionsProblem = (text: string, { problem }: LocatedProblem): boolean =>
  problem.message.split('\n').some((outputText) => outputText !== '' && (text.includes(outputText) || outputText.includes(text)));

/**
 * Returns the kubectl output lines that do not repeat a listed problem. Both lists are in the order in which objects were rejected, so each
 * line is compared only with the problems near the previous match.
 */
function otherLines({ lines, problems }: ShownAnswer): ShownAnswer['lines'] {
  let last = 0;
  return lines.filter(({ text, problem: isProblem }) => {
    if (!isProblem || problems.length === 0) return true;
    if (HEADING.test(text) || text.startsWith('warning: error calculating patch')) return false;
    const near = problems.slice(last, last + MAX_PROBLEMS).findIndex((problem) => mentionsProblem(text, problem));
    last += Math.max(0, near);
    return near < 0;
  });
}

function AnswerLines({ answer, review }: { readonly answer: ShownAnswer; readonly review: Review | undefined }): React.JSX.Element {
  const { t } = useTranslation('editor');
  const { problems } = answer;
  const others = useMemo(() => otherLines(answer), [answer]);
  const hidden = Math.max(0, problems.length - MAX_PROBLEMS) + Math.max(0, others.length - MAX_PROBLEMS);
  return (
    <ul className={styles['lines']}>
      {problems.slice(0, MAX_PROBLEMS).map((located, index) => (
        <Problem key={index} located={located} next={problems[index + 1]} fileId={answer.fileId} review={review} />
      ))}
      {others.slice(0, MAX_PROBLEMS).map((line, index) => (
        <li key={index} className={line.problem ? styles['problem'] : styles['line']} data-testid="answer-line">
          <span className={styles['mark']}>
            <Icon name={line.problem || line.text.startsWith('Warning: ') ? 'alert' : 'check'} />
          </span>
          <span className={styles['said']}>
            {line.text}
            {line.problem && <Remedy said={line.text} />}
          </span>
        </li>
      ))}
      {hidden > 0 && <li className={styles['more']}>{t('outcome.more', { count: hidden })}</li>}
    </ul>
  );
}

/** Shows the API server's response verbatim. Problems link to their lines. */
export function AnswerStrip({ answer }: { readonly answer: ShownAnswer }): React.JSX.Element {
  const { t } = useTranslation('editor');
  const review = useReview(answer);
  return (
    <div className={styles['strip']} data-testid="answer">
      <div className={styles['head']}>
        <h2 className={answer.dryRun ? styles['title'] : 'sr-only'}>
          {t('outcome.heading')}
          {answer.dryRun && ` · ${t('outcome.dryRunSuffix')}`}
        </h2>
        <IconButton small icon="close" label={t('outcome.clear')} onClick={clearAnswer} />
      </div>
      <AnswerLines answer={answer} review={review} />
      {review && review.mistakes.length > 0 && <Mistakes fileId={answer.fileId} review={review} />}
    </div>
  );
}
