// Finds glossary terms in running text.
import { TERMS, type Term } from './terms.ts';

export interface TextPart {
  readonly text: string;
  readonly term?: Term;
}

const HAN = /\p{Script=Han}/u;

function formsOf(spelling: string): readonly string[] {
  if (HAN.test(spelling)) return [spelling];
  const cases = [spelling, spelling.charAt(0).toUpperCase() + spelling.slice(1)];
  return cases.flatMap((each) => [each, each + (each.endsWith('s') ? 'es' : 's')]);
}

const BY_FORM: ReadonlyMap<string, Term> = new Map(
  TERMS.flatMap((term) =>
    [term.name, ...term.aliases.split('|')]
      .filter((spelling) => spelling !== '')
      .flatMap(formsOf)
      .map((form) => [form, term] as const),
  ),
);

/** The longest form wins, so that "liveness probe" is not read as "probe". */
const FORMS = [...BY_FORM.keys()].toSorted((a, b) => b.length - a.length);
const CHINESE = FORMS.filter((form) => HAN.test(form)).join('|');
const ENGLISH = FORMS.filter((form) => !HAN.test(form)).join('|');
/** An English term must stand alone: `node-1` and `pod.yaml` are names. */
const PATTERN = new RegExp(String.raw`${CHINESE}|(?<![\w./=-])(?:${ENGLISH})(?![\w/=-]|\.\w)`, 'g');

/** Splits a text at the first mention of each term. Joining the parts gives the original text. */
export function findTerms(text: string): readonly TextPart[] {
  const parts: TextPart[] = [];
  let end = 0;
  for (const { 0: form, index } of text.matchAll(PATTERN)) {
    const term = BY_FORM.get(form);
    if (!term || parts.some((part) => part.term === term)) continue;
    if (index > end) parts.push({ text: text.slice(end, index) });
    parts.push({ text: form, term });
    end = index + form.length;
  }
  return end < text.length ? [...parts, { text: text.slice(end) }] : parts;
}
