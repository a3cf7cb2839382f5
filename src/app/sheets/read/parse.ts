// Reads Markdown into a sheet. This is a pure function, and runs nothing.
//
//     Markdown --dialects, then the parser--> blocks --> commands, code and prose --> files and edits --> corrections --> chapters
//
// No reader understands every author, so only what is certain becomes a step. Everything else is listed as not used, with a reason.
//
// Measure the reader on public beginners' sheets that are chosen before they are tried. Count the commands that were run although the
// author did not mean them, the parts that were dropped without being listed, and the steps that failed because of the reader.
import { SHEET_LIMITS } from '#app/state/saved-sheet.ts';
import type { Command, Sheet, SheetProblem } from '../sheet.ts';
import { withApplyOffers } from './applies.ts';
import { type Block, type CodeBlock, blocksOf } from './blocks.ts';
import { withCautions, withLaterWarnings } from './cautions.ts';
import { type Document, sheetOf, withWholeSlides } from './chapters.ts';
import { looksPrinted } from './command-lines.ts';
import { withCorrections } from './corrections.ts';
import { type DeckReading, readDeck } from './deck/deck.ts';
import { CURRENT_DIALECTS, type DialectRules } from './dialects/tabs.ts';
import { type Code, type Draft, announcesOutput, beyondProse, leadOf, partsAfter, partsBefore } from './drafts.ts';
import { withEdits } from './edits.ts';
import { ownName } from './file-names.ts';
import { type ClassedDraft, withFiles } from './files.ts';
import { instructedCommands } from './instructions.ts';
import { fileOpenedBy, namesIn } from './manifests.ts';
import { plainWords } from './markup.ts';
import { withoutPatterns } from './patterns.ts';
import { CREATES_FILE } from './phrases.ts';
import { withProseSteps } from './prose-steps.ts';
import { type InlineReader, proseParts, withUnfencedCode } from './prose.ts';
import { type Source, sourceOf } from './source.ts';
import { respell } from './spelling.ts';
import { isOutputLanguage, showsRootPrompt, styleOf } from './styles.ts';
import { withOneSystem } from './systems.ts';
import { printsAssignments, transcriptOf, withoutNumbering } from './transcript.ts';

/** The stages in which the revisions of the reader differ. A change to any other stage would also change how saved sheets are read. */
export interface Rules extends DialectRules {
  readonly readDeck: (source: Source, rules: DialectRules) => DeckReading;
  /** Rewrites the commands of a block that the terminal would not understand. */
  readonly respell: (block: Block) => Block;
  readonly inlineCommands: InlineReader;
  /** Sets aside the commands that are not meant to be run. */
  readonly setAside: (parts: readonly Draft[]) => readonly Draft[];
  /** Adds the steps that only a sentence gives. */
  readonly addImplied: (parts: readonly ClassedDraft[]) => readonly ClassedDraft[];
  /** Moves the headings at which chapters begin. The steps stay as they are. */
  readonly arrangeChapters: (parts: readonly ClassedDraft[], document: Document) => readonly ClassedDraft[];
}

export const CURRENT_RULES: Rules = {
  ...CURRENT_DIALECTS,
  readDeck,
  respell,
  inlineCommands: instructedCommands,
  setAside: (parts) => withOneSystem(withoutPatterns(parts)),
  addImplied: withProseSteps,
  arrangeChapters: withWholeSlides,
};

/** Whether a block is the text of a script, which the reader saves and does not type. */
function isScriptFile({ info, lines }: CodeBlock, before: readonly Draft[]): boolean {
  const isScriptName = (name = ''): boolean => name.endsWith('.sh');
  const lead = leadOf(before, before.length);
  const opener = beyondProse(partsBefore(before, before.length));
  const opened = opener?.kind === 'command' ? fileOpenedBy(opener.text) : undefined;

  const name = opened?.isEditor ? opened.name : CREATES_FILE.test(lead) ? namesIn(lead).at(-1) : undefined;
  const isNamed = isScriptName(name) && !lines.some((line) => line.includes(name ?? ''));
  return isNamed || isScriptName(ownName({ info, text: '' })) || lines[0]?.startsWith('#!') === true;
}

