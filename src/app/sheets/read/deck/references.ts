// Writes pictures and links of the reference style in the inline style, because each slide is rendered apart from the definitions.
//
//     ![The plan][plan]
//                              -->    ![The plan](img/plan.png)
//     [plan]: img/plan.png
import { SHEET_LIMITS } from '#app/state/saved-sheet.ts';
import { outsideCode } from '../markup.ts';
import type { Source } from '../source.ts';
import { DEFINITION_COMMENT } from './notes.ts';

/** Captures the label and the target of `[plan]: <img/plan.png> "Title"`. */
const DEFINITION = /^ {0,3}\[([^[\]]{1,200})\]: *(?:<([^<>]+)>|(\S+))(?: +["'(].*["')])?\s*$/;
/** Without this, a line such as `[Tip]: wait` is text. */
const ADDRESS = /^#|[/\\]|\.\w+$|^mailto:/;
/** Captures the text and the label of `![text][label]`, `![text][]` and `![text]`. */
const PICTURE = /!\[([^[\]]{0,500})\](?:\[([^[\]]{0,200})\]|(?![([]))/g;
/** The same for a link, whose text may be a picture. The brackets of `.items[0]` are none. */
const LINK = /(?<![\w\]\\!])\[((?:[^[\]]|!\[[^[\]]{0,500}\]){1,500})\](?:\[([^[\]]{0,200})\]|(?![([]))/g;
/** A long target, such as a data URL, could be named thousands of times. */
const ADDED_CHARACTERS_MAX = 4 * SHEET_LIMITS.characters;

const keyOf = (label: string): string => label.trim().replaceAll(/\s+/g, ' ').toLowerCase();

function definitionIn(text: string): readonly [key: string, target: string] | undefined {
  const [, label = '', bracketed, bare = ''] = DEFINITION.exec(text) ?? [];
  const target = bracketed ?? bare;
  return ADDRESS.test(target) && !label.startsWith('^') ? [keyOf(label), target] : undefined;
}

/** Returns a function that rewrites a line outside code by the definitions of `source`. */
export function referenceResolver(source: Source): (text: string) => string {
  const definitions = source.flatMap(({ text, fenced }) => (fenced ? [] : [definitionIn(text)])).filter((each) => each !== undefined);
  // The first definition of a label counts.
  const targets = new Map(definitions.toReversed());
  let room = ADDED_CHARACTERS_MAX;

  function inline(written: string, text: string, label: string | undefined): string {
    const target = targets.get(keyOf(label || text));
    if (target === undefined || target.length > room) return written;

    room -= target.length;
    return `${written.startsWith('!') ? '!' : ''}[${text}](${/[\s()]/.test(target) ? `<${target}>` : target})`;
  }

  return (text) => {
    if (DEFINITION_COMMENT.test(text)) return text;
    if (definitionIn(text)) return '';
    // The renderer would hide any other line of this form.
    if (DEFINITION.test(text)) return text.replace('[', '\\[');
    return targets.size === 0 ? text : outsideCode(text, (piece) => piece.replaceAll(PICTURE, inline).replaceAll(LINK, inline));
  };
}
