// The result of a step without choices. The paragraphs of a core topic only set up their action, and leave the result to this sentence.
import type { Text } from '#app/lessons/lesson.ts';
import { isWithinMotion, useClock } from '#app/state/clock.ts';
import { useReader } from '../../actions/reading/reader-state.ts';
import { usePreferences } from '../../kit/preferences.ts';
import { Prose } from './Article.tsx';
import styles from './Reader.module.css';

export function StepResult({ says, index }: { readonly says: Text; readonly index: number }): React.ReactNode {
  const language = usePreferences((state) => state.language);
  const isCoreTopic = useReader(({ explainer }) => explainer?.cases !== undefined);
  const isPassed = useReader(({ paragraph }) => paragraph > index);
  const isAtRest = useReader(({ paragraph, status, isBehind }) => paragraph === index && status === 'shown' && !isBehind);
  const isTouched = useReader(({ touches }) => touches.length > 0);
  const isBeforeEnd = useClock(isWithinMotion);
  if (!isCoreTopic) return undefined;

  const hasHappened = isPassed || (isAtRest && !isBeforeEnd && !isTouched);
  return (
    <p className={styles['stepResult']} data-testid="step-result" data-due={!hasHappened || undefined}>
      <Prose markup={says[language]} />
    </p>
  );
}
