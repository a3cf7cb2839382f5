// The result of a step without choices. The paragraphs of a core topic only set up their action, and leave the result to this sentence.
import type { Text } from '#app/lessons/lesson.ts';
import { useReader } from '../../actions/reading/reader-state.ts';
import { usePreferences } from '../../kit/preferences.ts';
import { Prose } from './Article.tsx';
import styles from './Reader.module.css';
import { useHasPlayed } from './useHasPlayed.ts';

export function StepResult({ says, index }: { readonly says: Text; readonly index: number }): React.ReactNode {
  const language = usePreferences((state) => state.language);
  const isCoreTopic = useReader(({ explainer }) => explainer?.cases !== undefined);
  const hasPlayed = useHasPlayed(index);
  const isTouched = useReader(({ paragraph, touches }) => paragraph === index && touches.length > 0);
  if (!isCoreTopic) return undefined;

  return (
    <p className={styles['stepResult']} data-testid="step-result" data-due={!hasPlayed || isTouched || undefined}>
      <Prose markup={says[language]} />
    </p>
  );
}
