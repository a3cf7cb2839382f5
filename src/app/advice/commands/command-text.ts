// Finds the slips in the text of a command line.
import { type LookAlike, appearanceOf, findLookAlikes, findLookAlikesInValue } from '#lib/yaml/look-alikes.ts';
import { applyEdits, shiftEdit } from '#lib/base/text-edits.ts';
import { findYamlSlips } from '#lib/yaml/slips.ts';
import { adviceText } from '../texts.ts';

/** An explanation of a mistake in a command line, in the user's language. */
export interface CommandAdvice {
  readonly sentence: string;
  /** The corrected line. Absent if it cannot be inferred. */
  readonly fixed?: string;
}

/** Matches `$ `, `[root@master ~]# `, `user@host:~$ `, `controlplane $ ` and `PS C:\> `. */
const PROMPT =
  /^ *(?:\[[\w.-]+@[^\]\n]*\][#$] *|[\w.-]+@[\w.-]+:\S*[#$] *|(?:(?:controlplane|master) )?[$%❯] +|PS [A-Z]:[^>\n]*> *)(?=\S)/gm;

/** Matches a comment, a string in straight or curly quotes, or the text between them. */
const PIECE = /(?<!\S)#.*|'[^']*'|"(?:\\.|[^"\\])*"|["“”][^"“”]*["“”]|['‘’][^'‘’]*['‘’]|[^\s'"“”‘’=＝]+|\S/g;

function findInPiece(piece: string, before: string): readonly LookAlike[] {
  if (piece.startsWith('#')) return [];
  // JSON in quotes is all syntax, unless it holds text in another script.
  if (/^['"][[{]\p{ASCII}*$/u.test(appearanceOf(piece))) return findLookAlikes(piece);
  const isLoneDash = /^[–—]$/.test(piece) && !/f\s+$/.test(before);
  return findLookAlikesInValue(piece).map((found) => (isLoneDash ? { ...found, text: '--' } : found));
}

function wordAt(text: string, offset: number): string {
  return (text.slice(0, offset).split(/\s/).at(-1) ?? '') + (text.slice(offset).split(/[ \n]/, 1)[0] ?? '');
}

/** Names each kind of slip once. The fix corrects all of them. */
export function adviseOnText(typed: string): CommandAdvice | undefined {
  // A here-document is data, and not a command.
  const head = /^.*?<<[^\n]*\n/s.exec(typed)?.[0] ?? typed;
  const body = typed.slice(head.length);
  const command = head.replaceAll(PROMPT, '');
  const lookAlikes = [...command.matchAll(PIECE)].flatMap(({ 0: piece, index }) =>
    findInPiece(piece, command.slice(0, index)).map((found) => shiftEdit(found, index)),
  );
  const slips = /^apiVersion/m.test(body)
    ? findYamlSlips(body.slice(0, body.trimEnd().lastIndexOf('\n') + 1)).filter(({ kind }) => kind !== 'copied')
    : [];
  const prompt = head.match(PROMPT)?.[0].trim();
  const firstOfEachKind = lookAlikes.filter((each) => lookAlikes.find(({ kind }) => kind === each.kind) === each);
  const sentences = [
    ...(prompt === undefined ? [] : [adviceText('command.prompt', { found: prompt })]),
    ...firstOfEachKind.map(({ kind, start }) =>
      adviceText(`command.${kind}`, { found: command.charAt(start), word: wordAt(command, start) }),
    ),
    ...slips.map(({ kind, line, found }) => adviceText(`slip.${kind}`, { line, found })),
  ];
  const bodyEdits = slips.flatMap(({ edits }) => edits);
  const fixed = applyEdits(command, lookAlikes) + applyEdits(body, bodyEdits);
  return sentences.length === 0 ? undefined : { sentence: sentences.join(' '), fixed };
}
