// Tabs are alternatives, such as one for each operating system. One of them is followed, and the others are set aside.
import { type Source, type SourceLine, leastIndentOf, shifted } from '../source.ts';

export interface DialectRules {
  /** Whether the marks for a default tab, for a new group and for MkDocs' blocks count. */
  readonly readsTabOptions: boolean;
  /** Whether all the words after `!!!` are kept, if they are not a type and a title in quotes. */
  readonly keepsNoteWords: boolean;
}

export const CURRENT_DIALECTS: DialectRules = { readsTabOptions: true, keepsNoteWords: true };

export interface Tab {
  /** The line that begins the tab. */
  readonly start: SourceLine;
  readonly label: string;
  readonly body: Source;
  /** The author has marked it as the one that is shown first. */
  readonly isDefault: boolean;
}

/** The marks of a dialect that encloses its tabs, as `<Tabs>` and `<TabItem>` do. */
export interface TabMarks {
  readonly groupStart: RegExp;
  readonly groupEnd: RegExp;
  readonly tabStart: RegExp;
}

const WINDOWS = /windows|powershell|\bcmd\b/i;
/** Tabs with such labels show several things, and all of them are meant. */
const NO_ALTERNATIVE =
  /\.(?:ya?ml|json)$|^(?:expected |example |sample )?(?:output|result|solution|hint|answer)s?$|^(?:输出|结果|答案|提示)$/i;
const DEPTH_MAX = 8;
const ATTRIBUTES_LENGTH_MAX = 2_000;

/** Moves lines to the left edge, out of the tab or the note that has indented them. */
export function outdented(lines: Source): Source {
  const indent = leastIndentOf(lines.map(({ text }) => text));
  return lines.map((line) => ({ ...line, text: shifted(line.text, -indent) }));
}

/** Returns a paragraph of its own, in bold. */
export const labelLines = (line: SourceLine, label: string): Source =>
  ['', label === '' ? '' : `**${label}**`, ''].map((text) => ({ ...line, text }));

/** Follows the author's default, or else the first tab. It passes over the tabs for Windows, because the terminal is a Unix shell. */
export function joinTabs(tabs: readonly Tab[]): Source {
  const alternatives = tabs.filter(({ label }) => !NO_ALTERNATIVE.test(label));
  const forUnix = alternatives.filter(({ label }) => !WINDOWS.test(label));
  const candidates = forUnix.length > 0 ? forUnix : alternatives;
  const chosen = candidates.findLast(({ isDefault }) => isDefault) ?? candidates[0];

  return tabs.flatMap((tab) => {
    const lines = [...labelLines(tab.start, tab.label), ...outdented(tab.body)];
    const isAside = tab !== chosen && alternatives.includes(tab);
    return isAside ? lines.map((line): SourceLine => ({ aside: 'otherTab', ...line })) : lines;
  });
}

/** Reads `label="Linux"`, `value="linux"`, `"Linux"` or the last word of a tab's mark. */
function labelOf(mark: string): string {
  const patterns = [/\b(?:label|name|title|header|tabName)=["']([^"']*)/, /["']([^"']*)["']/, /([\w.-]+)\W*$/];
  return patterns.map((pattern) => pattern.exec(mark)?.[1]).find((label) => label !== undefined) ?? '';
}

interface Group {
  /** The group's mark, with its further lines. */
  attributes: string;
  readonly tabs: (Tab & { readonly body: SourceLine[] })[];
}

/** Captures the choice in a group's mark: `linux` of `defaultValue="linux"`, or `1` of `defaultIndex="1"`. */
const GROUP_DEFAULT = /\bdefault(?:Value|Index)?=\{?["']?([^"'{}<>]*[^"'{}<>\s%])/;
/** `<TabItem default>`, `default={true}` or `selected=true`, in a mark whose quoted texts have lost their spaces. */
const TAB_DEFAULT = /\s(?:default|selected)(?:=\{?["']?true|(?=[\s>]))/;

/** Whether the group's mark names a tab as its default. If it names none, the tab's own mark decides. */
function isDefaultTab(mark: string, { attributes, tabs }: Group): boolean {
  const choice = GROUP_DEFAULT.exec(attributes)?.[1];
  if (choice === undefined) return TAB_DEFAULT.test(mark.replaceAll(/"[^"]*"|'[^']*'/g, (text) => text.replaceAll(' ', '')));

  const value = /\bvalue=["']([^"']*)/.exec(mark)?.[1] ?? labelOf(mark);
  return choice === (attributes.includes('defaultIndex') ? String(tabs.length) : value);
}

function tabOf(line: SourceLine, mark: string, group: Group, { readsTabOptions }: DialectRules): Group['tabs'][number] {
  const body = [{ ...line, text: line.text.slice(mark.length) }];
  return { start: line, label: labelOf(mark), body, isDefault: readsTabOptions && isDefaultTab(mark, group) };
}

export function enclosedTabs(source: Source, rules: DialectRules, { groupStart, groupEnd, tabStart }: TabMarks): Source {
  const result: SourceLine[] = [];
  const groups: Group[] = [];

  const add = (line: SourceLine): void => void (groups.at(-1)?.tabs.at(-1)?.body ?? result).push(line);
  const endGroup = (): void => joinTabs(groups.pop()?.tabs ?? []).forEach(add);

  for (const line of source) {
    const text = line.fenced ? '' : line.text;
    const group = groups.at(-1);
    const tab = group && tabStart.exec(text);

    if (groupStart.test(text) && groups.length < DEPTH_MAX) groups.push({ attributes: text, tabs: [] });
    else if (group && groupEnd.test(text)) endGroup();
    else if (tab) group.tabs.push(tabOf(line, tab[0], group, rules));
    else if (!group || group.tabs.length > 0 || line.fenced) add(line);
    // The lines between a group's start and its first tab are its further attributes.
    else if (group.attributes.length < ATTRIBUTES_LENGTH_MAX) group.attributes += ` ${text}`;
  }
  while (groups.length > 0) endGroup();
  return result;
}
