// The words for an attempt that has missed the task's goal.
import { useTranslation } from 'react-i18next';
import { translateHints } from '#app/i18n/hints.ts';
import { findLookAlike } from '#app/lessons/feedback/look-alike.ts';
import type { Explanation } from '#app/lessons/feedback/feedback.ts';
import type { Reason } from '#app/lessons/feedback/reason.ts';
import { useLesson } from '#app/lessons/state.ts';
import { type Translate, reasonText } from '#app/scenes/story/reason-text.ts';
import { sentenceOf } from '#app/ui/diagram/findings/texts.ts';
import { lazyComponent } from '#app/ui/kit/lazy.tsx';
import { FieldState, fieldText, withoutHanSpaces } from './FieldState.tsx';
import styles from './Lessons.module.css';
import { Words } from './Words.tsx';

const Judged = lazyComponent(async () => (await import('./Judged.tsx')).Judged, { preload: false });

function ReasonText({ reason }: Explanation & { readonly reason: Reason }): React.ReactNode {
  const { t } = useTranslation('feedback');
  switch (reason.code) {
    case 'hint':
      return <Words text={reason.text} label />;
    case 'diagnosis':
      return sentenceOf(reason.finding);
    case 'state':
      if (reason.finding.judgement) return <Judged {...reason.finding.judgement} />;
      if (reason.finding.params?.['path'] !== undefined) return <FieldState finding={reason.finding} />;
      return String(t(`finding.${reason.finding.code}`, { ns: 'lessons', replace: { ...reason.finding.params } }));
    case 'changedByOther':
      return withoutHanSpaces(t('reason.changedByOther', { ...reason.params, field: fieldText(reason.field) }));
    case 'applyRefused':
    case 'commandRefused': {
      const why = reasonText(reason.why.code, { ...reason.why.params }, t as unknown as Translate);
      return withoutHanSpaces(t(`reason.${reason.code}`, { ...reason.params, why }));
    }
    case 'slip':
    case 'typo': {
      const pair = findLookAlike(reason.params);
      const isInLine = reason.code === 'slip' && reason.params.line !== undefined;
      if (!pair) return t(`reason.${isInLine ? 'slipInLine' : reason.code}`, { ...reason.params });
      return t('reason.lookAlike', { ...reason.params, wrong: t(`character.${pair.typed}`), right: t(`character.${pair.meant}`) });
    }
    default:
      return translateHints(String(t(`reason.${reason.code}`, { replace: { ...reason.params } })));
  }
}

/** Says what has happened to the application, what the command did, and then what is wrong with it. */
export function ExplanationText({ explanation }: { readonly explanation: Explanation }): React.JSX.Element {
  const { t, i18n } = useTranslation('feedback');
  const { consequence, effect, reason } = explanation;
  const gap = i18n.language === 'en' ? ' ' : '';
  return (
    <>
      {consequence && `${t(`consequence.${consequence.code}`, { replace: { ...consequence.params } })}${gap}`}
      {effect && `${t(`effect.${effect.code}`, { ...effect.params })}${gap}`}
      {reason && <ReasonText {...explanation} reason={reason} />}
    </>
  );
}

interface MissedProps {
  readonly explanation: Explanation | undefined;
  /** The paragraph that states the goal, if the task has one. */
  readonly wanted: React.ReactNode;
  readonly isLost: boolean;
}

export function Missed({ explanation, wanted, isLost }: MissedProps): React.JSX.Element {
  const { t } = useTranslation('lessons');
  const hidesCauses = useLesson((state) => state.hidesCauses);
  const isExplained = (explanation?.reason ?? explanation?.effect ?? explanation?.consequence) !== undefined;
  return (
    <div className={styles['missed']} data-testid="lesson-missed">
      <p>
        <strong>{t('missed.now')}</strong>
        {explanation && <ExplanationText explanation={explanation} />}
        {!isExplained && !isLost && t(hidesCauses ? 'missed.investigate' : 'missed.compare')}
      </p>
      {wanted}
      {isLost && <p>{t('missed.lost')}</p>}
    </div>
  );
}
