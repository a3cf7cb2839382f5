import { describe, expect, test } from 'vitest';
import { CORE_PATH } from '#app/lessons/content/course.ts';
import type { Text } from '#app/lessons/lesson.ts';
import { inEachLanguage } from '#app/i18n/in-each-language.ts';
import { earlyTerms, earlyUsesOnCorePath, placeName, readPassages, termsKnownAt, unexplainedTerms } from './path-terms.ts';
import { type Passage, corePathPassages } from './path-texts.ts';

describe('a term is introduced', () => {
  const NONE: ReadonlySet<string> = new Set();
  const both = (text: string): Text => inEachLanguage(() => text);
  const passage = (parts: Partial<Passage>): Passage => ({
    place: { topic: 'pod', stop: 1 },
    part: 'text',
    prose: [],
    beside: [],
    ...parts,
  });
  const earlyIn = (...passages: Passage[]): readonly string[] =>
    readPassages(passages).flatMap(({ earlyUses }) => earlyUses.flatMap(({ terms }) => terms));

  test('from the sentence that marks it', () => {
    expect(earlyTerms('A machine is a **node**. Two nodes are enough.', NONE)).toEqual([]);
    expect(earlyTerms('Two nodes are enough. A machine is a **node**.', NONE)).toEqual(['node']);
    expect(earlyTerms('两个节点就够了。机器叫**节点**。', NONE)).toEqual(['node']);
  });

  test('not by a link or a command, while a line of YAML may use any', () => {
    expect(earlyTerms('See [the pod](newPods) with `kubectl get`, and write `type: NodePort`.', NONE)).toEqual(['pod', 'kubectl']);
  });

  test('in each language separately', () => {
    const marked = passage({ prose: [{ ...both('This is a **pod**.'), 'zh-CN': '就是它。' }] });
    expect(earlyIn(marked, passage({ prose: [both('Pod')] }))).toEqual(['pod']);
  });

  test('not by a hint, which a student may never open', () => {
    expect(earlyIn(passage({ beside: [both('**etcd**')] }), passage({ prose: [both('etcd')] }))).toEqual(['etcd', 'etcd', 'etcd', 'etcd']);
  });
});

test('the walk covers every core lesson in order, between its topic’s answer and quiz', () => {
  const places = corePathPassages().map(({ place }) => place);
  expect([...new Set(places.flatMap((place) => ('lesson' in place ? place.lesson : [])))]).toEqual(CORE_PATH);

  const names = places.map(placeName);
  expect(names[names.indexOf('first-pod, task 1') - 1]).toBe('what-is-kubernetes, stop answer');
  expect(names[names.indexOf('first-pod, task end') + 1]).toBe('what-is-kubernetes, stop quiz');
});

test('a text on screen is judged by its place on the path', () => {
  const text = 'The scheduler picks a node';
  expect(unexplainedTerms(text, termsKnownAt({ lesson: 'first-pod', task: 1 }), 'en')).toEqual(['scheduler']);
  expect(unexplainedTerms(text, termsKnownAt({ topic: 'flow', stop: 3 }), 'en')).toEqual([]);
});

test('no text of the core path shows a term before it is introduced', () => {
  expect(earlyUsesOnCorePath().map(({ place, terms, text }) => `${placeName(place)}: ${terms.join(', ')} in “${text}”`)).toEqual([]);
});
