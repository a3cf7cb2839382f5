// The conditions of “Your turn” below any view, each met or not. A screen reader has the goal and its verdict beside the knobs.
import { useKnobs } from '../../actions/knobs.ts';
import { usePreferences } from '../../kit/preferences.ts';
import { useKnobTexts } from '../../kit/texts/knobs.ts';
import styles from './Reader.module.css';

export function GoalParts(): React.JSX.Element | null {
  const texts = useKnobTexts();
  const language = usePreferences((state) => state.language);
  const result = useKnobs((state) => state.result);
  if (!result?.parts.length) return null;

  return (
    <div className={styles['goal']} data-met={result.meetsTurn || undefined} data-testid="goal-parts" aria-hidden="true">
      <b>{result.meetsTurn ? texts.goalMet : texts.goalOpen}</b>
      <ul>
        {result.parts.map(({ says, isMet }) => (
          <li key={says.en} data-met={isMet || undefined}>
            {says[language]}
          </li>
        ))}
      </ul>
    </div>
  );
}
