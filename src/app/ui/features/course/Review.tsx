import './texts.ts';
import '../../kit/texts/path.ts';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { EXPLAINER_IDS } from '#app/explainers/contents.ts';
import type { CheckCase, Explainer } from '#app/explainers/explainer.ts';
import { loadExplainer } from '#app/explainers/load.ts';
import { inEachLanguage } from '#app/i18n/in-each-language.ts';
import type { Lesson, Prediction, Text } from '#app/lessons/lesson.ts';
import { latestLessonFor, lessonFor, loadRevisions } from '#app/lessons/lookup.ts';
import { type Card, keyOf } from '#app/lessons/review/cards.ts';
import { mentionedFiles } from '#app/lessons/review/files.ts';
import { caseIndexOf, explainerIdOf, noteReview, storedCards } from '#app/lessons/review/store.ts';
import { cardTitle, numberRepeats } from '#app/lessons/review/titles.ts';
import { variantId } from '#app/lessons/variant.ts';
import type { ClusterInfo } from '#app/state/clusters/cluster.ts';
import { explainerAddress } from '#app/state/reading.ts';
import type { FileText } from '#protocol/index.ts';
import { Button } from '../../kit/Button.tsx';
import { usePreferences } from '../../kit/preferences.ts';
import styles from './Course.module.css';
import { FileQuote } from './lessons/FileQuote.tsx';
import lessonStyles from './lessons/Lessons.module.css';
import { Options, Verdict } from './lessons/TaskPanels.tsx';
import { Words } from './lessons/Words.tsx';
import { listClusters } from '#app/lessons/saved-clusters.ts';
import { reportFailure } from '../../actions/files/actions.ts';

type Start = (lesson: Lesson) => void;

interface QuestionProps {
  readonly card: Card;
  readonly prediction: Prediction;
  /** The files that the question mentions. */
  readonly files?: readonly FileText[] | undefined;
}

/** An explainer's names link to its picture, which is not here. */
const withoutLinks = (text: Text): Text => inEachLanguage((language) => text[language].replaceAll(/\[([^\]]+)\]\([^)]+\)/g, '$1'));

function Question({ card, prediction, files }: QuestionProps): React.JSX.Element {
  const [chosen, setChosen] = useState<number>();
  const option = prediction.options[chosen ?? -1];
  const choose = (index: number): void => {
    if (option) return;
    setChosen(index);
    noteReview(card, prediction.options[index]?.right === true);
  };
  return (
    <div className={lessonStyles['task']} aria-live="polite">
      <p>
        <Words text={prediction.ask} label />
      </p>
      {files?.map((file) => (
        <FileQuote key={file.name} file={file} startsOpen />
      ))}
      <Options choice={prediction} seed={String(card.dueAt + card.reviews)} chosen={chosen} testId="review-option" onChoose={choose} />
      {option && <Verdict option={option} options={prediction.options} />}
    </div>
  );
}

/** A case of a check is passed with the right prediction and the right reason. Both are judged only once both are chosen. */
function CaseQuestion({ card, asked }: { readonly card: Card; readonly asked: CheckCase }): React.JSX.Element {
  const { t } = useTranslation('path');
  const [chosen, setChosen] = useState<number>();
  const [reason, setReason] = useState<number>();
  const { situation, prediction, reasons, branch } = asked;
  const [option, chosenReason] = [prediction.options[chosen ?? -1], reasons[reason ?? -1]];
  const seed = String(card.dueAt + card.reviews);

  function chooseReason(index: number): void {
    if (chosenReason) return;
    setReason(index);
    noteReview(card, option?.right === true && reasons[index]?.right === true);
  }

  return (
    <div className={lessonStyles['task']} aria-live="polite">
      <p>
        <Words text={withoutLinks(situation)} label /> <Words text={withoutLinks(prediction.ask)} label />
      </p>
      {branch.lines && <pre>{branch.lines}</pre>}
      <Options
        choice={{ ...prediction, shuffle: true }}
        {...{ seed, chosen }}
        testId="review-option"
        onChoose={(index) => chosenReason ?? setChosen(index)}
      />
      {option && chosenReason && <Verdict option={option} options={prediction.options} />}
      {option && (
        <>
          <p>{t('check.why')}</p>
          <Options
            choice={{ options: reasons, shuffle: true }}
            seed={seed}
            chosen={reason}
            testId="review-reason"
            onChoose={chooseReason}
          />
        </>
      )}
      {chosenReason && <Verdict option={chosenReason} options={reasons} />}
    </div>
  );
}

interface EntryProps {
  readonly card: Card;
  readonly title: React.ReactNode;
  /** Without a question, the card's button calls `onStart`. */
  readonly question: React.ReactNode;
  readonly onStart?: () => void;
}

