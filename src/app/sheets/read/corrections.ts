// Applies the user's corrections. Each one reverses the reading of one part: a step is no longer used, and anything else becomes steps.
import type { Command, Listing, SheetFile, Unused } from '../sheet.ts';
import { codeBlockOf } from './blocks.ts';
import { commandAt } from './drafts.ts';
import type { ClassedDraft } from './files.ts';
import { applyCommand, inventedName, looksLikeYaml } from './manifests.ts';
import { isBlank } from './source.ts';
import { transcriptOf } from './transcript.ts';

type Correctable = Command | SheetFile | Listing | Unused;

const isCorrectable = (part: ClassedDraft): part is Correctable => part.kind !== 'prose' && part.kind !== 'heading';

/** Reads a text as a script. If that finds no command, every line is one. */
function commandsOf({ line, text }: Listing | Unused): readonly Correctable[] {
  const lines = text.split('\n').map((each, index) => ({ text: each, line: line + index }));
  const read = codeBlockOf(lines, 'bash', false).flatMap((block) => transcriptOf(block, 'script'));
  const parts = read.map((part): Correctable =>
    part.kind === 'code' ? { kind: 'listing', role: 'output', line: part.line, text: part.text } : part,
  );
  if (parts.some(({ kind }) => kind === 'command')) return parts;

  return lines.filter((each) => !isBlank(each.text)).map((each) => commandAt(each.line, each.text.replace(/^\s*#? ?/, '')));
}

function reversed(part: Correctable): readonly Correctable[] {
  const { line, text } = part;
  if (part.kind === 'command' || part.kind === 'file') return [{ kind: 'unused', reason: 'corrected', line, text: text.trimEnd() }];
  if (part.kind === 'unused' && part.offer) return part.offer;
  if (!/^\s*"?apiVersion"?:/m.test(text)) return commandsOf(part);

  const name = inventedName(text);
  return [{ kind: 'file', line, name, text: `${text}\n` }, applyCommand(line, name)];
}

/** A sentence that names no file, a part of a file and a remark cannot become steps. */
function canBeReversed(part: Correctable): boolean {
  if (part.kind === 'listing') return part.role === 'output';
  if (part.kind !== 'unused') return true;
  if (part.offer) return part.offer.length > 0;
  return part.reason !== 'comment' && (!looksLikeYaml(part.text) || /^apiVersion:/m.test(part.text));
}

/** The first of the parts that a correction makes keeps the id, so that a second click undoes the correction. */
function corrected(part: Correctable, id: string, corrections: ReadonlySet<string>): readonly Correctable[] {
  if (!canBeReversed(part)) return [part];
  if (!corrections.has(id)) return [{ ...part, id }];
  return reversed(part).flatMap((each, index) => (index === 0 ? { ...each, id } : corrected(each, `${id}/${index}`, corrections)));
}

/**
 * A part's id is its first line, such as `12`. Further parts of the same line are `12.1` and so on, and further parts that a correction
 * created are `12/1` and so on. Saved sheets list these ids in `reading.corrections`, so later releases must give the same ids.
 */
export function withCorrections(parts: readonly ClassedDraft[], ids: readonly string[]): readonly ClassedDraft[] {
  const corrections = new Set(ids);
  const counts = new Map<number, number>();

  return parts.flatMap((part): readonly ClassedDraft[] => {
    if (!isCorrectable(part)) return [part];

    const count = counts.get(part.line) ?? 0;
    counts.set(part.line, count + 1);
    return corrected(part, count === 0 ? String(part.line) : `${part.line}.${count}`, corrections);
  });
}
