// Tabs are alternatives, such as one for each operating system. One of them is followed, and the others are set aside.
import { type Source, type SourceLine, leastIndentOf, shifted } from '../source.ts';

export interface Tab {
  /** The line that begins the tab. */
  readonly start: SourceLine;
  readonly label: string;
  readonly body: Source;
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

/** Moves lines to the left edge, out of the tab or the note that has indented them. */
export function outdented(lines: Source): Source {
  const indent = leastIndentOf(lines.map(({ text }) => text));
  return lines.map((line) => ({ ...line, text: shifted(line.text, -indent) }));
}

/** Returns a paragraph of its own, in bold. */
export const labelLines = (line: SourceLine, label: string): Source =>
  ['', label === '' ? '' : `**${label}**`, ''].map((text) => ({ ...line, text }));

/** Follows the first tab that is not for Windows, because the terminal is a Unix shell. */
export function joinTabs(tabs: readonly Tab[]): Source {
  const alternatives = tabs.filter(({ label }) => !NO_ALTERNATIVE.test(label));
  const chosen = alternatives.find(({ label }) => !WINDOWS.test(label)) ?? alternatives[0];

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
  readonly tabs: (Tab & { readonly body: SourceLine[] })[];
}

export function enclosedTabs(source: Source, { groupStart, groupEnd, tabStart }: TabMarks): Source {
  const result: SourceLine[] = [];
  const groups: Group[] = [];

  const add = (line: SourceLine): void => void (groups.at(-1)?.tabs.at(-1)?.body ?? result).push(line);
  const endGroup = (): void => joinTabs(groups.pop()?.tabs ?? []).forEach(add);

  for (const line of source) {
    const text = line.fenced ? '' : line.text;
    const group = groups.at(-1);
    const tab = group && tabStart.exec(text);

    if (groupStart.test(text) && groups.length < DEPTH_MAX) groups.push({ tabs: [] });
    else if (group && groupEnd.test(text)) endGroup();
    else if (tab) group.tabs.push({ start: line, label: labelOf(tab[0]), body: [{ ...line, text: text.slice(tab[0].length) }] });
    // The lines between a group's start and its first tab are its further attributes.
    else if (!group || group.tabs.length > 0 || line.fenced) add(line);
  }
  while (groups.length > 0) endGroup();
  return result;
}
