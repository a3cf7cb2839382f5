// Bash's $'…' strings, in which escapes such as \n are decoded.
import { perDialect } from './dialect.ts';
import { decodeEscapes } from './programs/printf.ts';
import { singleQuoted } from './quote.ts';

const HERE_DOCUMENT = /(?<!<)<<-?[ \t]*['"\\]?(?<delimiter>\w+).*?\n\t*\k<delimiter>(?=\n|$)/.source;

const { bash: PATTERNS } = perDialect((substitution) => ({
  /** Matches a $'…' string, or a piece of text in which that is not special. */
  piece: new RegExp(
    String.raw`\$'(?:\\.|[^'\\])*'|\\.|\$\$|'[^']*'|"(?:\\.|${substitution}|(?!\$\(|\x60)[^"\\])*"|(?<!\S)#[^\n]*|${HERE_DOCUMENT}`,
    'gs',
  ),
  substitution: new RegExp(String.raw`\\.|${substitution}`, 'gs'),
}));

function decodeEscape(escape: string): string {
  if (/^\\['"?]/.test(escape)) return escape.slice(1);
  if (/^\\u./.test(escape)) return String.fromCodePoint(Number.parseInt(escape.slice(2), 16));
  return /^\\e/i.test(escape) ? '\u001b' : decodeEscapes(escape);
}

/** Rewrites each $'…' string as an ordinary single-quoted one. */
export function withoutDollarQuotes(script: string): string {
  if (!script.includes("$'")) return script;
  return script.replaceAll(PATTERNS.piece, (piece) => {
    if (piece.startsWith('"')) return piece.replaceAll(PATTERNS.substitution, withoutDollarQuotes);
    if (!piece.startsWith("$'")) return piece;
    return singleQuoted(piece.slice(2, -1).replaceAll(/\\(?:u[\da-fA-F]{1,4}|x[\da-fA-F]{1,2}|[0-7]{1,3}|.)/g, decodeEscape));
  });
}
