import { isHidden, isInTest, useLesson } from '#app/lessons/state.ts';
import type { ShownAnswer } from '../../actions/files/answers.ts';
import styles from './AnswerStrip.module.css';

/** Shows kubectl's output during a task: without advice, and folded into one line unless the student needs to read it. */
export function PlainOutput({ answer: { lines, dryRun } }: { readonly answer: ShownAnswer }): React.ReactNode {
  const isRefused = lines.some(({ problem }) => problem);
  const isOpen = (useLesson(isInTest) && isRefused) || dryRun;
  // The task's card quotes a refusal. Under any other miss the file needs the room, and the terminal has the output.
  const givesWay = useLesson((state) => state.feedback?.state === 'missed' && !state.solved && !isHidden(state, 'terminal'));
  if (!isOpen && (isRefused || givesWay)) return undefined;

  return (
    <details className={styles['plain']} open={isOpen} data-testid="answer">
      <summary>{lines.map(({ text }) => text).join('\n')}</summary>
    </details>
  );
}
