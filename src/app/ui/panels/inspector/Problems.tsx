import { useTranslation } from 'react-i18next';
import { translateHints } from '#app/i18n/hints.ts';
import { useLesson } from '#app/lessons/state.ts';
import { type Finding, type LogChoice, shownVerdict } from '#protocol/diagnosis.ts';
import type { Symptom, SymptomCode } from '#protocol/symptoms.ts';
import { ObjectLink } from '../../diagram/explanation/links.tsx';
import { Advice } from '../../diagram/findings/Advice.tsx';
import { FindingActions, FindingCard } from '../../diagram/findings/FindingCard.tsx';
import { HiddenCause } from '../../diagram/findings/HiddenCause.tsx';
import { Reasons } from '../../diagram/findings/Reasons.tsx';
import { wordsOf } from '../../diagram/findings/texts.ts';
import { type LocatedFinding, useLocated } from '../../diagram/findings/useLocated.ts';
import styles from './Diagnosis.module.css';
import common from '../../diagram/explanation/Details.module.css';

/** States that resolve by themselves, or that the user requested, are not drawn in red. */
const WAITS: ReadonlySet<SymptomCode> = new Set(['gated', 'finalizers']);

export type OpenLog = (log: LogChoice) => void;

interface ProblemsProps {
  readonly objectKey: string;
  readonly findings: readonly Finding[];
  /** Undefined for an object without a Logs tab. */
  readonly onOpenLog: OpenLog | undefined;
}

/** Shows an object's findings: how each shows in the object, and then its root with the evidence. */
export function Problems({ objectKey, findings, onOpenLog }: ProblemsProps): React.JSX.Element | null {
  const hidesCauses = useLesson((state) => state.hidesCauses);
  // The overview has a section of its own for unsimulated items.
  const located = useLocated(findings).filter(({ cause }) => cause?.code !== 'unsimulated');
  if (hidesCauses) return findings.some(({ symptom }) => symptom) ? <HiddenCause /> : null;

  const isPod = objectKey.startsWith('pods/');
  const effects = located.flatMap(({ effects: all, symptom: root }) =>
    all.filter(({ object, symptom }) => (isPod || object.key === objectKey) && symptom.code !== root?.code).map(({ symptom }) => symptom),
  );
  return (
    <>
      {[...new Map(effects.map((symptom) => [symptom.code, symptom])).values()].map((symptom) => (
        <ProblemCard key={symptom.code} symptom={symptom} onOpenLog={onOpenLog} />
      ))}
      {located.map((finding, index) =>
        finding.symptom ? (
          <ProblemCard key={finding.id} symptom={finding.symptom} finding={finding} namesPods={!isPod} onOpenLog={onOpenLog} />
        ) : (
          <FindingCard key={finding.id} finding={finding} startsOpen={index === 0} />
        ),
      )}
    </>
  );
}

interface ProblemCardProps {
  readonly symptom: Symptom;
  /** Undefined for the effect of another finding. */
  readonly finding?: LocatedFinding;
  readonly namesPods?: boolean;
  readonly onOpenLog: OpenLog | undefined;
}

function toneOf({ code }: Symptom, finding: Finding | undefined): 'problem' | 'wait' | 'neutral' {
  if (finding?.verdict === 'notSimulated') return 'neutral';
  return !finding || shownVerdict(finding) === 'note' || WAITS.has(code) ? 'wait' : 'problem';
}

/** A finding quotes the log of the first of its pods. */
function quotedLog({ params }: Symptom, finding: Finding | undefined): LogChoice {
  const pod = finding?.pods[0]?.split('/').at(-1) ?? '';
  return { pod, container: 'container' in params ? params.container : '', instance: 'failed' };
}

function ProblemCard({ symptom, finding, namesPods, onOpenLog }: ProblemCardProps): React.JSX.Element {
  const { t } = useTranslation(['inspector', 'story']);
  const { code, message, suggestion, logLines } = symptom;
  const { headline } = wordsOf(finding ?? { symptom });
  const pods = namesPods && finding ? finding.pods : [];
  return (
    <div className={styles['card']} data-tone={toneOf(symptom, finding)} data-testid="problem" data-code={code}>
      <p className={styles['headline']}>
        {finding?.verdict === 'notSimulated' && t('story:notSimulated')}
        {headline}
      </p>
      {finding && <Reasons finding={finding} />}
      {suggestion !== undefined && (
        <p>
          {t(code === 'selectsNothing' ? 'nearestLabels' : 'likelyName')} <code data-testid="problem-suggestion">{suggestion}</code>
        </p>
      )}
      <Advice finding={finding ?? { symptom }} />
      {finding && <FindingActions key={finding.id} finding={finding} />}
      {logLines && (
        <>
          <p className={styles['caption']}>
            {t('lastLogLines')}
            {onOpenLog && (
              <button type="button" className={common['link']} onClick={() => onOpenLog(quotedLog(symptom, finding))}>
                {t('openLogs')}
              </button>
            )}
          </p>
          <pre>{translateHints(logLines.join('\n'))}</pre>
        </>
      )}
      {pods[0] && (
        <p>
          {t('affectedPods', { count: pods.length })} <ObjectLink objectKey={pods[0]}>{pods[0].split('/').at(-1)}</ObjectLink>
        </p>
      )}
      {message && (
        <details open={!code.startsWith('image') && !code.startsWith('missing')}>
          <summary>{t('reported')}</summary>
          <pre>{message}</pre>
        </details>
      )}
    </div>
  );
}
