// The command history and the current draft, kept in browser storage.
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

<<<<<<< HEAD
/** Returns the line typed `ago` lines earlier, where 1 is the latest. */
export function historyEntry(ago: number): string | undefined {
=======
/** Returns the line typed `ago` lines earlier, where 1 is the latest. */
export function remembered(ago: number): string | undefined {
>>>>>>> 7d8f62c6 (Reword test titles and comments in plain technical English)
  return ago > 0 ? lines.at(-ago) : undefined;
}

export const draft = (): string => readStored(DRAFT) ?? '';
export function saveDraft(text: string): void {
  writeStored(DRAFT, text === '' ? undefined : text);
}
