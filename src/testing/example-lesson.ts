import { readFileSync } from 'node:fs';

const MANUAL = readFileSync(new URL('../../docs/en/teacher/writing-lessons.md', import.meta.url), 'utf8');

/** The first lesson in the manual. */
export const EXAMPLE_LESSON = /```yaml\n(.*?)```/s.exec(MANUAL)?.[1] ?? '';

/** The manual's question with an experiment, which can follow the tasks of that lesson. */
export const EXAMPLE_QUESTION = /## Experiments.*?```yaml\n(.*?)```/s.exec(MANUAL)?.[1] ?? '';

/** The manual's lesson whose task is a seat. */
export const EXAMPLE_SEAT_LESSON = /## Seats.*?```yaml\n(.*?)```/s.exec(MANUAL)?.[1] ?? '';

/** A short lesson with a question. Fixtures name it by the hash of this exact text. */
export const QUIZ_LESSON = `
id: quiz
title: Quiz
cluster: {nodes: 1, addons: []}
setup:
  - run: kubectl create configmap first
tasks:
  - {ask: Which?, options: [{text: No}, {text: Yes, right: true}]}
  - ask: Make another.
    goal: {objects: {kind: configmaps, name: second}}
    solution: {run: kubectl create configmap second}
`;
