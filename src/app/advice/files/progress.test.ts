import { beforeAll, expect, test } from 'vitest';
import { rangeOf } from '#lib/base/text-range.ts';
import { adviceAt } from './advice.ts';
import { isCloserToValid } from './progress.ts';
import { startAdvice } from './testing.ts';

beforeAll(startAdvice);

const POD = `apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    app: web
    tier: front
spec:
  containers:
    - name: web
      image: nginx
      ports:
        - containerPort: 80
  tolerations:
    - key: room
      value: quiet
`;

/** Makes some mistakes, each as the right text and the wrong one. */
const podWith = (...mistakes: readonly Change[]): string => mistakes.reduce((text, [right, wrong]) => text.replace(right, wrong), POD);

type Change = readonly [right: string, wrong: string];

const MISTAKES: Readonly<Record<string, Change>> = {
  'a full-width colon': ['name: web', 'name：web'],
  'a syntax error': ['  labels', '   labels'],
  'a later syntax error': ['value: quiet', 'value: @quiet'],
  'an unknown kind': ['kind: Pod', 'kind: Pdo'],
  'a misspelt list': ['containers', 'contianers'],
  'a wrong type inside that list': ['Port: 80', 'Port: "80"'],
  'a misspelt image': ['nginx', 'ngnix'],
};

test.each(Object.entries(MISTAKES))('correcting %s is progress, and making it is not', (_, mistake) => {
  expect(isCloserToValid(podWith(mistake), POD)).toBe(true);
  expect(isCloserToValid(POD, podWith(mistake))).toBe(false);
  expect(isCloserToValid(podWith(mistake), podWith(mistake).replace('front', 'back'))).toBe(false);
});

test('correcting the first of several mistakes is progress, although it reveals the others', () => {
  const mistakes = Object.values(MISTAKES);
  for (const [index, name] of Object.keys(MISTAKES).entries())
    expect([name, isCloserToValid(podWith(...mistakes.slice(index)), podWith(...mistakes.slice(index + 1)))]).toEqual([name, true]);
});

test('making a text parse by moving lines to where no such field exists is not progress', () => {
  const before = podWith(['tolerations:', 'tolerations: "none"']);
  const after = before.replace('    - key', '  key').replace('      value', '  value');
  expect(isCloserToValid(before, after)).toBe(false);
});

function adviceOn(text: string, place: string, errorMessage = ''): ReturnType<typeof adviceAt> {
  const at = text.indexOf(place);
  return adviceAt(text, rangeOf(text, [at, at + place.length]), errorMessage, '');
}

test('advice keeps its sentence, and loses a Fix that would leave the value as wrong as before', () => {
  const advice = adviceOn(podWith(['ports:\n        - containerPort: 80', 'ports: 80']), '80');
  expect(advice?.sentence).toContain('ports is a list');
  expect(advice?.mended).toBeUndefined();
});

test('one Fix adds the space to neighbours that only parse together', () => {
  const text = podWith(['app: web', 'app:web'], ['tier: front', 'tier:front']);
  expect(adviceOn(text, 'app:web', 'cannot unmarshal string')?.mended?.()).toBe(POD);
});
