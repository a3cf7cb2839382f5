// Docusaurus writes MDX: imports, comments in braces, and tabs as components.
import { type Source, mapText } from '../source.ts';
import { type Marks, withoutComments } from './enclosed.ts';
import { type DialectRules, enclosedTabs } from './tabs.ts';

export const MDX_COMMENT: Marks = { opening: /\{\s?\/\*/, closing: /\*\/\s?\}/ };

const IMPORT = /^import [\w{}, *]+ from ['"]/;
const TAB_END = /<\/Tab(?:Item)?>/;

export function docusaurus(source: Source, rules: DialectRules): Source {
  const visible = withoutComments(source, MDX_COMMENT);
  const plain = mapText(visible, (text) => (IMPORT.test(text) ? '' : text.replace(TAB_END, '')));
  return enclosedTabs(plain, rules, { groupStart: /^\s*<Tabs\b/, groupEnd: /^\s*<\/Tabs>/, tabStart: /^\s*<Tab(?:Item)?\b[^>]*>/ });
}
