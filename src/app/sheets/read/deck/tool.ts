// Tells for which slide tool a file was written. One tool's directive is another's text, so only a mark that a lab would not have counts.
import { type Source, type SourceLine, isBlank } from '../source.ts';

export type SlideTool = 'marp' | 'slidev' | 'reveal' | 'remark';

export interface Evidence {
  readonly frontMatter: Source;
  /** The lines of all HTML comments, without their marks and indentation. */
  readonly comments: Source;
  /** The lines that the rendered page shows. */
  readonly lines: Source;
}

const MARP_SWITCH = /^["']?marp["']? *: *["']?true/i;
const MARP_SETTING =
  /^(?:_(?:class|paginate|header|footer|color|background\w+) *:|(?:headingDivider|background(?:Image|Color)) *:|paginate *: *(?:true|false)|theme *: *(?:gaia|uncover)\b|class *: *(?:lead|invert)\s*$)/;

const SLIDEV_SETTING =
  /^(?:(?:drawings|mdc|comark|colorSchema|canvasWidth|titleTemplate) *:|highlighter: *(?:shiki|prism)|theme: *(?:seriph|apple-basic)|transition: *(?:slide-|fade-out)|layout: *cover\s*$)/;
const SLIDEV_SLIDE_SETTING =
  /^(?:(?:layout|transition): *(?!true|false)[\w-]+|(?:hide|disabled|hideInToc): *true|clicks: *\d+|(?:src|background): *\S+\.\w+|class: *["']?\w+-[\w "'-]+)\s*$/;
const SLIDEV_LINE = /^\s*(?:<v-clicks?\b|::(?:left|right)::)/;

const REVEAL_SETTING =
  /^(?:(?:revealOptions|slideOptions|verticalSeparator) *:|type: *slide\s*$|(?:format:| ) *revealjs|theme: *["']?(?:black|white|league|beige|night|serif|solarized|moon|sky|blood)["']?\s*$)/;
export const REVEAL_COMMENT = /^\.(?:slide|element)\b/;
const REVEAL_LINE = /<aside\b[^<>]{0,200}\bnotes\b/;

const REMARK_PROPERTY =
  /^(?:class: *(?:[\w-]+,? +){0,8}(?:center|middle|inverse|title)(?:,? +[\w-]+){0,8}|(?:layout|exclude): *true|count: *false|background-image: *url\(.*)\s*$/;
/** `.left-column[` or `.footnote[…]`. */
const REMARK_CLASS = /^\.[a-z][\w.-]*\[/;

const MARK_LENGTH_MAX = 500;

const has = (lines: Source, pattern: RegExp): boolean =>
  lines.some(({ text, fenced }) => !fenced && pattern.test(text.slice(0, MARK_LENGTH_MAX)));

/** Lists the runs of lines without a gap that directly follow `---`. `isClosed` says that another `---` ends the run. */
function runsAfterSeparators(lines: Source): readonly { readonly lines: Source; readonly isClosed: boolean }[] {
  const runs = [{ lines: [] as SourceLine[], isClosed: false }];
  let open = runs[0];
  for (const line of lines) {
    if (!line.fenced && line.text.trimEnd() === '---') {
      if (open) open.isClosed = true;
      runs.push((open = { lines: [], isClosed: false }));
    } else if (isBlank(line.text)) open = undefined;
    else open?.lines.push(line);
  }
  return runs;
}

/** Returns undefined for plain Markdown, and for slides that have no tool's mark. */
export function toolOf({ frontMatter, comments, lines }: Evidence): SlideTool | undefined {
  if (has(frontMatter, MARP_SWITCH)) return 'marp';
  if (has(frontMatter, REVEAL_SETTING) || has(comments, REVEAL_COMMENT) || has(lines, REVEAL_LINE)) return 'reveal';

  const runs = runsAfterSeparators(lines);
  const hasSlideSettings = runs.some((run) => run.isClosed && has(run.lines, SLIDEV_SLIDE_SETTING));
  if (has(frontMatter, SLIDEV_SETTING) || hasSlideSettings || has(lines, SLIDEV_LINE)) return 'slidev';

  // Marp's command line needs no `marp: true`.
  if (has(frontMatter, MARP_SETTING) || has(comments, MARP_SETTING)) return 'marp';

  const hasProperties = runs.some((run) => has(run.lines, REMARK_PROPERTY));
  const hasRemarkNotes = runs.length > 1 && has(lines, /^\?{3}\s*$/);
  return hasProperties || hasRemarkNotes || has(lines, REMARK_CLASS) ? 'remark' : undefined;
}
