// Hugo's shortcodes (`{{< highlight yaml >}}`) and Jekyll's tags (`{% highlight yaml %}`) enclose code, comments and tabs.
import { type Source, fence, mapText } from '../source.ts';
import { type Marks, replaceEnclosed, withoutComments } from './enclosed.ts';
import { type DialectRules, enclosedTabs } from './tabs.ts';

const START = String.raw`(?:\{\{[<%]|\{%-?) ?`;
const END = String.raw`(?:[>%]\}\}|%\})`;

const opening = (name: string): string => String.raw`${START}${name}\b[^{}]*?${END}`;
const closing = (name: string): string => `${START}(?:/ ?|end)${name} ?-?${END}`;
const marksOf = (name: string): Marks => ({ opening: new RegExp(opening(name)), closing: new RegExp(closing(name)) });

export const TEMPLATE_COMMENT = marksOf('comment');

const CODE_TAB: Marks = { ...marksOf('tab'), opening: new RegExp(opening(String.raw`tab [^{}]*\b(?:code)?lang`)) };
const TAB_END = new RegExp(closing('tab'));
/** Jekyll removes these from code too. */
const RAW = /\{%-? ?(?:end)?raw ?-?%\}/g;

export function hugoAndJekyll(source: Source, rules: DialectRules): Source {
  const unescaped = source.map((line) => ({ ...line, text: line.text.replaceAll(RAW, '') }));
  const highlighted = replaceEnclosed(unescaped, marksOf('highlight'), (lines, mark) =>
    fence(/highlight +"?(\w+)/.exec(mark)?.[1] ?? '', lines),
  );
  const withCodeTabs = replaceEnclosed(highlighted, CODE_TAB, (lines, mark) => [
    { line: lines[0]?.line ?? 0, text: mark },
    ...fence(/lang="?(\w+)/.exec(mark)?.[1] ?? '', lines),
  ]);

  const visible = mapText(withoutComments(withCodeTabs, TEMPLATE_COMMENT), (text) => text.replace(TAB_END, ''));
  return enclosedTabs(visible, rules, {
    groupStart: new RegExp(String.raw`^\s*${opening('(?:tabs|tabpane)')}`),
    groupEnd: new RegExp(String.raw`^\s*${closing('(?:tabs|tabpane)')}`),
    tabStart: new RegExp(String.raw`^\s*${opening('tab')}`),
  });
}
