// The one place in a lesson that judges an attempt: what is wanted, what is so now, and the cause if it is known.
import { useTranslation } from 'react-i18next';
import { translateHints } from '#app/i18n/hints.ts';
import type { Cause, Feedback } from '#app/lessons/feedback/verdict.ts';
import { causeText, nowText, wantedText } from '#app/lessons/feedback/words.ts';
import { excerpt } from '#app/lessons/goals/observation.ts';
import type { ActionTask } from '#app/lessons/lesson.ts';
import { useLesson } from '#app/lessons/state.ts';
import { sentenceOf } from '#app/ui/diagram/findings/texts.ts';
import { lazyComponent } from '#app/ui/kit/lazy.tsx';
import { shownGoalOf } from './shown-goal.ts';
import styles from './VerdictCard.module.css';
import { VerdictFix } from './VerdictFix.tsx';
import { Words } from './Words.tsx';

const Judged = lazyComponent(async () => (await import('./Judged.tsx')).Judged, { preload: false });

type RowName = 'wanted' | 'now' | 'because' | 'error' | 'hint';

function Row({ name, children }: { readonly name: RowName; readonly children: React.ReactNode }): React.JSX.Element {
  const { t } = useTranslation('feedback');
  return (
    <>
      <dt>{t(`row.${name}`)}</dt>
      <dd data-row={name} data-testid={`verdict-${name}`}>
        {children}
      </dd>
    </>
  );
}

function CauseRow({ cause }: { readonly cause: Cause }): React.JSX.Element {
  const { t } = useTranslation('feedback');
  if (cause.kind === 'hint')
    return (
      <Row name="hint">
        <Words text={cause.text} label />
      </Row>
    );
  if (cause.kind === 'finding') return <Row name="because">{sentenceOf(cause.finding)}</Row>;

  if (cause.kind === 'refusal') {
    const { sentence, stderr } = cause.refusal;
    return <Row name={cause.isAside ? 'error' : 'because'}>{sentence ?? excerpt(translateHints(stderr), 240)}</Row>;
  }

  const isUndoExplained = cause.kind === 'obstacle' || (cause.kind === 'difference' && cause.fix !== undefined);
  return (
    <Row name="because">
      {causeText(cause)}
      {cause.undoCount > 0 && !isUndoExplained && <span> {t('fix.needsUndo')}</span>}
      {cause.undoCount > 1 && <span> {t('fix.undoesLater')}</span>}
    </Row>
  );
}

function GoalRows({ feedback, task }: { readonly feedback: Feedback; readonly task: ActionTask }): React.JSX.Element {
  const { t } = useTranslation('lessons');
  const { hidesCauses, wrongAnswer } = useLesson();
  const { now } = feedback.unmet ?? {};
  const isAnswered = now?.code === 'otherAnswer' && wrongAnswer !== undefined;
  const text = isAnswered ? t('wrongAnswer', { answer: wrongAnswer }) : nowText(feedback, hidesCauses);
  return (
    <>
      {!shownGoalOf(task) && <Row name="wanted">{task.wanted ? <Words text={task.wanted} label /> : wantedText(feedback)}</Row>}
      <Row name="now">{now?.judgement && !hidesCauses ? <Judged {...now.judgement} /> : text}</Row>
    </>
  );
}

export function NowText({ unmet }: Pick<Feedback, 'unmet'>): React.JSX.Element {
  const hidesCauses = useLesson((state) => state.hidesCauses);
  return <span>{nowText({ unmet }, hidesCauses)}</span>;
}

interface VerdictCardProps {
  readonly feedback: Feedback;
  /** Absent if the card has no goal to show. */
  readonly task?: ActionTask | undefined;
  readonly isLost?: boolean;
}

export function VerdictCard({ feedback, task, isLost = false }: VerdictCardProps): React.JSX.Element {
  const { t } = useTranslation(['feedback', 'lessons']);
  const { state, because, stderr } = feedback;
  const isMiss = state === 'missed' || isLost;
  return (
    <div
      className={styles['card']}
      data-miss={isMiss || feedback.item !== undefined || undefined}
      data-testid={isMiss ? 'lesson-missed' : 'lesson-on-the-way'}
    >
      <dl>
        {task && <GoalRows feedback={feedback} task={task} />}
        {because && <CauseRow cause={because} />}
        {isLost && <Row name="hint">{t('lessons:missed.lost')}</Row>}
      </dl>
      <div className={styles['actions']}>
        {because && <VerdictFix cause={because} />}
        {stderr && (
          <details data-testid="verdict-output">
            <summary>{t('said')}</summary>
            <pre>{translateHints(stderr)}</pre>
          </details>
        )}
      </div>
    </div>
  );
}