/** `before` has the sheet's parts so far. */
function codeParts(written: CodeBlock, before: readonly Draft[], hasRootPrompts: boolean): readonly Draft[] {
  const { line, language, info, aside } = written;
  const text = written.lines.join('\n').trimEnd();
  if (aside === 'hidden') return [{ kind: 'unused', reason: 'hidden', line, text }];

  const previous = before.at(-1);
  const isOutputExpected =
    announcesOutput(leadOf(before, before.length)) || (previous?.kind === 'command' && printsAssignments(previous.text));
  const block = withoutNumbering(written);
  const style = isScriptFile(block, before) ? undefined : styleOf(block, { isOutputExpected, hasRootPrompts });
  if (style) return withCautions(transcriptOf(block, style), before);

  const code: Code = { kind: 'code', line, text, language, info, isPrinted: isOutputLanguage(language), aside };
  return [code];
}

function draftsOf(blocks: readonly Block[], { inlineCommands }: Rules): readonly Draft[] {
  const hasRootPrompts = blocks.some((block) => block.kind === 'code' && showsRootPrompt(block));
  const parts: Draft[] = [];
  for (const [index, block] of blocks.entries()) {
    if (parts.length > SHEET_LIMITS.parts) break;

    if (block.kind === 'heading') parts.push({ ...block, title: plainWords(block.title) });
    else if (block.kind === 'code') for (const part of codeParts(block, parts, hasRootPrompts)) parts.push(part);
    else for (const part of proseParts(block, blocks[index + 1], inlineCommands)) parts.push(part);
  }
  return parts;
}

/** Returns the output that the sheet shows for a command: below it, perhaps as a comment, or after a sentence such as "You should see". */
function printedFor(command: Command, parts: readonly ClassedDraft[], index: number): string {
  const next = beyondProse(partsAfter(parts, index));
  if (next?.kind === 'listing' && next.role === 'output') return next.text;

  const below = parts[index + 1];
  const isCommentBelow =
    below?.kind === 'unused' && below.reason === 'comment' && below.line === command.line + command.text.split('\n').length;
  const uncommented = isCommentBelow ? below.text.replaceAll(/^# ?/gm, '') : '';
  return looksPrinted(uncommented.split('\n', 1).join()) ? uncommented : '';
}

const withPrinted = (parts: readonly ClassedDraft[]): readonly ClassedDraft[] =>
  parts.map((part, index) => (part.kind === 'command' ? { ...part, printed: printedFor(part, parts, index) } : part));

/** `name` is the title of a sheet that has no other. `corrections` has the ids of the parts whose reading the user has reversed. */
export function parseSheet(text: string, name: string, corrections: readonly string[] = [], rules = CURRENT_RULES): Sheet | SheetProblem {
  if (text.length > SHEET_LIMITS.characters) return 'tooLong';

  const { title: ownTitle, lines, source, deck } = rules.readDeck(sourceOf(text), rules);
  const written = blocksOf(lines).map(rules.respell);
  const blocks = written.flatMap((block) => (block.kind === 'prose' ? withUnfencedCode(block) : [block]));
  const drafts = draftsOf(blocks, rules);
  if (drafts.length >= SHEET_LIMITS.parts) return 'tooManyParts';

  const heading = drafts.find((part) => part.kind === 'heading' && part.level > 0);
  const title = ownTitle || (heading?.kind === 'heading' && heading.title) || name;

  const classed = rules.addImplied(withFiles(rules.setAside(withLaterWarnings(drafts))));
  const parts = withCorrections(withEdits(withApplyOffers(classed)), corrections);
  if (parts.length > 2 * SHEET_LIMITS.parts) return 'tooManyParts';

  const hasSeparators = blocks.some((block) => block.kind === 'heading' && block.level === 0);
  const document = { title, source, deck: { ...deck, hasSeparators } };
  return sheetOf(rules.arrangeChapters(withPrinted(parts), document), document);
}
