// Compatibility code: the reader of release 1.4.0. A sheet that it saved counts its progress in the steps that this reader finds, so
// nothing in this folder may change what it finds. It is downloaded only for such a sheet. New sheets are read by ../read.
import { SHEET_LIMITS } from '#app/state/saved-sheet.ts';
import type { Sheet, SheetChapter, SheetProblem, Step } from '../sheet.ts';
import { type Block, type CodeBlock, blocksOf, frontMatterTitle } from './blocks.ts';
import { readsAsCommand, splitPrompt } from './command-lines.ts';
import { type ReadPart, withFiles } from './files.ts';
import type { Listing, Part } from './parts.ts';
import { plainWords, proseParts } from './prose.ts';
import { languageOf, transcriptOf } from './transcript.ts';

/** The end of a sentence that introduces printed output. */
const ANNOUNCES_OUTPUT = /\b(?:outputs?|similar to|should see|looks? like|results?|prints?|response)\b|输出|结果|显示|返回/i;
/** A transcript that was copied from a log has these. */
const TERMINAL_COLOUR = /\p{Cc}(?<!\s)\[[\d;]{0,20}m/gu;
const ANNOUNCEMENT_LENGTH = 80;

interface ReadChapter extends Omit<SheetChapter, 'parts'> {
  readonly parts: ReadPart[];
}

function beginsCode(line: string): boolean {
  const { prompt, rest } = splitPrompt(line);
  return prompt !== '' || readsAsCommand(rest) || /^(?:apiVersion|kind): /.test(line);
}

function codeParts(block: CodeBlock, before: ReadPart | undefined): readonly ReadPart[] {
  const isAnnounced = before?.kind === 'prose' && ANNOUNCES_OUTPUT.test(before.markdown.slice(-ANNOUNCEMENT_LENGTH));
  const about = { line: block.line, language: languageOf(block), info: block.info };

  const transcript = transcriptOf(block, isAnnounced);
  if (transcript) return transcript.map((part) => (part.kind === 'listing' ? { ...part, ...about, language: '', info: '' } : part));

  const text = block.lines.join('\n').replace(/^\n+/, '').trimEnd();
  return text === '' ? [] : [{ kind: 'listing', role: 'code', text, ...about }];
}

/** A separator begins a chapter with the same title, unless a heading follows it. */
function chaptersOf(blocks: readonly Block[], title: string): readonly ReadChapter[] {
  let chapter: ReadChapter = { title, level: 0, parts: [] };
  const chapters = [chapter];
  for (const block of blocks) {
    if (block.kind === 'prose') for (const part of proseParts(block)) chapter.parts.push(part);
    else if (block.kind === 'code') for (const part of codeParts(block, chapter.parts.at(-1))) chapter.parts.push(part);
    else if (block.kind === 'heading' || chapter.parts.length > 0) {
      const heading = block.kind === 'heading' ? { title: plainWords(block.title), level: block.level } : { level: 0 };
      chapter = { title: chapter.title, ...heading, parts: [] };
      chapters.push(chapter);
    }
  }
  return chapters.filter(({ level, parts }) => level > 0 || parts.length > 0);
}

/** This reader does not know the lines of its listings. */
function shownPart({ role, text }: Listing): SheetChapter['parts'][number] {
  if (role === 'output') return { kind: 'listing', role, line: 0, text };
  return { kind: 'unused', reason: role === 'comment' ? 'comment' : 'shown', line: 0, text };
}

/** `name` is the title of a sheet that has no other. */
export function parseEarlierSheet(text: string, name: string): Sheet | SheetProblem {
  if (text.length > SHEET_LIMITS.characters) return 'tooLong';

  const lines = text
    .replace(/^\uFEFF/, '')
    .replaceAll('\u00A0', ' ')
    .replaceAll(TERMINAL_COLOUR, '')
    .split(/\r\n|\r|\n/);
  const blocks = blocksOf(lines, beginsCode);
  const firstHeading = blocks.find((block) => block.kind === 'heading');
  const title = frontMatterTitle(lines) || plainWords(firstHeading?.title ?? '') || name;

  const read = chaptersOf(blocks, title);
  const readParts = read.flatMap(({ parts }) => parts);
  if (read.length + readParts.length > SHEET_LIMITS.parts) return 'tooManyParts';

  // A file may be named by a command of the next slide, so all parts are searched together.
  const replacements = withFiles(readParts);
  const steps: Step[] = [];
  let start = 0;

  const chapters = read.map((chapter, chapterIndex): SheetChapter => {
    const numbered = (part: Part): SheetChapter['parts'][number] => {
      if (part.kind === 'prose') return part;
      if (part.kind === 'listing') return shownPart(part);

      const step = { ...part, index: steps.length, chapter: chapterIndex };
      steps.push(step);
      return step;
    };
    start += chapter.parts.length;
    const parts = replacements.slice(start - chapter.parts.length, start).flat();
    return { ...chapter, parts: parts.map(numbered) };
  });
  return { title, chapters, steps };
}
