import { useTranslation } from 'react-i18next';
import { type Outline, type OutlineChapter, lessonsIn } from '#app/explainers/outline.ts';
import { onCorePath, useOutlineSetting } from './context.ts';
import { DeeperLessons, LessonRows } from './LessonRows.tsx';
import { type CardLook, TopicCard } from './TopicCard.tsx';

/** A card has room for the descriptions of this many lessons. */
const DESCRIBED_MAX = 3;

export const chapterId = (index: number): string => `chapter-${index + 1}`;

function Tally({ chapter, look }: { readonly chapter: OutlineChapter; readonly look: CardLook }): React.ReactNode {
  const { t } = useTranslation('learn');
  const { progress: own } = useOutlineSetting();
  const progress = look === 'core' ? onCorePath(own) : own;
  const lessons = lessonsIn([chapter]);
  if (!progress || !lessons.some(({ id }) => progress.standings.has(id))) return null;

  const done = lessons.filter(({ id }) => progress.standings.get(id) === 'alone').length;
  return <span>{t('aloneCount', { done, total: lessons.length })}</span>;
}

/** The topics by chapter. Small chapters share a row. */
export function Chapters({ outline, look }: { readonly outline: Outline; readonly look: CardLook }): React.JSX.Element {
  const { t } = useTranslation('learn');
  const { language } = useOutlineSetting();
  return (
    <div className="outline-chapters" data-look={look}>
      {outline.map((chapter, index) => (
        <section key={chapter.title.en} id={look === 'all' ? chapterId(index) : undefined} className="outline-chapter">
          <div className="outline-chapter-head">
            <h3>{chapter.title[language]}</h3>
            <Tally chapter={chapter} look={look} />
          </div>
          <ul>
            {chapter.topics.map((topic) => (
              <TopicCard key={topic.id} topic={topic} look={look} />
            ))}
            {look !== 'present' && chapter.closing.length > 0 && (
              <li className="outline-card" data-closing>
                <strong>{t('closing')}</strong>
                <LessonRows
                  lessons={chapter.closing}
                  testIdPrefix={look === 'core' ? 'core' : 'lesson'}
                  hasDescriptions={chapter.closing.length <= DESCRIBED_MAX}
                />
                <DeeperLessons lessons={chapter.deeperClosing} />
              </li>
            )}
          </ul>
        </section>
      ))}
    </div>
  );
}
