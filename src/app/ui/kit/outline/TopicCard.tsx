import { type ComponentProps, use } from 'react';
import { useTranslation } from 'react-i18next';
import { linkParametersOf } from '#app/explainers/examples/example.ts';
import type { OutlineItem, Topic } from '#app/explainers/outline.ts';
import { type OutlineProgress, TickContext, isFinished, onCorePath, useOutlineSetting } from './context.ts';
import { DeeperLessons, LessonRows } from './LessonRows.tsx';

/** `core` lists only the three steps, and `all` also the topic's other material. `present` is a teacher's card. */
export type CardLook = 'core' | 'all' | 'present';

type StepState = 'done' | 'helped' | 'started' | undefined;

interface StepProps extends ComponentProps<'a'> {
  readonly topic: Topic;
  readonly step: string;
  readonly state?: StepState;
  /** Whether the step has a mark for the learner's progress. */
  readonly isMarked?: boolean;
}

function Step({ topic, step, state, isMarked, ...link }: StepProps): React.JSX.Element {
  const { t } = useTranslation('learn');
  const { language, progress } = useOutlineSetting();
  const name = t('stepOf', { step, question: topic.question[language] });
  return (
    <a {...link} aria-label={state === 'done' ? `${name} (${t('done')})` : name} data-state={state}>
      {isMarked && progress && <span className="outline-dot" data-state={state} />}
      {step}
    </a>
  );
}

function practiceState(lessons: readonly OutlineItem[], progress: OutlineProgress | undefined): StepState {
  if (lessons.every(({ id }) => progress?.standings.get(id) === 'alone')) return 'done';
  if (lessons.every(({ id }) => isFinished(progress, id))) return 'helped';
  return lessons.some(({ id }) => progress?.standings.has(id)) ? 'started' : undefined;
}

const lessonsOf = ({ lessons, borrowed }: Topic): readonly OutlineItem[] => (borrowed ? [borrowed] : lessons);

function Steps({ topic, isWhole }: { readonly topic: Topic; readonly isWhole: boolean }): React.JSX.Element {
  const { t } = useTranslation('learn');
  const { links, progress: own } = useOutlineSetting();
  const progress = isWhole ? own : onCorePath(own);
  const { id } = topic;

  const lessons = lessonsOf(topic);
  const open = lessons.filter((lesson) => !isFinished(progress, lesson.id));
  const next = open[0] ?? lessons.find((lesson) => progress?.standings.get(lesson.id) !== 'alone') ?? lessons[0];
  const count = { done: lessons.length - open.length, total: lessons.length };

  return (
    <div className="outline-steps">
      <Step
        topic={topic}
        step={t('read')}
        state={progress?.read.has(id) ? 'done' : undefined}
        isMarked
        href={links.explainer(id, 'read')}
        target={links.target}
        data-testid={isWhole ? `read-${id}` : undefined}
      />
      <Step
        topic={topic}
        step={progress ? t('practiseCount', count) : t('practise')}
        state={practiceState(lessons, progress)}
        isMarked
        href={links.page({ lesson: next?.id ?? '' })}
      />
      <Step
        topic={topic}
        step={t('check')}
        state={progress?.checked.has(id) ? 'done' : undefined}
        isMarked
        href={links.explainer(id, 'check')}
        target={links.target}
      />
    </div>
  );
}

function Material({ topic }: { readonly topic: Topic }): React.JSX.Element {
  const { t } = useTranslation('learn');
  const { language, links } = useOutlineSetting();

  return (
    <div className="outline-material">
      <Step topic={topic} step={t('present')} href={links.page({ demo: topic.id, presenter: 'on' })} data-testid={`demo-${topic.id}`} />
      {topic.examples.map((example) => (
        <a key={`${example.kind} ${example.id}`} href={links.page(linkParametersOf(example))} title={example.about[language]}>
          {t('example', { title: example.title[language] })}
        </a>
      ))}
    </div>
  );
}

function Face({ topic, ...link }: ComponentProps<'a'> & { readonly topic: Topic }): React.JSX.Element {
  const { language, links } = useOutlineSetting();
  return (
    <a {...link} className="outline-face" data-id={topic.id}>
      <img src={links.still(topic.id)} alt="" loading="lazy" decoding="async" />
      <strong>{topic.question[language]}</strong>
    </a>
  );
}

function Tick({ topic }: { readonly topic: Topic }): React.ReactNode {
  const { t } = useTranslation('learn');
  const { language } = useOutlineSetting();
  const ticks = use(TickContext);
  if (!ticks) return undefined;

  return (
    <label className="outline-tick">
      <input
        type="checkbox"
        checked={ticks.ticked.includes(topic.id)}
        aria-label={t('addToLecture', { title: topic.question[language] })}
        data-testid={`lecture-tick-${topic.id}`}
        onChange={() => ticks.toggle(topic.id)}
      />
    </label>
  );
}

export function TopicCard({ topic, look }: { readonly topic: Topic; readonly look: CardLook }): React.JSX.Element {
  const { t } = useTranslation('learn');
  const { links } = useOutlineSetting();
  const { id, borrowed } = topic;

  if (look === 'present')
    return (
      <li className="outline-card">
        <Tick topic={topic} />
        <Face topic={topic} href={links.page({ demo: id })} data-testid={`demo-${id}`} />
        <div className="outline-steps">
          <Step topic={topic} step={t('present')} href={links.page({ demo: id })} tabIndex={-1} />
          <Step topic={topic} step={t('read')} href={links.explainer(id, 'read')} target={links.target} data-testid={`read-${id}`} />
          <span className="outline-minutes">{t('minutes', { minutes: topic.minutes })}</span>
        </div>
      </li>
    );

  // The keyboard skips the picture, because the step Read has the same address.
  const isWhole = look === 'all';
  return (
    <li className="outline-card">
      <Face
        topic={topic}
        href={links.explainer(id, 'read')}
        target={links.target}
        tabIndex={-1}
        data-testid={isWhole ? 'explained-item' : undefined}
      />
      <Steps topic={topic} isWhole={isWhole} />
      <LessonRows lessons={lessonsOf(topic)} testIdPrefix={borrowed ? 'borrowed' : isWhole ? 'lesson' : 'core'} />
      <DeeperLessons lessons={topic.deeper} />
      {isWhole && <Material topic={topic} />}
    </li>
  );
}
