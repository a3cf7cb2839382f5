import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { GAME_NAMESPACE, type GameAnswer, type GameQuery, type GameRound, type RoundId } from '#protocol/index.ts';
import { releaseIdentities } from '#app/state/identity.ts';
import { useWorld, world } from '#app/state/store.ts';
import { Button } from '#app/ui/kit/Button.tsx';
import { useAddressedRound } from './address.ts';
import { GeneratedRound } from './GeneratedRound.tsx';
import { Result } from './Result.tsx';
import { RoundPicker } from './RoundPicker.tsx';
import { Turn } from './Turn.tsx';
import styles from './Game.module.css';

type RoundName = GameRound | 'generated';

const ROUNDS: readonly RoundName[] = ['resources', 'taints', 'affinity', 'generated'];
const FIRST_GENERATED: RoundId = { topic: 'filter', number: 1 };

/** The latest position. Unlike `useAnswer`, it does not follow the playhead. */
function useGame(query: GameQuery): GameAnswer | undefined {
  const ready = useWorld((state) => state.status === 'ready');
  const [game, setGame] = useState<GameAnswer>();
  useEffect(() => {
    if (ready) world.query<'game'>(query).then(setGame, () => undefined);
  }, [query, ready]);
  return game;
}

interface FixedRoundProps {
  readonly query: GameQuery;
  readonly onQuery: (query: GameQuery) => void;
  readonly onAgain: () => void;
  readonly onNext: () => void;
}

function FixedRound({ query, onQuery, onAgain, onNext }: FixedRoundProps): React.ReactNode {
  const { t } = useTranslation('game');
  const game = useGame(query);
  if (game?.turn) return <Turn game={game} turn={game.turn} onMoves={(moves) => onQuery({ ...query, moves })} />;

  return (
    game?.scheduler && (
      <Result student={game.student} scheduler={game.scheduler}>
        <Button look="outlined" data-testid="game-again" onClick={onAgain}>
          {t('again')}
        </Button>
        <Button look="primary" data-testid="game-next" onClick={onNext}>
          {t('nextRound')}
        </Button>
      </Result>
    )
  );
}

/** "Be the scheduler": the student places a queue of pods or answers generated questions, and the scheduler's plugins judge. */
export function Game({ onLeave }: { readonly onLeave: () => void }): React.JSX.Element {
  const { t } = useTranslation('game');
  const [query, setQuery] = useState<GameQuery>({ type: 'game', round: 'resources', moves: [] });
  const [generated, setGenerated] = useAddressedRound();
  const title = useRef<HTMLHeadingElement>(null);
  useEffect(() => title.current?.focus({ preventScroll: true }), []);
  useEffect(() => () => releaseIdentities(GAME_NAMESPACE), []);

  const current = query.round;
  const next = ROUNDS[ROUNDS.indexOf(current) + 1] ?? current;
  const start = (round: RoundName): void => {
    setGenerated(round === 'generated' ? FIRST_GENERATED : undefined);
    if (round !== 'generated') setQuery({ type: 'game', round, moves: [] });
  };
  const restart = (round: RoundName): void => {
    start(round);
    title.current?.focus({ preventScroll: true });
  };

  return (
    <div className={styles['game']} data-testid="game">
      <header className={styles['head']}>
        <h2 ref={title} tabIndex={-1}>
          {t('title')}
        </h2>
        <nav aria-label={t('rounds')}>
          {generated ? (
            <>
              <Button small look="outlined" data-testid="game-fixed" onClick={() => restart(query.round)}>
                {t('fixedRounds')}
              </Button>
              <RoundPicker id={generated} onChange={setGenerated} />
            </>
          ) : (
            ROUNDS.map((round) => (
              <Button
                key={round}
                small
                look={round === current ? 'primary' : 'outlined'}
                aria-pressed={round === current}
                data-testid={`game-round-${round}`}
                onClick={() => (round === 'generated' ? restart(round) : start(round))}
              >
                {t(`round.${round}`)}
              </Button>
            ))
          )}
        </nav>
        <Button small data-testid="game-leave" onClick={onLeave}>
          {t('leave')}
        </Button>
      </header>
      {generated ? (
        <GeneratedRound id={generated} onChange={setGenerated} />
      ) : (
        <FixedRound query={query} onQuery={setQuery} onAgain={() => restart(current)} onNext={() => restart(next)} />
      )}
    </div>
  );
}
