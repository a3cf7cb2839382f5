import { memo } from 'react';
import { useTranslation } from 'react-i18next';
import { BEAT_SPEEDS, REALTIME_SPEEDS, paceOf } from '#app/state/player.ts';
import { useWorld, world } from '#app/state/store.ts';
import styles from './Timeline.module.css';

export const Speed = memo(function Speed(): React.JSX.Element {
  const { t } = useTranslation('timeline');
  const { mode, speed } = useWorld((state) => state.pace);
  return (
    <label className={styles['field']}>
      <span className="sr-only">{t('speed')}</span>
      <select
        value={`${mode} ${speed}`}
        title={t('speed')}
        className={mode === 'beats' ? styles['short'] : undefined}
        data-testid="speed"
        onChange={(event) => world.setPace(paceOf(event.target.value))}
      >
        <optgroup label={t('byBeat')}>
          {BEAT_SPEEDS.map((each) => (
            <option key={each} value={`beats ${each}`}>
              {t('beats', { speed: each })}
            </option>
          ))}
        </optgroup>
        <optgroup label={t('byClock')}>
          {REALTIME_SPEEDS.map((each) => (
            <option key={each} value={`realtime ${each}`}>
              {t('realtime', { speed: each })}
            </option>
          ))}
        </optgroup>
      </select>
    </label>
  );
});
