// The keywords that limit a number, as one table.
import { problemAt } from './problems.ts';
import type { ValueProblem } from './problems.ts';
import type { Props } from './props.ts';

const MAX_FLOAT = 3.4028234663852886e38;

interface Keyword {
  readonly name: 'multipleOf' | 'minimum' | 'maximum';
  /** Names the limit if it does not fit the type itself. */
  readonly title: string;
  /** Describes the expected value if this one is invalid. */
  readonly demand: (value: number, limit: number, props: Props) => string | false;
}

const bound =
  (side: string, sign: number, isExclusive: (props: Props) => boolean | undefined): Keyword['demand'] =>
  (value, limit, props) =>
    isExclusive(props) ? sign * value <= sign * limit && `${side} than` : sign * value < sign * limit && `${side} than or equal to`;

const KEYWORDS: readonly Keyword[] = [
  {
    name: 'multipleOf',
    title: 'MultipleOf',
    // A real server multiplies by the reciprocal of a fraction, and users see its rounding.
    demand: (value, factor) => !Number.isInteger(factor < 1 ? (1 / factor) * value : value / factor) && 'a multiple of',
  },
  { name: 'minimum', title: 'Minimum boundary', demand: bound('greater', 1, (props) => props.exclusiveMinimum) },
  { name: 'maximum', title: 'Maximum boundary', demand: bound('less', -1, (props) => props.exclusiveMaximum) },
];

function fits(n: number, type: string, format: string): boolean {
  const max = format === 'int32' ? 2 ** 31 - 1 : 2 ** 63;
  if (type === 'integer') return Number.isInteger(n) && n >= -max - 1 && n <= max;
  return type !== 'number' || format !== 'float' || Math.abs(n) <= MAX_FLOAT;
}

const goNumber = (n: number): string => (n !== 0 && Math.abs(n) < 1e-4 ? n.toExponential() : String(n)).replace(/(?<=e[+-])\d$/, '0$&');

export function numberProblems(value: number, props: Props, type: string, format: string, path: string): readonly ValueProblem[] {
  const formatText = format === '' ? '(default format)' : `with format ${format}`;
  const misfits = (n: number, title: string): readonly ValueProblem[] =>
    fits(n, type, format) ? [] : [{ text: `${title} value must be of type ${type} ${formatText} in ${path}` }];
  const problemsWith = ({ name, title, demand }: Keyword): readonly ValueProblem[] => {
    const written = props[name];
    if (written === undefined) return [];
    const limit = Number.isInteger(value) && fits(written, type, format) ? Math.trunc(written) : written;
    const wanted = demand(value, limit, props);
    const problem =
      name === 'multipleOf' && limit <= 0
        ? { name: path, text: `factor MultipleOf declared for ${path} must be positive: ${goNumber(limit)}`, value: limit }
        : wanted && problemAt(path, `should be ${wanted} ${goNumber(limit)}`, value);
    return [...misfits(written, title), ...(problem ? [problem] : [])];
  };
  return [...misfits(value, 'Checked'), ...KEYWORDS.flatMap(problemsWith)];
}
