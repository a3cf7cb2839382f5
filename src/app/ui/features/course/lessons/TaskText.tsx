// The text of the open task: its heading, its situation and its goal.
import { useTranslation } from 'react-i18next';
import type { Task } from '#app/lessons/lesson.ts';
import styles from './Lessons.module.css';
import { shownGoalOf } from './shown-goal.ts';
import { Ask } from './TaskPanels.tsx';
import { Words } from './Words.tsx';

export function TaskText({ task, isSolved }: { readonly task: Task; readonly isSolved: boolean }): React.JSX.Element {
  const { t } = useTranslation('lessons');
  const goal = shownGoalOf(task);
  // The explanation of a finished task needs the room, unless the text is all that names the task.
  const needsRoom = task.title !== undefined || (task.kind === 'deed' && (task.predictions.length > 0 || task.checklist !== undefined));

  return (
    <>
      {task.title && (
        <h3 className={styles['title']} data-testid="lesson-task-title">
          <Words text={task.title} label />
        </h3>
      )}
      <p className={isSolved ? styles['past'] : undefined} hidden={isSolved && needsRoom}>
        <Ask asked={task} />
      </p>
      {goal && !isSolved && (
        <p className={styles['goal']} data-testid="lesson-goal">
          <strong>{t('goal')}</strong>
          <Words text={goal} label />
        </p>
      )}
    </>
  );
}
