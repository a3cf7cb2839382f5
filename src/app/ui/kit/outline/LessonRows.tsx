import { useTranslation } from 'react-i18next';
import type { OutlineItem } from '#app/explainers/outline.ts';
import { CORE_PATH } from '#app/lessons/content/course.ts';
import { isFinished, useOutlineSetting } from './context.ts';

/** Shows the lesson's standing, and until it is finished its place on the core path. */
function Mark({ id }: { readonly id: string }): React.JSX.Element {
  const { t } = useTranslation('learn');
  const { progress } = useOutlineSetting();
  const isNext = progress?.next?.kind === 'practise' && progress.next.lesson === id;
  const state = progress?.standings.get(id) ?? (isNext ? 'next' : undefined);

  if (isFinished(progress, id)) return <span className="outline-mark" data-state={state} role="img" aria-label={t('finished')} />;
  return (
    <span className="outline-mark" data-state={state}>
      {CORE_PATH.includes(id) && CORE_PATH.indexOf(id) + 1}
    </span>
  );
}

function Standing({ id }: { readonly id: string }): React.ReactNode {
  const { t } = useTranslation('learn');
  const { progress } = useOutlineSetting();
  const standing = progress?.standings.get(id);
  const place = progress?.places.get(id);

  const words = [
    standing && standing !== 'finished' && !(standing === 'started' && place) && t(`standing.${standing}`),
    place && t('continueAt', { replace: place }),
  ].filter(Boolean);
  return words.length > 0 && <small data-state={standing}>{words.join(' · ')}</small>;
}

interface LessonRowsProps {
  readonly lessons: readonly OutlineItem[];
  /** A lesson may be listed more than once, and has another test id in each list. */
  readonly testIdPrefix: 'core' | 'lesson' | 'borrowed' | 'linked';
  readonly hasDescriptions?: boolean;
}

export function LessonRows({ lessons, testIdPrefix, hasDescriptions }: LessonRowsProps): React.JSX.Element {
  const { language, links } = useOutlineSetting();
  return (
    <ol className="outline-lessons">
      {lessons.map(({ id, title, about }) => (
        <li key={id}>
          <a href={links.page({ lesson: id })} title={about[language]} data-testid={`${testIdPrefix}-${id}`}>
            <Mark id={id} />
            <span>
              {title[language]} <Standing id={id} />
              {hasDescriptions && <small className="outline-about">{about[language]}</small>}
            </span>
          </a>
        </li>
      ))}
    </ol>
  );
}

/** The lessons that the core path leaves out. */
export function DeeperLessons({ lessons = [] }: { readonly lessons: readonly OutlineItem[] | undefined }): React.ReactNode {
  const { t } = useTranslation('learn');
  if (lessons.length === 0) return undefined;

  return (
    <div className="outline-deeper">
      <small>{t('goDeeper')}</small>
      <LessonRows lessons={lessons} testIdPrefix="core" />
    </div>
  );
}
