import type { Task, Text } from '#app/lessons/lesson.ts';

/** Returns the goal that stands below a task from its start. Other tasks name their goal only after a miss. */
export function shownGoalOf(task: Task): Text | undefined {
  return task.kind === 'deed' && task.title ? task.wanted : undefined;
}