function Entry({ card, title, question, onStart }: EntryProps): React.JSX.Element {
  const { t } = useTranslation('course');
  const language = usePreferences((state) => state.language);
  const [isDue] = useState(() => card.dueAt <= Date.now());
  const [isOpen, setOpen] = useState(isDue);
  return (
    <section className={styles['chapter']} data-testid="review-card" data-due={isDue}>
      <h3>{title}</h3>
      <div className={styles['row']}>
        {isDue ? t('review.due') : t('review.dueOn', { date: new Date(card.dueAt).toLocaleDateString(language, { dateStyle: 'long' }) })}
        {!(question && isOpen) && (
          <Button look={isDue ? 'primary' : 'outlined'} data-testid="review-start" onClick={() => (question ? setOpen(true) : onStart?.())}>
            {t(question ? 'review.answer' : 'review.variant')}
          </Button>
        )}
      </div>
      {isOpen && question}
    </section>
  );
}

interface LessonCard {
  readonly card: Card;
  readonly lesson: Lesson;
  readonly prediction: Prediction | undefined;
}

/** Returns undefined if the card's lesson or question is unknown. A teacher's lesson is found through the student's cluster of it. */
function findLessonCard(card: Card, clusters: readonly ClusterInfo[]): LessonCard | undefined {
  const source = clusters.find(({ lesson }) => lesson?.id === card.lesson)?.lesson?.source;
  const lesson =
    card.task === undefined
      ? latestLessonFor({ id: variantId(card.lesson, card.reviews + 1), task: 0, source })
      : lessonFor({ id: card.lesson, revision: card.revision, task: 0, source });
  const task = lesson?.tasks[card.task ?? -1];
  const prediction = task?.kind === 'deed' ? task.predictions[card.prediction ?? -1] : undefined;
  return lesson && (card.task === undefined || prediction) ? { card, lesson, prediction } : undefined;
}

function LessonEntry({
  card,
  lesson,
  prediction,
  title,
  onStart,
}: LessonCard & { readonly title: React.ReactNode; readonly onStart: Start }): React.JSX.Element {
  const files = prediction && mentionedFiles(lesson, card.task ?? 0, prediction);
  const question = prediction && <Question {...{ card, prediction, files }} />;
  return <Entry card={card} title={title} question={question} onStart={() => onStart(lesson)} />;
}

function ExplainerEntry({ card, id }: { readonly card: Card; readonly id: string }): React.ReactNode {
  const { t } = useTranslation('course');
  const language = usePreferences((state) => state.language);
  const [explainer, setExplainer] = useState<Explainer | 'notLoaded'>();
  useEffect(() => {
    // A progress file of a later release may name an explainer that this one lacks.
    if (EXPLAINER_IDS.includes(id)) loadExplainer(id).then(setExplainer, () => setExplainer('notLoaded'));
  }, [id]);

  if (!explainer) return null;
  if (explainer === 'notLoaded') return <p className={styles['note']}>{t('review.notLoaded', { id })}</p>;

  const link = (
    <a className={styles['explainerLink']} href={explainerAddress(id).href} data-testid="review-explainer">
      {explainer.question[language]}
    </a>
  );
  const asked = explainer.cases?.[caseIndexOf(card) ?? -1];
  const question = asked ? (
    <CaseQuestion card={card} asked={asked} />
  ) : (
    <Question card={card} prediction={{ ...explainer.quiz, shuffle: true }} />
  );
  return <Entry card={card} title={link} question={question} />;
}

/** Missed predictions, the questions of explainers and variants of finished challenges, in the order in which they are due. */
export function Review({ onStart }: { readonly onStart: Start }): React.JSX.Element {
  const { t } = useTranslation('course');
  const language = usePreferences((state) => state.language);
  const [cards] = useState(() => storedCards().toSorted((a, b) => a.dueAt - b.dueAt));
  const [clusters, setClusters] = useState<readonly ClusterInfo[]>([]);
  useEffect(() => {
    const named = cards.map(({ lesson, revision }) => ({ id: lesson, revision }));
    void loadRevisions(named).catch(reportFailure).then(listClusters).then(setClusters);
  }, [cards]);

  const lessonCards = cards.filter((card) => explainerIdOf(card) === undefined).flatMap((card) => findLessonCard(card, clusters) ?? []);
  const plainTitles = lessonCards.map(({ card, lesson }) => cardTitle(card, lesson, language, t));
  const titles = numberRepeats(plainTitles, t);

  return (
    <div className={styles['review']} data-testid="review">
      <p className={styles['note']}>{t(cards.length > 0 ? 'review.explain' : 'review.empty')}</p>
      {cards.map((card) => {
        const id = explainerIdOf(card);
        if (id !== undefined) return <ExplainerEntry key={keyOf(card)} card={card} id={id} />;

        const index = lessonCards.findIndex((each) => each.card === card);
        const found = lessonCards[index];
        return found && <LessonEntry key={keyOf(card)} {...found} title={titles[index]} onStart={onStart} />;
      })}
    </div>
  );
}
