// The printf function of Go templates (models package fmt for JSON values).
import type { Json } from '../../base/json.ts';
import { goQuote, goSyntax, goValue } from '../format.ts';
import { bytesOfText } from '../../base/byte-text.ts';

export type Value = Json | undefined;

const DIRECTIVE = /%([-+# 0]*)(\d+|\*)?(?:\.(\d*))?(.)/gsu;

export function goSprintf(format: string, values: readonly Value[]): string {
  let next = 0;
  const text = format
    .replace(DIRECTIVE, (_, flags: string, width: string | undefined, precision: string | undefined, verb: string) => {
      if (verb === '%') return '%';
      const size = width === '*' ? Number(values[next++]) : Number(width ?? 0);
      if (next >= values.length) return `%!${verb}(MISSING)`;
      const shown = verbText(verb, values[next++], precision === undefined ? undefined : Number(precision), flags);
      if (flags.includes('-')) return shown.padEnd(size);
      return flags.includes('0') && typeof values[next - 1] === 'number' ? shown.padStart(size, '0') : shown.padStart(size);
    })
    .replace(/%$/, '%!(NOVERB)');
  const extra = values.slice(next).map((value) => `${goType(value)}=${goValue(value)}`);
  return extra.length === 0 ? text : `${text}%!(EXTRA ${extra.join(', ')})`;
}

export function goType(value: Value): string {
  if (value === null || value === undefined) return '<nil>';
  if (Array.isArray(value)) return '[]interface {}';
  if (typeof value === 'object') return 'map[string]interface {}';
  return typeof value === 'boolean' ? 'bool' : typeof value === 'string' ? 'string' : Number.isInteger(value) ? 'int64' : 'float64';
}

const BASES: Readonly<Record<string, number>> = { d: 10, b: 2, o: 8, x: 16, X: 16 };

function verbText(verb: string, value: Value, precision: number | undefined, flags: string): string {
  const wrong = `%!${verb}(${goType(value)}=${goValue(value)})`;
  const cut = (text: string): string => (precision === undefined ? text : Array.from(text).slice(0, precision).join(''));
  if (verb === 'v') return flags.includes('#') ? goSyntax(value) : cut(goValue(value));
  if (verb === 'T') return goType(value);
  if (value === undefined || value === null) return `%!${verb}(<nil>)`;
  if (typeof value === 'string')
    return verb === 's'
      ? cut(value)
      : verb === 'q'
        ? goQuote(cut(value))
        : verb === 'x'
          ? hex(value)
          : verb === 'X'
            ? hex(value).toUpperCase()
            : wrong;
  if (typeof value === 'boolean') return verb === 't' ? String(value) : wrong;
  if (typeof value === 'number') return numberText(verb, value, precision, flags) ?? wrong;
  return verb === 's' ? goValue(value) : wrong;
}

function numberText(verb: string, value: number, precision: number | undefined, flags: string): string | undefined {
  const sign = flags.includes('+') && value >= 0 ? '+' : '';
  const base = BASES[verb];
  if (Number.isInteger(value)) {
    if (base !== undefined) return sign + (verb === 'X' ? value.toString(base).toUpperCase() : value.toString(base));
    if (verb === 'c') return String.fromCodePoint(value);
    if (verb === 'q') return `'${String.fromCodePoint(value)}'`;
    return undefined;
  }
  if (verb === 'f' || verb === 'F') return sign + value.toFixed(precision ?? 6);
  if (verb === 'e') return sign + value.toExponential(precision ?? 6).replace(/e([+-])(\d)$/, 'e$10$2');
  return verb === 'g' ? sign + (precision === undefined ? String(value) : String(Number(value.toPrecision(precision)))) : undefined;
}

const hex = (text: string): string => [...bytesOfText(text)].map((byte) => byte.toString(16).padStart(2, '0')).join('');
