import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { Button, IconButton } from '../../kit/Button.tsx';
import { Icon } from '../../kit/Icon.tsx';
import { countResults, lateNamespaceOf } from '#app/project/answer.ts';
import { applyTarget, clearAnswer, isSameField, type ShownAnswer } from '../../actions/files/answers.ts';
import { type LocatedProblem, MAX_PROBLEMS } from '#app/advice/files/locate-problems.ts';
import { lazyComponent } from '../../kit/lazy.tsx';
import type { FieldProblem } from '../../actions/session/editor-port.ts';
import styles from './AnswerStrip.module.css';
import { LineButton } from './LineButton.tsx';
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
  /** The previous problem in the list. If several problems concern one value, only the first shows the advice. */
  readonly previous: LocatedProblem | undefined;
  readonly reviewedId: string;
  /** Advice waits for the review, which may explain the problem better. */
  readonly review: Review | undefined;
}

function Problem({ located, previous, reviewedId, review }: ProblemProps): React.JSX.Element {
  const { problem, fileId, range } = located;
  const place = fileId !== undefined && range ? { fileId, range } : undefined;
  const hasAdvice = review !== undefined && (previous === undefined || !isSameField(problem, previous.problem));
  return (
    <li className={styles['problem']} data-testid="answer-problem">
      <span className={styles['mark']}>
        <Icon name="alert" />
      </span>
      <span className={styles['said']}>
        {hasAdvice && place && <Advice {...place} problem={problem} review={fileId === reviewedId ? review : undefined} />}
        {hasAdvice && !place && <Remedy said={problem.message} />}
        {problem.object !== '' && <span className={styles['object']}>{problem.object}</span>}
        {problemText(problem)}
      </span>
      {place && <LineButton {...place} column={problem.column} />}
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

/** More lines of objects that were accepted are folded into one. */
const RESULTS_SHOWN = 3;

function Line({ text, problem: isProblem }: ShownAnswer['lines'][number]): React.JSX.Element {
  return (
    <li className={isProblem ? styles['problem'] : styles['line']} data-testid="answer-line">
      <span className={styles['mark']}>
        <Icon name={isProblem || text.startsWith('Warning: ') ? 'alert' : 'check'} />
      </span>
      <span className={styles['said']}>
        {isProblem && <Remedy said={text} />}
        {text}
      </span>
    </li>
  );
}

function Lines({ lines }: Pick<ShownAnswer, 'lines'>): React.JSX.Element {
  const { t } = useTranslation('editor');
  return (
    <>
      {lines.slice(0, MAX_PROBLEMS).map((line, index) => (
        <Line key={index} {...line} />
      ))}
      {lines.length > MAX_PROBLEMS && <li className={styles['more']}>{t('outcome.more', { count: lines.length - MAX_PROBLEMS })}</li>}
    </>
  );
}

/** Shows the lines that are not problems of a field. Errors and warnings stay in view. */
function OtherLines({ answer }: { readonly answer: ShownAnswer }): React.JSX.Element {
  const { t } = useTranslation('editor');
  const lines = useMemo(() => otherLines(answer), [answer]);
  const { results, rest, counts } = countResults(lines);
  if (results.length <= RESULTS_SHOWN) return <Lines lines={lines} />;
  return (
    <>
      <Lines lines={rest} />
      <li>
        <details className={styles['folded']} data-testid="answer-results">
          <summary>{counts.map(([result, count]) => t(`outcome.${result}`, { count })).join(' · ')}</summary>
          <ul>
            <Lines lines={results} />
          </ul>
        </details>
      </li>
    </>
  );
}

/** Explains the objects that were refused only because their namespace came later in the same command. */
function LateNamespaces({ answer, late }: { readonly answer: ShownAnswer; readonly late: readonly LocatedProblem[] }): React.JSX.Element {
  const { t } = useTranslation('editor');
  const namespaces = [...new Set(late.map(({ problem }) => lateNamespaceOf(problem, answer.lines)))].join(', ');
  return (
    <li className={styles['late']} data-testid="late-namespace" data-advice>
      <span className={styles['advice']}>
        {t('outcome.lateNamespace', { namespaces })}
        <Button small look="primary" data-testid="apply-again" onClick={() => void applyTarget(answer.target, false)}>
          {t('outcome.applyAgain')}
        </Button>
      </span>
      <details className={styles['folded']}>
        <summary>{t('outcome.refused', { count: late.length })}</summary>
        <ul>
          {late.slice(0, MAX_PROBLEMS).map((located, index) => (
            <Problem key={index} located={located} previous={undefined} reviewedId={answer.fileId} review={undefined} />
          ))}
        </ul>
      </details>
    </li>
  );
}

/** Names the kinds whose operators are not simulated. kubectl's errors about them are folded, because they are no mistakes. */
function UnsimulatedKinds({ refused }: { readonly refused: readonly LocatedProblem[] }): React.JSX.Element {
  const { t } = useTranslation('editor');
  const kinds = [...new Set(refused.map(({ unsimulatedKind }) => unsimulatedKind))].join(', ');
  return (
    <li>
      <details className={styles['folded']} data-testid="answer-not-simulated">
        <summary>{t('outcome.notSimulated', { kinds })}</summary>
        <ul>
          {refused.slice(0, MAX_PROBLEMS).map(({ problem }, index) => (
            <li key={index} className={styles['line']}>
              <span className={styles['said']}>{problem.message}</span>
            </li>
          ))}
        </ul>
      </details>
    </li>
  );
}

function AnswerLines({ answer, review }: { readonly answer: ShownAnswer; readonly review: Review | undefined }): React.JSX.Element {
  const { t } = useTranslation('editor');
  const [late, problems] = useMemo(() => {
    const isLate = ({ problem }: LocatedProblem): boolean => lateNamespaceOf(problem, answer.lines) !== undefined;
    return [answer.problems.filter(isLate), answer.problems.filter((each) => !isLate(each) && !each.unsimulatedKind)];
  }, [answer]);
  const unsimulated = answer.problems.filter(({ unsimulatedKind }) => unsimulatedKind);
  return (
    <ul className={styles['lines']}>
      {late.length > 0 && <LateNamespaces answer={answer} late={late} />}
      {problems.slice(0, MAX_PROBLEMS).map((located, index) => (
        <Problem key={index} located={located} previous={problems[index - 1]} reviewedId={answer.fileId} review={review} />
      ))}
      {problems.length > MAX_PROBLEMS && <li className={styles['more']}>{t('outcome.more', { count: problems.length - MAX_PROBLEMS })}</li>}
      {unsimulated.length > 0 && <UnsimulatedKinds refused={unsimulated} />}
      <OtherLines answer={answer} />
    </ul>
  );
}

/** A single line of success takes too little room to need a button that clears it. */
const isPlainSuccess = ({ lines, problems, dryRun }: ShownAnswer): boolean =>
  !dryRun && problems.length === 0 && lines.length === 1 && countResults(lines).results.length === 1;

/** Shows the API server's response verbatim, after the advice on it. Problems link to their lines. */
export function AnswerStrip({ answer }: { readonly answer: ShownAnswer }): React.JSX.Element {
  const { t } = useTranslation('editor');
  const review = useReview(answer);
  const canClear = !isPlainSuccess(answer) || Boolean(review?.mistakes.length);
  return (
    <div className={styles['strip']} data-testid="answer">
      <div className={canClear ? styles['head'] : undefined}>
        <h2 className={answer.dryRun ? styles['title'] : 'sr-only'}>
          {t('outcome.heading')}
          {answer.dryRun && ` · ${t('outcome.dryRunSuffix')}`}
        </h2>
        {canClear && <IconButton small icon="close" label={t('outcome.clear')} onClick={clearAnswer} />}
      </div>
      {review && review.mistakes.length > 0 && <Mistakes fileId={answer.fileId} review={review} />}
      <AnswerLines answer={answer} review={review} />
    </div>
  );
}
