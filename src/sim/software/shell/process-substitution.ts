// The parser has no `<(…)`. For the shell of a node, it is rewritten to a `$(…)` that gives the name of a file with the output.

/** Starts the script of such a `$(…)`. No real script contains this character. */
export const AS_FILE = '\0';

/** Here-documents, escapes, quotes and comments are matched first, so that what they contain stays as it is. */
const SYNTAX = /<<-?[ \t]*(['"]?)(\w+)\1[^\n]*\n(?:[^\n]*\n)*?[ \t]*\2(?=\n|$)|\\.|'[^']*'|"(?:\\.|[^"\\])*"|(?<=^|\s)#[^\n]*|(?<=\s)<\(/gs;

export const withoutProcessSubstitution = (script: string): string =>
  script.includes('<(') ? script.replaceAll(SYNTAX, (found) => (found === '<(' ? `$(${AS_FILE}` : found)) : script;
