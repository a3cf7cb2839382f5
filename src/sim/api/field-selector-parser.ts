// Parses field selectors such as `status.phase!=Running,spec.nodeName=a`.
import type { FieldSelector } from './selectors.ts';
import { SelectorError } from './selectors.ts';

/** A term runs up to the next comma that no backslash protects. */
const TERMS = /(?:\\.?|[^\\,])+/gs;
const PARTS = /^(.*?)(!=|==|=)(.*)$/s;

function unescaped(match: string): string {
  if (/^\\[\\,=]$/.test(match)) return match.slice(1);
  const fault = match.startsWith('\\') ? `invalid escape sequence: ${match}` : `unescaped character in value: ${match.charCodeAt(0)}`;
  throw new SelectorError(`invalid field selector: ${fault}`);
}

/** Throws SelectorError. */
export function parseFieldSelector(text: string): FieldSelector {
  return [...(text.match(TERMS) ?? [])].sort().map((term) => {
    const [, field = '', operator, value = ''] = PARTS.exec(term) ?? [];
    if (!operator) throw new SelectorError(`invalid selector: '${text}'; can't understand '${term}'`);
    return { field, value: value.replaceAll(/\\.?|[,=]/gs, unescaped), negated: operator === '!=' };
  });
}
