import { expect, test } from 'vitest';
import { inEachLanguage } from '#app/i18n/in-each-language.ts';
import { fillInputs, fillText } from './fill.ts';
import { type Knob, type OptionsKnob, isAllowed, valueAfterClick } from './knob.ts';

const label = inEachLanguage(() => '');
const option = (value: string, parts = {}) => ({ value, label, parts });

const share: Knob = { type: 'range', name: 'share', label, min: 0, max: 1, step: 0.1, unit: '', start: '0.2' };
const host: Knob = { type: 'text', name: 'host', label, suggestions: [], start: 'web' };
const verbs: OptionsKnob = { type: 'set', name: 'verbs', label, options: [option('get'), option('list')], start: 'get' };
const probe: Knob = {
  type: 'switch',
  name: 'probe',
  label,
  options: [option('off'), option('on', { yaml: 'startupProbe:\n  periodSeconds: 3', flags: '--force --now' })],
  start: 'off',
};
const knobs = [share, host, verbs, probe];

test('a part with several lines is indented like its placeholder, and an empty one takes its line away', () => {
  const template = 'app:\n  $KNOB(probe.yaml)\n  verbs: [$KNOB(verbs)]\n';

  expect(fillText(template, { knobs, values: {} })).toBe('app:\n  verbs: [get]\n');
  expect(fillText(template, { knobs, values: { probe: 'on', verbs: 'get,list' } })).toBe(
    'app:\n  startupProbe:\n    periodSeconds: 3\n  verbs: [get, list]\n',
  );
});

test('an input is given only for its values, and a placeholder may stand for several arguments or none', () => {
  const command = { type: 'kubectl', args: ['delete', '$KNOB(probe.flags)', 'pod/$KNOB(host)'], files: [] } as const;
  const inputs = [{ input: command }, { input: { type: 'visit', url: 'http://$KNOB(host)/' }, when: { verbs: ['list'] } }] as const;

  expect(fillInputs(inputs, { knobs, values: { verbs: 'get' } })).toEqual([{ ...command, args: ['delete', 'pod/web'] }]);
  expect(fillInputs(inputs, { knobs, values: { verbs: 'get,list', probe: 'on', host: 'db' } })).toEqual([
    { ...command, args: ['delete', '--force', '--now', 'pod/db'] },
    { type: 'visit', url: 'http://db/' },
  ]);
});

test('a placeholder without a knob is an error', () => {
  expect(() => fillText('$KNOB(hots)', { knobs, values: {} })).toThrow('there is no knob for $KNOB(hots)');
});

test.each([
  [share, ['0', '0.3', '1'], ['0.25', '2', '', '1e0']],
  [host, ['web.shop', '/blog/today', 'web:8080'], ['', '--all', 'a b', 'a\nkind: Pod', '$POD(web)', '"', 'a'.repeat(64)]],
  [verbs, ['', 'get,list'], ['list,get', 'delete']],
  [probe, ['on', 'off'], ['true']],
])('the knob $name allows only its own values', (knob, allowed, refused) => {
  expect([...allowed, ...refused].filter((value) => isAllowed(knob, value))).toEqual(allowed);
});

test('a click adds an option to a set or removes it, and keeps their order', () => {
  expect(valueAfterClick(verbs, 'list', 'get')).toBe('get,list');
  expect(valueAfterClick(verbs, 'get,list', 'get')).toBe('list');
});
