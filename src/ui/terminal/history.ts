// The lines that were typed, and the one that is being typed, kept in this browser.
import { readStored, writeStored } from '../../state/storage.ts';

const HISTORY = 'terminal.history';
const DRAFT = 'terminal.draft';
const LINES_MAX = 500;

function stored(): readonly string[] {
  try {
    const value: unknown = JSON.parse(readStored(HISTORY) ?? '[]');
    return Array.isArray(value) ? value.filter((line) => typeof line === 'string') : [];
  } catch {
    return [];
  }
}

let lines = stored();

export function addToHistory(line: string): void {
  if (line.trim() === '' || lines.at(-1) === line) return;
  lines = [...lines, line].slice(-LINES_MAX);
  writeStored(HISTORY, JSON.stringify(lines));
}

/** The line that was typed so many lines ago (1: the last one). */
export function historyEntry(ago: number): string | undefined {
  return ago > 0 ? lines.at(-ago) : undefined;
}

export const draft = (): string => readStored(DRAFT) ?? '';
export function saveDraft(text: string): void {
  writeStored(DRAFT, text === '' ? undefined : text);
}
