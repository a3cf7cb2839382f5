import { useLesson } from '#app/lessons/state.ts';
import { isWatchingBrowser, showTerminal, uncoverTools } from './layout.ts';

/** Runs a lesson's command. Unless the lesson is built in, the command can read only the lesson's files and cannot write any. */
export async function runLessonCommand(command: string): Promise<void> {
  const { lesson, at } = useLesson.getState();
  const view = lesson?.tasks[at]?.view;
  if (!isWatchingBrowser()) showTerminal(true);
  // A task that has opened the inspector shows the command's effect there.
  if (!view?.explorer && !view?.tab) uncoverTools();

  const { start } = await import('./terminal/session.ts');
  start(command, lesson?.builtIn ? undefined : (lesson?.files.map(({ name }) => name) ?? []));
}
