// Prepares the outline of the course, which the Learn page and the static contents page list.
import type { Example } from '#app/explainers/examples/example.ts';
import type { Explainer } from '#app/explainers/explainer.ts';
import type { Outline, OutlineExample, Topic } from '#app/explainers/outline.ts';
import { minutesOfDemo } from '#app/lectures/lecture.ts';
import { COURSE } from '#app/lessons/content/course.ts';
import { readExamples } from './example-files.ts';
import { readLessonItem } from './explainer-files.ts';

const exampleItem = ({ kind, id, title, about }: Example): OutlineExample => ({ kind, id, title, about });

function topicOf({ id, question, lesson, stops }: Explainer, lessonIds: readonly string[], examples: readonly Example[]): Topic {
  return {
    id,
    question,
    minutes: minutesOfDemo({ stops }),
    lessons: lessonIds.map(readLessonItem),
    borrowed: lessonIds.length === 0 ? readLessonItem(lesson.id) : undefined,
    examples: examples.filter(({ topic }) => topic === id).map(exampleItem),
  };
}

export function courseOutline(explainers: readonly Explainer[]): Outline {
  const examples = readExamples();
  return COURSE.map(({ title, topics, closing }) => ({
    title,
    topics: explainers.filter(({ id }) => id in topics).map((explainer) => topicOf(explainer, topics[explainer.id] ?? [], examples)),
    closing: closing.map(readLessonItem),
  }));
}
