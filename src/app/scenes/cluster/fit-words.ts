// Fits the words of a shape into the room beside it. A text is drawn whole, in one row or several, or not at all.
import { textWidth } from '../diagram/text-width.ts';
import { FONT_PX } from '../diagram/type-scale.ts';
import type { Size } from './boxes.ts';

/** The kinds of text, from top to bottom, each with its rank. Where room is short, those of the lowest ranks stay. */
const RANKS = {
  kind: 3,
  name: 2,
  version: 3,
  count: 0,
  id: 5,
  state: 1,
  alert: 3,
  share: 3,
  reason: 6,
  wait: 4,
  fact: 4,
  note: 8,
} as const;

export type Role = keyof typeof RANKS;

export interface Text {
  readonly role: Role;
  /** The text, and then shorter ways to say it. */
  readonly forms: readonly string[];
  readonly tone?: 'good' | 'warn' | 'bad' | 'now' | 'soft' | undefined;
  /** The key of the workload whose colour it has. */
  readonly workload?: string | undefined;
  readonly testId?: string | undefined;
  /** A name that is never larger than this. */
  readonly largestPx?: number;
}

export interface FittedText extends Text {
  readonly rows: readonly string[];
  readonly fontPx: number;
  readonly rowPx: number;
}

export const ROW_PX = 15;
export const NAME_ROW_PX = 18;
/** A wait has a ring and the time left after its words. */
const WAIT_PX = 56;
const ROWS_MAX = { name: 2, other: 3 };

/** Chinese letters and their punctuation are as wide as they are high, in every font. */
const FULL_WIDTH = /[\u3000-\u9fff\uff00-\uffef]/g;
/** A row may end after a space, and between Chinese letters. */
const WORD_ENDS = /(?<= )|(?<=[\u3000-\u9fff\uff00-\uffef])(?![ ，。：）、])/;
/** A word that is too long for a row is divided into its parts: `Crash|Loop|Back|Off`, `shop-|api`, `shop.test|/blog`, `cart|service`. */
const PART_ENDS = /(?<=[-_:,=])|(?=[/.][a-z])|(?<=[a-z])(?=[A-Z]|(?:service|server|controller|manager|generator|worker)$)/;
/** Words.module.css draws these roles in regular letters, which are at most this share as wide as bold ones. */
const REGULAR: ReadonlySet<Role> = new Set(['kind', 'id', 'reason', 'wait', 'fact', 'note']);
const REGULAR_SHARE = 0.975;
/** The name of a kind is known only whole. */
const ONE_ROW: ReadonlySet<Role> = new Set(['kind', 'version']);

/** The words that the back row must be able to read. */
const ESSENTIAL: ReadonlySet<Role> = new Set(['name', 'count', 'state']);

/** Returns the width of words in either language. */
export function wordsWidth(text: string, sizePx: number = FONT_PX.text, isBold = true): number {
  const narrow = text.replace(FULL_WIDTH, '');
  return Math.ceil(textWidth(narrow, sizePx) * (isBold ? 1 : REGULAR_SHARE) + (text.length - narrow.length) * sizePx);
}

/**
 * Divides a text into rows that are no wider than `width`. Returns undefined if one of its parts is wider.
 *
 * Example: where ten letters fit into a row, `CrashLoopBackOff` becomes `CrashLoop` and `BackOff`.
 */
export function wrap(text: string, width: number, fontPx: number = FONT_PX.text, isBold = true): readonly string[] | undefined {
  const fits = (row: string): boolean => wordsWidth(row.trimEnd(), fontPx, isBold) <= width;
  if (fits(text)) return [text];

  const rows: string[] = [];
  for (const part of text.split(WORD_ENDS).flatMap((word) => (fits(word) ? word : word.split(PART_ENDS)))) {
    const last = rows.at(-1);
    if (!fits(part)) return undefined;
    if (last !== undefined && fits(last + part)) rows[rows.length - 1] = last + part;
    else rows.push(part);
  }
  return rows;
}

type Forms = string | false | undefined | readonly string[];

export const textOf = (role: Role, forms: Forms, rest?: Omit<Text, 'role' | 'forms'>): readonly Text[] =>
  forms ? [{ role, forms: [forms].flat(), ...rest }] : [];

export const textsOf = (role: Role, texts: readonly (string | false | undefined)[]): readonly Text[] =>
  texts.flatMap((text) => textOf(role, text));

export const wordsHeight = (texts: readonly FittedText[]): number => texts.reduce((sum, text) => sum + heightOf(text), 0);

const heightOf = ({ rows, rowPx }: FittedText): number => rows.length * rowPx;

/** A name gets smaller before it takes a second row, and takes a second row before it is shortened. */
function fitText(text: Text, { width, height }: Size, leastPx: number): FittedText | undefined {
  const isName = text.role === 'name';
  const isBold = !REGULAR.has(text.role) || text.tone !== undefined || text.workload !== undefined;
  const rowsMax = ONE_ROW.has(text.role) ? 1 : ROWS_MAX[isName ? 'name' : 'other'];
  const room = text.role === 'wait' ? width - WAIT_PX : width;
  const fonts = [FONT_PX.name, FONT_PX.tightName].filter((fontPx) => isName && fontPx >= leastPx && fontPx <= (text.largestPx ?? fontPx));

  for (const form of text.forms) {
    const inOneRow = fonts
      .filter((fontPx) => wordsWidth(form, fontPx) <= room)
      .map((fontPx) => ({ rows: [form], fontPx, rowPx: fontPx === FONT_PX.name ? NAME_ROW_PX : ROW_PX }));
    const rows = room < 0 ? undefined : wrap(form, room, leastPx, isBold);
    const wrapped = rows && rows.length <= rowsMax ? [{ rows, fontPx: leastPx, rowPx: ROW_PX }] : [];

    const fitted = [...inOneRow, ...wrapped].map((each) => ({ ...text, ...each })).find((each) => heightOf(each) <= height);
    if (fitted) return fitted;
  }
  return undefined;
}

function fitByRank(texts: readonly Text[], box: Size, essentialPx: number): readonly FittedText[] {
  const fitted = new Map<Text, FittedText>();
  let { height } = box;

  for (const text of texts.toSorted((a, b) => RANKS[a.role] - RANKS[b.role])) {
    const own = fitText(text, { width: box.width, height }, ESSENTIAL.has(text.role) ? essentialPx : FONT_PX.text);
    if (!own) continue;

    fitted.set(text, own);
    height -= heightOf(own);
  }

  const roles = Object.keys(RANKS);
  return texts.toSorted((a, b) => roles.indexOf(a.role) - roles.indexOf(b.role)).flatMap((text) => fitted.get(text) ?? []);
}

const countEssential = (texts: readonly Text[]): number => texts.filter(({ role }) => ESSENTIAL.has(role)).length;

/**
 * Returns the texts that fit into a box, from top to bottom.
 *
 * Example: of a name, a state and a reason, a box with room for two rows keeps the state and the name, whose ranks are lowest. It draws the
 * name first.
 *
 * @param backRowPx on a slide, the least size of names, counts and states. They stay smaller if one of them would otherwise be left out.
 */
export function fitWords(texts: readonly Text[], box: Size, backRowPx?: number): readonly FittedText[] {
  const usual = fitByRank(texts, box, FONT_PX.text);
  if (backRowPx === undefined) return usual;

  const enlarged = fitByRank(texts, box, backRowPx);
  return countEssential(enlarged) >= countEssential(usual) ? enlarged : usual;
}
