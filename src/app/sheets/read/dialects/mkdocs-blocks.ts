// MkDocs also writes tabs and notes between slashes. This rewrites them in the indented form, which mkdocs.ts reads:
//
//     /// tab | Linux          ===+ "Linux"
//         select: true    -->      text
//     text
//     ///
import { type Source, type SourceLine, findLine, indentOf, shifted } from '../source.ts';
import type { DialectRules } from './tabs.ts';

/** Captures the slashes, the type and the title of `/// tab | Linux` or `//// note`. */
const OPENING = /^\s*(\/{3,}) *([\w-]+) *(?:\|(.*))?$/;
/** An option, such as `new: true`, which is indented directly below the opening line. */
const OPTION = /^\s+[a-z]+: /;
const BODY_INDENT = 4;
const DEPTH_MAX = 8;

function headerOf(type: string, title: string, options: Source): string {
  const isSet = (name: string): boolean => options.some(({ text }) => text.trim().toLowerCase() === `${name}: true`);
  if (type !== 'tab') return title === '' ? `!!! ${type}` : `!!! ${type} "${title}"`;
  return `===${isSet('new') ? '!' : ''}${isSet('select') ? '+' : ''} "${title}"`;
}

export function mkdocsBlocks(source: Source, { readsTabOptions }: DialectRules): Source {
  if (!readsTabOptions) return source;

  const result: SourceLine[] = [];
  /** The slashes of the blocks that are open, the innermost last. */
  const open: string[] = [];

  for (let index = 0; index < source.length; index++) {
    const line = source[index] as SourceLine;
    const text = line.fenced ? '' : line.text;
    const [, slashes, type = '', title = ''] = (open.length < DEPTH_MAX && OPENING.exec(text)) || [];
    const indent = open.length * BODY_INDENT;

    if (text.trim() === open.at(-1)) {
      open.pop();
      result.push({ ...line, text: '' });
    } else if (slashes === undefined) result.push({ ...line, text: shifted(line.text, indent) });
    else {
      const isOption = (each: SourceLine): boolean => OPTION.test(each.text) && indentOf(each.text) >= indentOf(text) + BODY_INDENT;
      const end = findLine(source, index + 1, (each) => !isOption(each));
      const header = headerOf(type, title.trim(), source.slice(index + 1, end));

      result.push({ ...line, text: shifted(header, indentOf(text) + indent) });
      open.push(slashes);
      index = end - 1;
    }
  }
  return result;
}
