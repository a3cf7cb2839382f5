// Writes the work list of an upgrade as Markdown. It holds no time or path of the run, so that two runs can be compared.
import type { Difference, SuiteResult } from './recorder.ts';

export interface Run {
  /** The version of each real program, such as `Kubernetes v1.34.3`. */
  readonly programs: readonly string[];
  /** The value of `--only`. */
  readonly only: string | undefined;
  readonly suites: Readonly<Record<string, SuiteResult>>;
}

const SHOWN_CHARACTERS = 140;
/** A long value is shown from this many characters before its first difference. */
const CONTEXT_CHARACTERS = 40;

const countCases = (differences: readonly Difference[]): number => new Set(differences.map((difference) => difference.case)).size;
const isReal = ({ setUpReason }: Difference): boolean => setUpReason === undefined;

export function countsOf({
  played,
  differences,
  unplayable,
}: SuiteResult): Record<'played' | 'differing' | 'setUp' | 'unplayable', number> {
  const differing = countCases(differences.filter(isReal));
  return { played: played.length, differing, setUp: countCases(differences) - differing, unplayable: unplayable.length };
}

/** Groups differences, and sorts the groups by their key. */
function groupBy(differences: readonly Difference[], keyOf: (difference: Difference) => string): readonly [string, Difference[]][] {
  const keys = [...new Set(differences.map(keyOf))].sort();
  return keys.map((key) => [key, differences.filter((difference) => keyOf(difference) === key)]);
}

/** Formats text as a code span that fits into one table cell. */
function code(text: string): string {
  const cell = text.replaceAll('\n', '⏎').replaceAll('|', '\\|');
  const fence = '`'.repeat(Math.max(0, ...(cell.match(/`+/g) ?? []).map((ticks) => ticks.length)) + 1);
  return fence.length > 1 ? `${fence} ${cell} ${fence}` : `${fence}${cell}${fence}`;
}

const textOf = (value: unknown): string => (typeof value === 'string' && value.trim() !== '' ? value : (JSON.stringify(value) ?? ''));

function excerpt(value: unknown, other: unknown): string {
  if (value === undefined) return 'absent';
  const [text, otherText] = [textOf(value), textOf(other)];

  let common = 0;
  while (common < text.length && text[common] === otherText[common]) common++;
  const isLong = Math.max(text.length, otherText.length) > SHOWN_CHARACTERS;
  const start = isLong ? Math.max(0, common - CONTEXT_CHARACTERS) : 0;
  const end = start + SHOWN_CHARACTERS;
  return code(`${start > 0 ? '…' : ''}${text.slice(start, end)}${end < text.length ? '…' : ''}`);
}

function table(headings: readonly string[], rows: readonly (readonly (string | number)[])[]): string {
  return [headings, headings.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}

function fieldTable(differences: readonly Difference[], fieldOf: (difference: Difference) => string): string {
  const rows = groupBy(differences, fieldOf).flatMap(([field, group]) =>
    group.slice(0, 1).map((example) => {
      const place = example.step === undefined ? example.case : `${example.case}: ${excerpt(example.step, undefined)}`;
      return [code(field), countCases(group), place, excerpt(example.recorded, example.new), excerpt(example.new, example.recorded)];
    }),
  );
  return table(['Field', 'Cases', 'Example', 'Committed', 'New'], rows);
}

function suiteSection(name: string, { differences, unplayable, notes = [] }: SuiteResult): readonly string[] {
  const real = differences.filter(isReal);
  const blocks = [`## Suite: ${name}`, ...notes];
  if (real.length === 0) blocks.push('The release changes nothing in the cases that were played.');

  for (const [kind, group] of groupBy(real, (difference) => difference.kind))
    blocks.push(
      `### ${kind}`,
      fieldTable(group, ({ field }) => field),
    );

  const setApart = differences.filter((difference) => !isReal(difference));
  if (setApart.length > 0) blocks.push('### Caused by the set-up, not by the release');
  for (const [reason, group] of groupBy(setApart, ({ setUpReason = '' }) => setUpReason))
    blocks.push(
      reason,
      fieldTable(group, ({ kind, field }) => `${kind} ${field}`),
    );

  if (unplayable.length > 0)
    blocks.push('### Cases that could not be played', unplayable.map((entry) => `- ${entry.case}: ${entry.reason}`).join('\n'));
  return blocks;
}

export function reportOf({ programs, only, suites }: Run): string {
  const summary = Object.entries(suites).map(([name, result]) => {
    const { played, differing, setUp, unplayable } = countsOf(result);
    return [name, played, differing, setUp, unplayable];
  });

  const blocks = [
    '# Differences from the committed recordings',
    `Recorded with ${programs.join(', ')}. Each row gives one example, and \`differences.json\` lists every difference.`,
    ...(only === undefined ? [] : [`This run was limited to ${code(only)}. Its recordings are incomplete, so do not copy them.`]),
    table(['Suite', 'Cases played', 'Differing', 'Differing only by the set-up', 'Not playable'], summary),
    ...Object.entries(suites).flatMap(([name, result]) => suiteSection(name, result)),
  ];
  return `${blocks.join('\n\n')}\n`;
}
