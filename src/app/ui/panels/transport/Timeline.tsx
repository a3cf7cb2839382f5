import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useWorld } from '#app/state/store.ts';
import { useLayout } from '../../actions/layout.ts';
import { useHasTool } from '../../actions/screen/shown-controls.ts';
import { lazyComponent } from '../../kit/lazy.tsx';
import { MessageList } from './MessageList.tsx';
import styles from './Timeline.module.css';
import { Clock, Transport } from './Transport.tsx';
import { useSequenceTimer } from './useMoves.ts';
import { usePlaybackKeys } from './usePlaybackKeys.ts';

const Lanes = lazyComponent(async () => (await import('./Lanes.tsx')).Lanes);

/** The playback controls and one lane per component. Only the controls show when folded or at the Story level. */
export function Timeline(): React.JSX.Element {
  const { t } = useTranslation('timeline');
  const folded = useLayout((state) => state.timelineFolded);
  const isStory = useWorld((state) => state.level === 'story');
  const [asList, setAsList] = useState(false);
  usePlaybackKeys();
  useSequenceTimer();

  // Scripts wait for the clock, so it is in the document before the other controls.
  if (!useHasTool('playback'))
    return (
      <div hidden>
        <Clock brief />
      </div>
    );

  return (
    <div className={styles['timeline']}>
      <Transport asList={asList} onList={setAsList} />
      {!folded && !isStory && (asList ? <MessageList /> : <Lanes label={t('lanes')} />)}
    </div>
  );
}
