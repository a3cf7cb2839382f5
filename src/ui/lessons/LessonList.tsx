import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { CHAPTERS, LESSONS } from '../../lessons/content/index.ts';
import type { Lesson } from '../../lessons/lesson.ts';
import { finishedLessons, unfinishedCluster } from '../../lessons/player.ts';
import { useLesson } from '../../lessons/state.ts';
import type { ClusterInfo } from '../../state/clusters/cluster.ts';
import { library } from '../../state/clusters/open.ts';
import { Dialog } from '../shared/Dialog.tsx';
import { Icon } from '../shared/Icon.tsx';
import { usePreferences } from '../shared/preferences.ts';
import styles from './Lessons.module.css';
import { startLesson } from './start.ts';

interface ItemProps {
  readonly lesson: Lesson;
  readonly finished: boolean;
  /** The index of the task at which the lesson continues. */
  readonly task: number;
  readonly onStart: (lesson: Lesson) => void;
}

function Item({ lesson, finished, task, onStart }: ItemProps): React.JSX.Element {
  const { t } = useTranslation(['lessons', 'work']);
  const language = usePreferences((state) => state.language);
  const isCurrent = useLesson((state) => state.lesson === lesson);
  return (
    <button
      type="button"
      className={styles['item']}
      aria-current={isCurrent || undefined}
      data-testid={`lesson-${lesson.id}`}
      onClick={() => onStart(lesson)}
    >
      {finished ? (
        <span className={styles['number']} role="img" aria-label={t('finished')}>
          <Icon name="check" />
        </span>
      ) : (
        <span className={styles['number']}>{LESSONS.indexOf(lesson) + 1}</span>
      )}
      <strong>{lesson.title[language]}</strong>
      <span className={styles['about']}>{lesson.about[language]}</span>
      {task > 0 && (
        <span className={styles['continue']}>{t('work:lesson.continueAt', { task: task + 1, tasks: lesson.tasks.length })}</span>
      )}
    </button>
  );
}

/** The course: a click starts or continues a lesson. */
export function LessonList({ onClose }: { readonly onClose: () => void }): React.JSX.Element {
  const { t } = useTranslation('lessons');
  const language = usePreferences((state) => state.language);
  const [finished] = useState(finishedLessons);
  const [clusters, setClusters] = useState<readonly ClusterInfo[]>([]);
  useEffect(() => void library.list().then(setClusters), []);
  const start = (lesson: Lesson): void => {
    onClose();
    void startLesson(lesson);
  };
  return (
    <Dialog size="broad" open onClose={onClose} title={t('title')} explain={t('explain')} testId="lesson-list">
      {CHAPTERS.map(({ title, lessons }) => (
        <section key={title.en} className={styles['chapter']}>
          <h3>{title[language]}</h3>
          <ol className={styles['list']} start={LESSONS.indexOf(lessons[0] as Lesson) + 1}>
            {lessons.map((lesson) => (
              <li key={lesson.id}>
                <Item
                  lesson={lesson}
                  finished={finished.has(lesson.id)}
                  task={unfinishedCluster(lesson, clusters)?.lesson?.task ?? 0}
                  onStart={start}
                />
              </li>
            ))}
          </ol>
        </section>
      ))}
    </Dialog>
  );
}
