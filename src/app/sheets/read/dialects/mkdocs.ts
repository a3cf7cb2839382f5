// MkDocs indents the content of a tab (`=== "Linux"`) and of a note (`!!! tip "Title"`), which CommonMark would take for code.
import { type Source, type SourceLine, findLine, indentOf, isBlank } from '../source.ts';
import { type DialectRules, type Tab, joinTabs, labelLines, outdented } from './tabs.ts';

/** Captures the signs and the label of `===+ "Linux"`. `+` makes the tab the default, and `!` begins a new group. */
const TAB = /^\s*===([+!]*) +["“](.*)["”]\s*$/;
const NOTE = /^\s*(?:!!!|\?\?\?\+?) +([\w-]+)(?:[\w -]*"(.*)")?/;
const DEPTH_MAX = 8;

/** MkDocs would not take `!!! Never delete the volume` for a note, so its words are the author's text. */
function labelOf({ 0: header, 1: type = '', 2: title, input }: RegExpExecArray, { keepsNoteWords }: DialectRules): string {
  const isHeader = /^(?: inline(?: end)?)?\s*$/.test(input.slice(header.length));
  return isHeader || !keepsNoteWords ? (title ?? type) : input.replace(/^[\s!?+]+/, '').trim();
}

export function mkdocs(source: Source, rules: DialectRules, depth = 0): Source {
  const pieces: Source[] = [];
  let tabs: Tab[] = [];

  for (let index = 0; index < source.length;) {
    const start = source[index] as SourceLine;
    const text = start.fenced || depth > DEPTH_MAX ? '' : start.text;
    const [tab, note] = [TAB.exec(text), NOTE.exec(text)];

    const endsBody = (line: SourceLine): boolean => !isBlank(line.text) && indentOf(line.text) <= indentOf(text);
    const end = tab || note ? findLine(source, index + 1, endsBody) : index + 1;
    const body = tab || note ? mkdocs(outdented(source.slice(index + 1, end)), rules, depth + 1) : [];
    index = end;

    const signs = (rules.readsTabOptions && tab?.[1]) || '';
    if (!tab || signs.includes('!')) {
      pieces.push(joinTabs(tabs));
      tabs = [];
    }

    if (tab) tabs.push({ start, label: tab[2] ?? '', body, isDefault: signs.includes('+') });
    else pieces.push(note ? [...labelLines(start, labelOf(note, rules)), ...body] : [start]);
  }
  return [...pieces.flat(), ...joinTabs(tabs)];
}
