import { useTranslation } from 'react-i18next';
import { LEVELS } from '../../../state/level.ts';
import { useWorld, world } from '../../../state/store.ts';
import styles from './LevelSwitch.module.css';

/** Chooses the level of detail of playback. */
export function LevelSwitch(): React.JSX.Element {
  const { t } = useTranslation('story');
  const current = useWorld((state) => state.level);
  return (
    <div role="group" aria-label={t('levels')} className={styles['switch']}>
      {LEVELS.map((level) => (
        <button
          key={level}
          type="button"
          aria-pressed={level === current}
          title={t(`levelHint.${level}`)}
          data-testid={`level-${level}`}
          onClick={() => world.setLevel(level)}
        >
          {t(`level.${level}`)}
        </button>
      ))}
    </div>
  );
}
