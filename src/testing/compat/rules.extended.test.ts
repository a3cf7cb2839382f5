import { expect, onTestFinished, test } from 'vitest';
import { RULES } from '#lib/base/compat/rules.ts';
import { loadLessonFor } from '#app/lessons/lookup.ts';
import { separateBoots } from '../reuse-boots.ts';
import { readRecordings } from './corpus.ts';
import { accepted, expectedOf, reopen } from './reopen.ts';
import { RULE_SCENARIOS, SCENARIO_RULES } from './rule-scenarios.ts';

test.each(Object.entries(RULE_SCENARIOS))('saved work would change if every version had the rule %s', async (rule, { savedBy }) => {
  const recording = accepted(readRecordings(savedBy).find(({ name }) => name === `rule ${rule}`) ?? 'it has not been recorded');
  separateBoots(rule);
  const original = { ...RULES };
  onTestFinished(() => void Object.assign(RULES, original));
  Object.assign(RULES, { [SCENARIO_RULES[rule] ?? rule]: 1 });
  expect(await reopen(recording, loadLessonFor)).not.toMatchObject(expectedOf(recording));
});

test('every rule has a scenario', () => {
  const covered = Object.keys(RULE_SCENARIOS).map((name) => SCENARIO_RULES[name] ?? name);
  expect(new Set(covered)).toEqual(new Set(Object.keys(RULES)));
});
