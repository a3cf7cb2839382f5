import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { LESSONS } from '../../lessons/content/index.ts';
import type { Deed, Lesson, Look, Question } from '../../lessons/lesson.ts';
import { askHint, choose } from '../../lessons/player.ts';
import { useLesson } from '../../lessons/state.ts';
import { useScheduling } from '../../state/scheduling.ts';
import { showView } from '../../state/views.ts';
import { Button, IconButton } from '../shared/Button.tsx';
import { Icon } from '../shared/Icon.tsx';
import { usePreferences } from '../shared/preferences.ts';
import { makeRoomForLesson } from '../frame/layout.ts';
import styles from './Lessons.module.css';
import { goOn, leaveLesson, showSolution, startLesson } from './start.ts';
import { Words } from './Words.tsx';

function Progress({ lesson, at }: { readonly lesson: Lesson; readonly at: number }): React.JSX.Element {
  const { t } = useTranslation('lessons');
  const task = Math.min(Math.max(at, 0) + 1, lesson.tasks.length);
  return (
    <div className={styles['progress']}>
      <p>{t('progress', { task, count: lesson.tasks.length })}</p>
      <div className={styles['bars']} aria-hidden="true">
        {lesson.tasks.map(({ ask }, index) => (
          <span key={ask.en} data-state={index < at ? 'done' : index === at ? 'now' : undefined} />
        ))}
      </div>
    </div>
  );
}

/** Shows a finished task's explanation and the button to continue. */
function Learned({ children, onNext }: { readonly children: React.ReactNode; readonly onNext: () => void }): React.JSX.Element {
  const { t } = useTranslation('lessons');
  return (
    <div className={styles['learned']} data-testid="lesson-learned">
      <p>
        <Icon name="check" />
        {children}
      </p>
      <Button look="primary" data-testid="lesson-next" onClick={onNext}>
        {t('next')}
      </Button>
    </div>
  );
}

/** Offers help in two steps, so that learners can still work it out themselves. */
function Help({ task, hinted }: { readonly task: Deed | Look; readonly hinted: boolean }): React.JSX.Element {
  const { t } = useTranslation('lessons');
  if (task.hint && !hinted)
    return (
      <div className={styles['help']}>
        <Button look="outlined" data-testid="lesson-hint" onClick={askHint}>
          {t('hint')}
        </Button>
      </div>
    );
  return (
    <div className={styles['learned']}>
      {task.hint && (
        <p>
          <Words text={task.hint} />
        </p>
      )}
      {task.kind === 'deed' && task.solution && (
        <Button look="outlined" data-testid="lesson-show" onClick={() => void showSolution()}>
          {t('show')}
        </Button>
      )}
    </div>
  );
}

function Options({ task, chosen }: { readonly task: Question; readonly chosen: number | undefined }): React.JSX.Element {
  const because = task.options[chosen ?? -1]?.because;
  return (
    <div className={styles['help']}>
      {task.options.map(({ text }, index) => (
        <Button
          key={text.en}
          look="outlined"
          aria-pressed={index === chosen}
          data-testid={`lesson-option-${index}`}
          onClick={() => choose(index)}
        >
          <Words text={text} />
        </Button>
      ))}
      {because && (
        <p>
          <Words text={because} />
        </p>
      )}
    </div>
  );
}

function Over({ lesson }: { readonly lesson: Lesson }): React.JSX.Element {
  const { t } = useTranslation('lessons');
  const language = usePreferences((state) => state.language);
  const following = LESSONS[LESSONS.indexOf(lesson) + 1];
  return (
    <>
      <p>{following ? t('over', { title: lesson.title[language] }) : t('allDone')}</p>
      <div className={styles['help']}>
        {following && (
          <Button look="primary" data-testid="lesson-following" onClick={() => void startLesson(following)}>
            {t('nextLesson', { title: following.title[language] })}
          </Button>
        )}
        <Button look="outlined" onClick={() => void leaveLesson()}>
          {t('leave')}
        </Button>
      </div>
    </>
  );
}

/** The lesson strip above the views: the task on the left, and help or the final explanation on the right. */
export function LessonStrip(): React.JSX.Element | null {
  const { t } = useTranslation('lessons');
  const language = usePreferences((state) => state.language);
  const { lesson, at, hinted, solved, chosen } = useLesson();
  const place = useRef<HTMLDivElement>(null);
  useEffect(() => {
    makeRoomForLesson(true);
    return () => makeRoomForLesson(false);
  }, []);
  useEffect(() => {
    // A link to a scheduling decision keeps its view.
    if (lesson && !useScheduling.getState().open) showView(lesson.view);
  }, [lesson]);
  useEffect(() => {
    // The button that had the focus is gone.
    if (document.activeElement === document.body) place.current?.focus();
  }, [at, hinted, solved]);
  if (!lesson) return null;
  const task = lesson.tasks[at];
  const answer = task?.kind === 'question' ? task.options[chosen ?? -1] : undefined;
  const said = task?.kind === 'question' ? answer?.because : task?.learned;
  return (
    <div className={styles['strip']} data-testid="lesson">
      <Progress lesson={lesson} at={at} />
      <div
        ref={place}
        className={styles['task']}
        data-solved={(solved && said !== undefined) || undefined}
        tabIndex={-1}
        aria-live="polite"
      >
        {task && (
          <p className={solved ? styles['past'] : undefined}>
            <Words text={task.ask} />
          </p>
        )}
        {at < 0 && <p>{t('preparing', { title: lesson.title[language] })}</p>}
        {at === lesson.tasks.length && <Over lesson={lesson} />}
        {solved && said && (
          <Learned onNext={goOn}>
            {answer && <strong>{t('answer', { text: answer.text[language] })}</strong>}
            <Words text={said} />
          </Learned>
        )}
        {task && !solved && (task.kind === 'question' ? <Options task={task} chosen={chosen} /> : <Help task={task} hinted={hinted} />)}
      </div>
      <IconButton icon="close" label={t('leave')} data-testid="lesson-leave" onClick={() => void leaveLesson()} />
    </div>
  );
}
