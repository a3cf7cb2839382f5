// Reads Markdown into a sheet. This is a pure function, and runs nothing.
//
//     Markdown --dialects, then the parser--> blocks --> commands, code and prose --> files and edits --> corrections --> chapters
//
// No reader understands every author, so only what is certain becomes a step. Everything else is listed as not used, with a reason.
//
// Measure the reader on public beginners' sheets that are chosen before they are tried. The last eight had 325 commands and edits. One was
// run although its author did not mean it, six parts were dropped without being listed, and 26 failed because of the reader or the
// rehearsal. These counts are model-labelled, and were taken before the corrections that they led to.
import { SHEET_LIMITS } from '#app/state/saved-sheet.ts';
import type { Command, Sheet, SheetChapter, SheetProblem, Step } from '../sheet.ts';
import { withApplyOffers } from './applies.ts';
import { type Block, type CodeBlock, blocksOf } from './blocks.ts';
import { withCautions, withLaterWarnings } from './cautions.ts';
import { looksPrinted } from './command-lines.ts';
import { withCorrections } from './corrections.ts';
import { toCommonMark } from './dialects/index.ts';
import { frontMatterTitle } from './dialects/slides.ts';
import { type Code, type Draft, announcesOutput, beyondProse, leadOf, partsAfter, partsBefore } from './drafts.ts';
import { withEdits } from './edits.ts';
import { ownName } from './file-names.ts';
import { type ClassedDraft, withFiles } from './files.ts';
import { fileOpenedBy, namesIn } from './manifests.ts';
import { plainWords } from './markup.ts';
import { CREATES_FILE } from './phrases.ts';
import { proseParts, withUnfencedCode } from './prose.ts';
import { sourceOf } from './source.ts';
import { isOutputLanguage, showsRootPrompt, styleOf } from './styles.ts';
import { printsAssignments, transcriptOf, withoutNumbering } from './transcript.ts';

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

function draftsOf(blocks: readonly Block[]): readonly Draft[] {
  const hasRootPrompts = blocks.some((block) => block.kind === 'code' && showsRootPrompt(block));
  const parts: Draft[] = [];
  for (const block of blocks) {
    if (parts.length > SHEET_LIMITS.parts) break;

    if (block.kind === 'heading') parts.push({ ...block, title: plainWords(block.title) });
    else for (const part of block.kind === 'prose' ? proseParts(block) : codeParts(block, parts, hasRootPrompts)) parts.push(part);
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

/** A separator begins a chapter with the same title, unless a heading follows it. */
function sheetOf(parts: readonly ClassedDraft[], title: string): Sheet {
  type OpenChapter = SheetChapter & { readonly parts: SheetChapter['parts'][number][] };
  const chapters: OpenChapter[] = [];
  const steps: Step[] = [];
  let chapter: OpenChapter | undefined;

  for (const part of parts) {
    if (part.kind === 'heading') {
      if (part.level > 0) chapters.push((chapter = { title: part.title, level: part.level, parts: [] }));
      else if (chapter?.parts.length) chapter = undefined;
      continue;
    }

    if (!chapter) chapters.push((chapter = { title: chapters.at(-1)?.title ?? title, level: 0, parts: [] }));
    if (part.kind === 'prose') chapter.parts.push({ kind: 'prose', markdown: part.markdown });
    else if (part.kind === 'listing' || part.kind === 'unused') chapter.parts.push(part);
    else {
      const step = { ...part, index: steps.length, chapter: chapters.length - 1 };
      steps.push(step);
      chapter.parts.push(step);
    }
  }
  return { title, chapters, steps };
}

/** `name` is the title of a sheet that has no other. `corrections` has the ids of the parts whose reading the user has reversed. */
export function parseSheet(text: string, name: string, corrections: readonly string[] = []): Sheet | SheetProblem {
  if (text.length > SHEET_LIMITS.characters) return 'tooLong';

  const source = sourceOf(text);
  const blocks = blocksOf(toCommonMark(source)).flatMap((block) => (block.kind === 'prose' ? withUnfencedCode(block) : [block]));
  const drafts = draftsOf(blocks);
  if (drafts.length >= SHEET_LIMITS.parts) return 'tooManyParts';

  const heading = drafts.find((part) => part.kind === 'heading' && part.level > 0);
  const title = frontMatterTitle(source) || (heading?.kind === 'heading' && heading.title) || name;

  const classed = withFiles(withLaterWarnings(drafts));
  const parts = withCorrections(withEdits(withApplyOffers(classed)), corrections);
  return parts.length > 2 * SHEET_LIMITS.parts ? 'tooManyParts' : sheetOf(withPrinted(parts), title);
}
