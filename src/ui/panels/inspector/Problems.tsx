import { useTranslation } from 'react-i18next';
import { translateHints } from '../../../i18n/hints.ts';
import { useLesson } from '../../../lessons/state.ts';
import type { DiagnosisAnswer, Problem } from '../../../protocol/diagnosis.ts';
import { showTab } from '../../../state/selection.ts';
import { ObjectLink } from '../../diagram/explanation/links.tsx';
import { FindingActions, FindingCard } from '../../diagram/findings/FindingCard.tsx';
import { HiddenCause } from '../../diagram/findings/HiddenCause.tsx';
import { wordsOf } from '../../diagram/findings/texts.ts';
import { type LocatedFinding, useLocated } from '../../diagram/findings/useLocated.ts';
import styles from './Diagnosis.module.css';
import common from '../../diagram/explanation/Details.module.css';

/** States that resolve by themselves, or that the user requested, are not drawn in red. */
const WAITS: ReadonlySet<Problem['code']> = new Set(['claimWaitsForPod', 'gated', 'finalizers', 'noReadyPods']);

interface ProblemsProps {
  readonly objectKey: string;
  readonly diagnosis: DiagnosisAnswer;
  readonly hasLogs: boolean;
}

const isSymptomOf = ({ symptom }: LocatedFinding, { code, params }: Problem): boolean =>
  symptom?.code === code && JSON.stringify(symptom.params) === JSON.stringify(params);

/** Shows what is wrong with an object: the root causes, then the symptoms with their evidence. */
export function Problems({ objectKey, diagnosis: { problems, ownerKey }, hasLogs }: ProblemsProps): React.JSX.Element | null {
  const hidesCauses = useLesson((state) => state.hidesCauses);
  // A sound pod does not share the faults of the other replicas.
  const wanted = problems.length > 0 ? ownerKey : objectKey;
  const findings = useLocated().filter(({ subject, affected }) => [subject, ...affected].some(({ key }) => key === wanted));
  if (hidesCauses) return problems.length > 0 ? <HiddenCause /> : null;
  // The overview has a section of its own for unsimulated items.
  const causes = findings
    .filter(({ cause, subject }) => (cause ? cause.code !== 'unsimulated' : problems.length === 0 && subject.key !== objectKey))
    .filter((finding) => !problems.some((problem) => isSymptomOf(finding, problem)));
  return (
    <>
      {causes.map((finding, i) => (
        <FindingCard key={finding.id} finding={finding} startsOpen={i === 0} />
      ))}
      {problems.map((problem, i) => (
        <ProblemCard
          key={`${i} ${problem.code}`}
          problem={problem}
          finding={findings.find((each) => isSymptomOf(each, problem))}
          hasLogs={hasLogs}
        />
      ))}
    </>
  );
}

interface ProblemCardProps {
  readonly problem: Problem;
  readonly finding: LocatedFinding | undefined;
  readonly hasLogs: boolean;
}

function ProblemCard({ problem, finding, hasLogs }: ProblemCardProps): React.JSX.Element {
  const { t } = useTranslation('inspector');
  const { code, message, suggestion, logLines, pods } = problem;
  const { headline, remedy } = wordsOf(finding ?? { symptom: problem });
  return (
    <div className={styles['card']} data-tone={WAITS.has(code) ? 'wait' : 'problem'} data-testid="problem" data-code={code}>
      <p className={styles['headline']}>{headline}</p>
      {suggestion !== undefined && (
        <p>
          {t(code === 'selectsNothing' ? 'nearestLabels' : 'likelyName')} <code data-testid="problem-suggestion">{suggestion}</code>
        </p>
      )}
      <p>{remedy}</p>
      {finding && <FindingActions key={finding.id} finding={finding} />}
      {logLines && (
        <>
          <p className={styles['caption']}>
            {t('lastLogLines')}
            {hasLogs && (
              <button type="button" className={common['link']} onClick={() => showTab('logs')}>
                {t('openLogs')}
              </button>
            )}
          </p>
          <pre>{translateHints(logLines.join('\n'))}</pre>
        </>
      )}
      {pods && (
        <p>
          {t('affectedPods', { count: pods.count })} <ObjectLink objectKey={pods.key}>{pods.name}</ObjectLink>
        </p>
      )}
      {message !== undefined && (
        <details open={!code.startsWith('image') && !code.startsWith('missing')}>
          <summary>{t('reported')}</summary>
          <pre>{message}</pre>
        </details>
      )}
    </div>
  );
}
