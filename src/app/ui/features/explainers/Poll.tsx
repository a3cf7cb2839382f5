// A stop's question, which is asked before its paragraph and its result are shown.
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Stop } from '#app/explainers/explainer.ts';
import { usePreferences } from '../../kit/preferences.ts';
import { Prose } from './Article.tsx';
import styles from './Reader.module.css';
import { answerPoll } from '../../actions/reading/reader.ts';
import { useReader } from '../../actions/reading/reader-state.ts';
import { useHasPlayed } from './useHasPlayed.ts';

interface PollProps {
  readonly poll: NonNullable<Stop['poll']>;
  /** The index of the paragraph. */
  readonly index: number;
}

export function PollCard({ poll, index }: PollProps): React.JSX.Element {
  const { t } = useTranslation('explainer');
  const language = usePreferences((state) => state.language);

  function answer({ currentTarget }: React.MouseEvent, option: number | undefined): void {
    // The card is about to go, and the keyboard must stay in its paragraph.
    const paragraph = currentTarget.closest<HTMLElement>('[data-paragraph]');
    answerPoll(index, option);
    paragraph?.focus({ preventScroll: true });
  }

  return (
    <div className={styles['poll']} role="group" aria-label={t('guess')} data-testid="explainer-poll">
      <p>
        <b>{t('guess')}</b> <Prose markup={poll.question[language]} />
      </p>
      {poll.options.map((text, option) => (
        <button
          key={option}
          type="button"
          className={styles['option']}
          data-testid="poll-option"
          onClick={(event) => answer(event, option)}
        >
          <Prose markup={text[language]} />
        </button>
      ))}
      <button type="button" className={styles['skip']} data-testid="poll-skip" onClick={(event) => answer(event, undefined)}>
        {t('skipPoll')}
      </button>
    </div>
  );
}

/** A guess is judged only once its step has played, so that the picture is the first to tell. */
export function PollVerdict({ poll: { question, options, right, whyNot }, index }: PollProps): React.ReactNode {
  const { t } = useTranslation('explainer');
  const language = usePreferences((state) => state.language);
  const chosen = useReader(({ guesses }) => guesses[index]);
  // The question was about the stop's own actions, and its answer would contradict another choice.
  const isOtherChoice = useReader(({ paragraph, branch }) => paragraph === index && branch > 0);
  const hasPlayed = useHasPlayed(index);
  const [isJudged, setIsJudged] = useState(false);
  if (chosen === undefined) return undefined;

  // The verdict stays while the reader plays the step again.
  if (hasPlayed && !isJudged) setIsJudged(true);
  if (!isJudged)
    return (
      <p className={styles['guess']} data-tone="now" data-testid="poll-guess">
        <Prose markup={question[language]} />
        <span>
          <b>{t('guessed')}</b> <Prose markup={options[chosen]?.[language] ?? ''} />
        </span>
      </p>
    );

  const isRight = chosen === right;
  return (
    <p
      role="status"
      className={styles['guess']}
      data-tone={isRight ? 'good' : 'warn'}
      data-withheld={isOtherChoice || undefined}
      data-testid="poll-verdict"
    >
      <Prose markup={question[language]} />
      {!isRight && (
        <span>
          <b>{t('guessed')}</b> <Prose markup={options[chosen]?.[language] ?? ''} />
          <span data-testid="poll-because">
            <Prose markup={whyNot[chosen < right ? chosen : chosen - 1]?.[language] ?? ''} />
          </span>
        </span>
      )}
      <span>
        <b>{t(isRight ? 'guessedRight' : 'guessedWrong')}</b> <Prose markup={options[right]?.[language] ?? ''} />
      </span>
    </p>
  );
}
