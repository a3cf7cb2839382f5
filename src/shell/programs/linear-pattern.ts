// Regular expressions that people type. Those of JavaScript can take for ever on a short line, as `(a+)+$` does.
import { RE2JS } from 're2js';

/** Matches as RE2 does: in a time that grows with the text and no faster. Everything that takes a RegExp takes it. */
class LinearPattern extends RegExp {
  private readonly compiled: RE2JS;

  /** JavaScript makes another one of it when a text is split. */
  constructor(pattern: string | RegExp, flags: string) {
    super(pattern, flags);
    this.compiled = RE2JS.compile(typeof pattern === 'string' ? pattern : pattern.source, this.ignoreCase ? RE2JS.CASE_INSENSITIVE : 0);
  }

  override exec(text: string): RegExpExecArray | null {
    const matcher = this.compiled.matcher(text);
    const goesOn = this.global || this.sticky;
    const fromIndex = goesOn ? this.lastIndex : 0;
    if (fromIndex > text.length || !matcher.find(fromIndex) || (this.sticky && matcher.start() !== fromIndex)) {
      this.lastIndex = 0;
      return null;
    }
    if (goesOn) this.lastIndex = matcher.end();
    const groups = Array.from({ length: matcher.groupCount() + 1 }, (_, i) => matcher.group(i) ?? undefined);
    return Object.assign(groups, { index: matcher.start(), input: text }) as unknown as RegExpExecArray;
  }
}

/** @throws SyntaxError for what is no expression. One that refers back to a group is left to JavaScript. */
export function linearPattern(source: string, flags = ''): RegExp {
  if (/\\[1-9]/.test(source)) return new RegExp(source, flags);
  try {
    return new LinearPattern(source, flags);
  } catch (error) {
    throw error instanceof SyntaxError ? error : new SyntaxError(String(error));
  }
}
