import { useTranslation } from 'react-i18next';
import type { ChapterMark } from '#protocol/index.ts';
import { useDemo } from '#app/state/demo.ts';
import { type Hands, canVoteAgain, optionsOf, totalOf } from '#app/scenes/story/hands.ts';
import type { Cursor } from '#app/scenes/story/stops.ts';
import { demoText } from '../../actions/demos/chapters.ts';
import { Button } from '../../kit/Button.tsx';
import { Icon } from '../../kit/Icon.tsx';
import { KeyHint } from '../../kit/KeyHint.tsx';
import { voteAgain } from './keys.ts';
import styles from './Tally.module.css';

interface TallyProps {
  readonly mark: ChapterMark | undefined;
  readonly cursor: Cursor;
  readonly showsRight: boolean;
}

const shareOf = (count: number, counts: Hands['counts'] | undefined): string => `${(100 * count) / (totalOf(counts) || 1)}%`;

/** A question's options, each with its number of hands and a bar for its share. At the question, a hint names the keys. */
export function Tally({ mark, cursor, showsRight }: TallyProps): React.ReactNode {
  const { t } = useTranslation('demos');
  const hands = useDemo((state) => state.hands[cursor.index]);
  const options = optionsOf(mark);
  const [first, second = first] = options;
  if (!first) return null;
  const { counts, firstCounts } = hands ?? {};
  return (
    <>
      <ul className={styles['tally']} aria-label={t('hands.label')} data-testid="demo-tally">
        {options.map(({ index, letter, text }) => {
          const [count, firstCount] = [counts?.[index] ?? 0, firstCounts?.[index] ?? 0];
          const isRight = showsRight && index === mark?.right;
          return (
            <li
              key={letter}
              style={{ '--share': shareOf(count, counts), '--first-share': shareOf(firstCount, firstCounts) } as React.CSSProperties}
              data-testid="demo-option"
              data-voted-twice={firstCounts ? true : undefined}
              data-active={(cursor.phase === 'question' && hands?.active === index) || undefined}
              data-right={isRight || undefined}
            >
              <b>{letter}</b>
              <span className={styles['text']} data-testid={isRight && !mark?.answer ? 'demo-answer' : undefined}>
                {demoText(text)}
              </span>
              {isRight && (
                <span className={styles['check']} role="img" aria-label={t('hands.right')}>
                  <Icon name="check" size={14} />
                </span>
              )}
              {hands && (
                <span className={styles['counts']}>
                  {firstCounts && (
                    <span className={styles['first']} title={t('hands.firstVote')} data-testid="demo-hands-first">
                      {firstCount}
                    </span>
                  )}
                  <b className={styles['hands']} data-testid="demo-hands">
                    {count}
                  </b>
                </span>
              )}
            </li>
          );
        })}
      </ul>
      {cursor.phase === 'question' && (
        <p className={styles['hint']} data-auto-hide>
          {t('hands.hint', { example: `${first.letter}12 ${second?.letter}7` })}
          {canVoteAgain(hands) && (
            <Button small look="outlined" data-testid="demo-vote-again" onClick={voteAgain}>
              {t('hands.again')} <KeyHint bare keys="V" />
            </Button>
          )}
        </p>
      )}
    </>
  );
}
