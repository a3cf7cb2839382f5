// Finds a field that has lost its colon. YAML joins such a line with the next one, so the parser reports the wrong line.
import { parseDocument } from 'yaml';
import { type Edit, applyEdits } from '#lib/base/text-edits.ts';
import type { DocumentMistake } from './document-mistake.ts';
import { isCloserToValid } from './progress.ts';

/** Matches a line that would be a field with a colon after its first word. An item of a list of strings matches too. */
const WITHOUT_COLON = /^(?<lead> *(?:- +)?)(?<key>[A-Za-z][\w./-]*)(?: *| +[^\s:：=].*)$/gm;
/** Matches a label as the command line has it, such as `env=prod`. */
const WITH_EQUALS = /^(?<lead> +)(?<key>[A-Za-z][\w./-]*) *= *(?<value>[\w.-]+)/gm;
/** Each try parses the document again. */
const TRIES_MAX = 20;
/** Marks a place that a lesson's file leaves for the student to fill. A colon would not help there. */
const GAP = 'TODO';

const parses = (text: string): boolean => parseDocument(text, { logLevel: 'silent' }).errors.length === 0;

function listCandidates(text: string): readonly DocumentMistake[] {
  return Array.from(text.matchAll(WITHOUT_COLON), ({ index, groups: { lead = '', key = '' } = {} }) => {
    const start = index + lead.length;
    const end = start + key.length;
    const edit: Edit = { start: end, end, text: ':' };
    return { code: 'noColon', at: [start, end], found: key, edits: [edit] };
  });
}

function listAssignments(text: string): readonly DocumentMistake[] {
  return Array.from(text.matchAll(WITH_EQUALS), ({ 0: line, index, groups: { lead = '', key = '', value = '' } = {} }) => {
    const [start, end] = [index + lead.length, index + line.length];
    const meant = `${key}: ${value}`;
    return { code: 'equals', at: [start, end], found: text.slice(start, end), meant, edits: [{ start, end, text: meant }] };
  });
}

/** Returns the first line whose colon lets the document parse, with fewer faults than it has now. */
export function findMissingColon(text: string): DocumentMistake | undefined {
  // Alone under its key, an assignment parses as a string, and is found among the values.
  const assignments = parses(text) ? [] : listAssignments(text);
  const mistake = [...assignments, ...listCandidates(text)].slice(0, TRIES_MAX).find(({ edits }) => {
    const mended = applyEdits(text, edits);
    return parses(mended) && isCloserToValid(text, mended);
  });

  return mistake?.found === GAP ? { ...mistake, code: 'gap', edits: [] } : mistake;
}
