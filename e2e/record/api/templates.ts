// Turns real answers into the templates of a recording, in which tokens such as `<uid:1>` stand for the values that vary between runs.
import { isObject } from '#lib/base/is-object.ts';
import type { Answer, Scenario } from '#testing/parity/api/scenario.ts';
import { Comparison, FORMS, comparable } from '#testing/parity/api/template.ts';
import { pairItems } from '../differing-fields.ts';

/** A string or number in an answer. */
interface Leaf {
  readonly value: string | number;
  /** The member names that lead to the value, such as `.metadata.uid`. */
  readonly path: string;
  /** The committed template at the same place. */
  readonly template: unknown;
}

function mapLeaves(template: unknown, value: unknown, change: (leaf: Leaf) => unknown, path = ''): unknown {
  if (typeof value === 'string' || typeof value === 'number') return change({ value, path, template });

  if (Array.isArray(value)) {
    const pairs = pairItems(Array.isArray(template) ? template : [], value).filter(([, item]) => item !== undefined);
    return pairs.map(([itemTemplate, item]) => mapLeaves(itemTemplate, item, change, path));
  }

  if (!isObject(value)) return value;
  const members = isObject(template) ? template : {};
  return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, mapLeaves(members[key], member, change, `${path}.${key}`)]));
}

/** Patterns that find the values of numbered tokens within a text. */
const NUMBERED_PATTERNS: Readonly<Record<string, RegExp>> = {
  uid: new RegExp(FORMS['uid'] ?? '', 'g'),
  rv: /(?<=resourceVersion\\?": ?\\?"|resourceVersion: "|ResourceVersion in (?:record|the precondition) \()\d+/g,
  rand: /(?<=kube-api-access-)[a-z0-9]{5}/g,
  // The first addresses of the service range are fixed.
  ip: /\b10\.96\.(?!0\.[01]\b)\d+\.\d+/g,
  port: /(?<=\d:)3\d{4}(?=\/)/g,
};
const TIME_PATTERNS = ['time', 'microtime', 'gotime'].map((form) => [form, new RegExp(FORMS[form] ?? '', 'g')] as const);
/** Finds the age in the table cells `5m` and `3 (5m ago)`. */
export const AGE_IN_CELL = new RegExp(`^${FORMS['age']}$|${FORMS['age']}(?= ago\\))`);

/** Finds the age among the cells of a table that is written as YAML. */
export const AGE_IN_YAML = new RegExp(`(?<=^  - )${FORMS['age']}$`, 'gm');

const isList = (body: unknown): boolean => isObject(body) && ('items' in body || 'rows' in body);

class Tokenizer {
  private readonly comparison = new Comparison();
  /** The scenario as text. A value that occurs in it is an input or a constant, and needs no token. */
  private readonly committed: string;
  private readonly lastNumbers = new Map<string, number>();

  constructor(scenario: Scenario) {
    this.committed = JSON.stringify(scenario);
    for (const [, form = '', number] of this.committed.matchAll(/<(\w+):(\d+)>/g))
      this.lastNumbers.set(form, Math.max(this.lastNumbers.get(form) ?? 0, Number(number)));
  }

  matchesTemplate({ value, template }: Leaf): boolean {
    return this.comparison.difference(template, value) === undefined;
  }

  tokenize({ value, path }: Leaf, answer: Answer): string | number {
    if (typeof value === 'number')
      return /nodePort$/i.test(path) && !this.isConstant(String(value)) ? this.token('port', String(value)) : value;

    if (value === '') return value;
    if (path.endsWith('.metadata.continue')) return '<continue>';
    if (path.endsWith('.status.token')) return '<token>';
    if (path.endsWith('.cells') && AGE_IN_CELL.test(value)) return value.replace(AGE_IN_CELL, '<age>');
    // The resource version of a whole list depends on other scenarios' writes, so it has no number.
    if (path === '.body.metadata.resourceVersion' && isList(answer.body)) return '<rv>';
    if (path.endsWith('.resourceVersion')) return this.token('rv', value);
    return this.tokenizeText(value);
  }

  private tokenizeText(value: string): string {
    let text = value.replace(AGE_IN_YAML, '<age>');
    for (const [form, pattern] of Object.entries(NUMBERED_PATTERNS))
      text = text.replace(pattern, (found) => (form !== 'rv' && this.isConstant(found) ? found : this.token(form, found)));
    for (const [form, pattern] of TIME_PATTERNS) text = text.replace(pattern, (found) => (this.isConstant(found) ? found : `<${form}>`));

    // A generated name has no pattern of its own, but its suffix is known if another answer has matched it.
    return text.replace(/[a-z0-9]{5}\b/g, (found) => this.comparison.tokenOf('rand', found) ?? found);
  }

  private isConstant(text: string): boolean {
    return this.committed.includes(text);
  }

  /** Returns the value's token, or gives it a number that the committed scenario does not use. */
  private token(form: string, value: string): string {
    const known = this.comparison.tokenOf(form, value);
    if (known !== undefined) return known;

    const number = (this.lastNumbers.get(form) ?? 0) + 1;
    this.lastNumbers.set(form, number);
    const token = `<${form}:${number}>`;
    this.matchesTemplate({ value, template: token, path: '' });
    return token;
  }
}

/**
 * Returns the scenario with new answers. A committed template that still matches is kept, with its tokens' numbers, so that the two
 * recordings differ only where the servers do.
 */
export function withAnswers(scenario: Scenario, answers: readonly Answer[]): Scenario {
  const tokenizer = new Tokenizer(scenario);
  const steps = scenario.steps.map((step, i) => ({
    step,
    template: step.unordered ? { ...step.expect, body: comparable(step.expect.body, step) } : step.expect,
    answer: { ...answers[i], body: comparable(answers[i]?.body, step) } as Answer,
  }));

  // The first pass learns which value each committed token has now. A changed message may show a value before any matching template does.
  for (const { template, answer } of steps) mapLeaves(template, answer, (leaf) => tokenizer.matchesTemplate(leaf));

  const newSteps = steps.map(({ step, template, answer }) => {
    const expect = mapLeaves(template, answer, (leaf) =>
      tokenizer.matchesTemplate(leaf) ? leaf.template : tokenizer.tokenize(leaf, answer),
    );
    return { ...step, expect: expect as Answer };
  });
  return { ...scenario, steps: newSteps };
}
