import { describe, expect, it } from 'vitest';
import { parseManifest } from './manifest.ts';
import { yamlProblem } from '../sim/api/yaml-problem.ts';

// Expected messages are from kubectl 1.36.4.
describe('kubectl errors for invalid YAML', () => {
  it.each([
    ['a: b\n  c: d\n', 'line 2: mapping values are not allowed in this context'],
    ['a: b: c\n', 'mapping values are not allowed in this context'],
    ['a:\n\t- b\n', 'line 2: found character that cannot start any token'],
    ['a: b\n\tc: d\n', 'line 2: found a tab character that violates indentation'],
    ['a: [1, 2\nb: 3\n', "line 1: did not find expected ',' or ']'"],
    ['a: {b: c}}\n', 'did not find expected key'],
    ['a: "x\nb: y\n', 'line 3: found unexpected end of stream'],
    ['a: "\\q"\n', 'found unknown escape character'],
    ['- a\nb: c\n', "line 1: did not find expected '-' indicator"],
    ['a: b\nc\nd: e\n', "line 3: could not find expected ':'"],
    ['a:\n  - b\n - c\n', 'line 2: did not find expected key'],
    ['a: |\n  x\n y\n', 'line 2: did not find expected key'],
  ])('%j', (text, problem) => {
    expect(yamlProblem(text)).toBe(problem);
  });

  it.each([
    [
      'a line of the document it is in',
      'a: b\n---\na: b\nc: d: e\n',
      'error converting YAML to JSON: yaml: line 2: mapping values are not allowed in this context',
    ],
    ['text behind a separator', 'a: b\n--- foo\na: b\n', 'invalid Yaml document separator: foo'],
    [
      'JSON without a comma',
      '{"apiVersion":"v1"\n "kind":"ConfigMap"}',
      `json: offset 21: invalid character '"' after object key:value pair`,
    ],
    ['JSON that ends too early', '{"apiVersion":"v1"', 'unexpected EOF'],
  ])('%s', (_what, text, message) => {
    expect(parseManifest({ name: 'f', text }).problems[0]?.message).toBe(`error: error parsing f: ${message}`);
  });
});
