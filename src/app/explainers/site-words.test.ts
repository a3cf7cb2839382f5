import { expect, test } from 'vitest';
import { parse } from 'yaml';
import type { Explainer } from './explainer.ts';
import { spansOf } from './markup.ts';
import { withWords } from './site-words.ts';

const WORDS = 'Ada\'s "tea": <b>$5</b> & `cake` # 茶馆 🍵';

const podWith = (container: string) => `apiVersion: v1\nkind: Pod\nmetadata: { name: site }\nspec:\n  containers:\n    - ${container}\n`;

function fileAfter(name: string, text: string): string {
  const [input] = withWords({ setup: [{ type: 'kubectl', args: [], files: [{ name, text }] }] } as unknown as Explainer, WORDS).setup;
  return input?.type === 'kubectl' ? input.files[0]!.text : '';
}

const containerAfter = (container: string) => parse(fileAfter('site.yaml', podWith(container))).spec.containers[0];

test.each([
  'env: [{ name: ECHO_TEXT, value: Hello from my site }]',
  "env:\n        - name: ECHO_TEXT\n          value: 'Hello from my site'",
  'env: [{ name: ECHO_TEXT, value: Hello from my site }]\n      image: $KNOB(image)',
])('a variable gets the exact words: %s', (container) => {
  expect(containerAfter(container).env[0].value).toBe(WORDS);
});

test('an argument gets the exact words', () => {
  expect(containerAfter('args: [-text=Hello from my site]').args).toEqual([`-text=${WORDS}`]);
});

test('words end no quote of a script, and add no tag to a page', () => {
  const scriptAfter = (script: string) => containerAfter(`args:\n        - ${script}`).args[0];

  expect(scriptAfter("echo 'Hello from my site' > /a")).toMatch(/^echo '[^'"`$<>&#]*茶馆 🍵' > \/a$/);
  expect(scriptAfter('echo "<h1>Hello from my site</h1>"')).toMatch(/^echo "<h1>Ada&#39;s [^'"`$<>]*<\/h1>"$/);
  expect(fileAfter('index.html', '<h1>Hello from my site</h1>')).toContain('&lt;b&gt;$5&lt;/b&gt; &amp;');
});

test('words add no markup to a paragraph, and stay out of the check', () => {
  const text = { en: 'It says Hello from my site.', 'zh-CN': 'Hello from my site' };
  const { answer, cases } = withWords({ answer: text, cases: [{ situation: text }] } as unknown as Explainer, '**a** `b` [c](d)');

  expect(spansOf(answer.en).filter(({ type }) => type !== 'plain')).toEqual([]);
  expect(answer.en).toContain('b');
  expect(cases).toEqual([{ situation: text }]);
});
