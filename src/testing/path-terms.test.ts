import { describe, expect, test } from 'vitest';
import { paragraphsOf } from '#app/explainers/explainer.ts';
import { spansOf } from '#app/explainers/markup.ts';
import { CHECK_LESSON_IDS, CORE_PATH, CORE_TOPICS } from '#app/lessons/content/course.ts';
import type { Text } from '#app/lessons/lesson.ts';
import { inEachLanguage } from '#app/i18n/in-each-language.ts';
import { LANGUAGES } from '#app/i18n/index.ts';
import { readExplainer } from '../../tools/explainer-files.ts';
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
  const lessons = [...new Set(places.flatMap((place) => ('lesson' in place ? place.lesson : [])))];
  expect(lessons.filter((id) => !CHECK_LESSON_IDS.includes(id))).toEqual(CORE_PATH);
  expect(lessons.filter((id) => CHECK_LESSON_IDS.includes(id))).toEqual(CHECK_LESSON_IDS);

  const names = places.map(placeName);
  expect(names[names.indexOf('site-start, task 1') - 1]).toBe('what-is-kubernetes, stop answer');
  expect(names[names.indexOf('site-start, task end') + 1]).toBe('what-is-kubernetes, stop quiz');
});

test('a text on screen is judged by its place on the path', () => {
  const text = 'The scheduler picks a node';
  expect(unexplainedTerms(text, termsKnownAt({ lesson: 'site-start', task: 1 }, 'action'), 'en')).toEqual(['scheduler']);
  expect(unexplainedTerms(text, termsKnownAt({ lesson: 'site-start', task: 1 }, 'result'), 'en')).toEqual([]);
});

test('no text of the core path shows a term before it is introduced', () => {
  expect(earlyUsesOnCorePath().map(({ place, terms, text }) => `${placeName(place)}: ${terms.join(', ')} in “${text}”`)).toEqual([]);
});

test('the first five topics introduce what a Deployment and a Service need', () => {
  const needed =
    'cluster, node, pod, container, image, kubectl, manifest, API server, scheduler, kubelet, controller, Deployment, ReplicaSet, replica, label, selector, Service, NodePort';
  const known = termsKnownAt({ lesson: 'site-healing', task: 'end' });
  for (const language of LANGUAGES) expect([...known[language]]).toEqual(expect.arrayContaining(needed.split(', ')));
});

const TERMS_MAX = 8;
const READ_PATH = readPassages(corePathPassages());

describe.each(CORE_TOPICS)('outside “Go deeper”, the explainer %s', (topic) => {
  test.each(LANGUAGES)('introduces at most eight terms in %s', (language) => {
    const first = READ_PATH.findIndex(({ place }) => 'topic' in place && place.topic === topic);
    const before = READ_PATH[first - 1]?.known[language];
    const introduced = [...termsKnownAt({ topic, stop: 'answer' })[language]].filter((term) => !before?.has(term));
    expect(introduced.slice(TERMS_MAX)).toEqual([]);
  });

  test.each(LANGUAGES)('has at most eight bold spans in %s', (language) => {
    const explainer = readExplainer(topic);
    const texts = [explainer.answer, ...paragraphsOf(explainer).flatMap(({ text, isDeeper }) => (isDeeper ? [] : text))];
    const bold = texts.flatMap((text) => spansOf(text[language])).filter(({ type }) => type === 'term');
    expect(bold.slice(TERMS_MAX)).toEqual([]);
  });
});
