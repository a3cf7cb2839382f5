import { useTranslation } from 'react-i18next';
import type { Explainer } from '#app/explainers/explainer.ts';
import { noteExplainerAnswer } from '#app/lessons/review/store.ts';
import { isEmbedded } from '#app/state/embed.ts';
import { chooseQuizOption, useReader } from '../../actions/reading/reader-state.ts';
import { lazyComponent } from '../../kit/lazy.tsx';
import { usePreferences } from '../../kit/preferences.ts';
import { Prose } from './Article.tsx';
import styles from './Reader.module.css';

const TopicEnd = lazyComponent(async () => (await import('../../kit/TopicEnd.tsx')).TopicEnd, { preload: false });

/** The closing question. Only the first answer counts, and the reader may then read about the other options. */
export function Quiz({ explainer }: { readonly explainer: Explainer }): React.JSX.Element {
  const { t } = useTranslation('explainer');
  const language = usePreferences((state) => state.language);
  const { id, quiz } = explainer;
  const isCheck = useReader(({ step }) => step === 'check');
  const chosenIndex = useReader((state) => state.quizOption);
  const chosen = quiz.options[chosenIndex ?? -1];
  const tone = chosen?.right ? 'good' : 'bad';

  function choose(index: number): void {
    const isRight = quiz.options[index]?.right === true;
    if (!chosen) noteExplainerAnswer(id, isRight);
    chooseQuizOption(index);
  }

  return (
    <div className={styles['quiz']} data-testid="explainer-quiz">
      <p>
        <Prose markup={quiz.ask[language]} />
      </p>
      {quiz.options.map((option, index) => (
        <button
          key={index}
          type="button"
          className={styles['option']}
          aria-pressed={option === chosen}
          data-tone={option === chosen ? tone : undefined}
          data-testid="explainer-option"
          onClick={() => choose(index)}
        >
          <Prose markup={option.text[language]} />
        </button>
      ))}
      <p role="status" data-testid="explainer-verdict">
        {chosen && <Prose markup={`**${t(chosen.right ? 'right' : 'wrong')}** ${chosen.because[language]}`} />}
      </p>
      {chosen && !isEmbedded && <p className={styles['aside']}>{t('inReview')}</p>}
      {isCheck && chosen && <TopicEnd topic={id} />}
    </div>
  );
}
