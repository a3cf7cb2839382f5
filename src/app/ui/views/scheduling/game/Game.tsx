import './texts.ts';
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { GAME_NAMESPACE } from '#protocol/index.ts';
import { releaseIdentities } from '#app/state/identity.ts';
import { Button } from '#app/ui/kit/Button.tsx';
import { reportFailure } from '#app/ui/actions/files/actions.ts';
import { useAddressedRound } from './address.ts';
import { GeneratedRound } from './GeneratedRound.tsx';
import { RoundPicker } from './RoundPicker.tsx';
import styles from './Game.module.css';

/** Opens the round in which the student is the scheduler. */
export function takeSchedulerSeat(): void {
  import('#app/ui/actions/seat-rounds.ts').then(({ openRound }) => openRound('scheduler')).catch(reportFailure);
}

/** The student answers generated questions, and the scheduler's plugins judge. */
export function Game({ onLeave }: { readonly onLeave: () => void }): React.JSX.Element {
  const { t } = useTranslation('game');
  const [round, setRound] = useAddressedRound();
  const title = useRef<HTMLHeadingElement>(null);
  useEffect(() => title.current?.focus({ preventScroll: true }), []);
  useEffect(() => () => releaseIdentities(GAME_NAMESPACE), []);

  return (
    <div className={styles['game']} data-testid="game">
      <header className={styles['head']}>
        <h2 ref={title} tabIndex={-1}>
          {t('title')}
        </h2>
        <nav aria-label={t('rounds')}>
          <RoundPicker id={round} onChange={setRound} />
          <Button small look="outlined" data-testid="game-fixed" onClick={takeSchedulerSeat}>
            {t('takeSeat')}
          </Button>
        </nav>
        <Button small data-testid="game-leave" onClick={onLeave}>
          {t('leave')}
        </Button>
      </header>
      <GeneratedRound id={round} onChange={setRound} />
    </div>
  );
}
