import { describe, expect, it } from 'vitest';
import { parseLine, parseShell } from './parser.ts';
import { quote } from './quote.ts';
import { expandWord } from './words.ts';
import type { ShellScope } from './words.ts';

describe('parseLine', () => {
  it.each([
    "echo 'a",
    'echo "a',
    'get pods |',
    'get pods &&',
    'a \\',
    'cat <<EOF',
    'cat <<EOF\nline',
    'echo $(get pods',
    'for i in 1 2; do echo $i;',
  ])('waits for more lines after %s', (text) => expect(parseLine(text)).toEqual({ kind: 'unfinished' }));

  it.each([
    ['| grep a', '|'],
    ['get pods )', ')'],
    ['get pods (a)', '('],
    ['a > ; b', ';'],
    ['a >', 'newline'],
    ['if true; fi', 'fi'],
    ['for i in 1 2; echo', 'echo'],
    ['echo a; done', 'done'],
  ])('rejects %s', (text, near) => expect(parseLine(text)).toEqual({ kind: 'invalid', near }));

  it('does not backtrack through the substitutions of an open quote', () => {
    expect(parseLine(`echo "${'$(date) '.repeat(200)}`)).toEqual({ kind: 'unfinished' });
  });
});

it('reads &> as a redirection only in the bash dialect', () => {
  expect(parseShell('a &> b', 'bash')).toMatchObject({ items: [{ node: { background: false, redirects: { errorsToOutput: true } } }] });
  expect(parseShell('a &> b', 'container')).toMatchObject({ items: [{ node: { background: true } }, {}] });
});

it('quotes a word so that it expands to itself', () => {
  const ignore = (): undefined => undefined;
  const scope: ShellScope = { dialect: 'bash', variable: ignore, outputOf: () => '', assign: ignore, has: () => false, fail: ignore };
  for (const word of ['web', "it's", '{.a["b"]}', '', 'a b', '$x']) expect(expandWord(quote(word), scope)).toEqual([word]);
});
