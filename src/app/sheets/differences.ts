// Compares what a command has printed with the output that the author shows. Names, ages and addresses always differ, and are ignored.
import { isWatch, showsPassingState } from './followers.ts';

export type Difference =
  | { readonly code: 'rows'; readonly author: number; readonly ours: number }
  | { readonly code: 'status' | 'ready'; readonly author: string; readonly ours: string }
  | { readonly code: 'error'; readonly author: string };

interface Table {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

const HEADING = /^(?:NAME|NAMESPACE|REVISION)\s+[A-Z]/;
/** The rows of these depend on the cluster, and not on the sheet. */
const ABOUT_CLUSTER =
  /\s(?:no|nodes?|ns|namespaces?|sc|storageclass(?:es)?|cs|crds?|clusterrole\w*|api-resources|top|config|-A|--all-namespaces)(?!\S)|kube-system/;
const ELLIPSIS = /^[\s[(]*(?:\.{3}|…)/m;
/** `Warning: v1 Endpoints is deprecated`, or a line of kubectl's log such as `W0102 15:04:05.000000 ...`. */
const WARNING = /^(?:warning:|[WEI]\d{4} \d)/i;
/** kubectl's errors, such as `error: unknown flag`, which mean a refusal on any line. */
const KUBECTL_ERROR = /^(?:Error from server|error: ).*/m;
/** How other refusals begin: `Error: unknown flag`, `The Pod "web" is invalid`, `curl: (7) Failed` or `sh: ps: not found`. */
const REFUSAL =
  /^(?:(?:error|fatal)\b[: ]|The \S+ "[^"]*" is invalid|Unable to connect|The connection to |\S* *Exiting due to |curl: \(\d+\)|wget: )|^\S+: .*(?:not found|denied|not permitted|no such file|read-only)/i;
/** The commands whose output may quote an error, such as `kubectl logs web`. */
const QUOTES_ERRORS = /(?:^|\s)(?:logs|cat|tail|head|grep|echo|journalctl)\s/;

const linesWithoutWarnings = (text: string): readonly string[] =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => !WARNING.test(line));

/** Returns the line of an output which says that the command was refused. */
function refusalIn(command: string, output: string): string | undefined {
  const first = linesWithoutWarnings(output).find((line) => line !== '') ?? '';
  const isRefusal = REFUSAL.test(first) && !QUOTES_ERRORS.test(command);
  return KUBECTL_ERROR.exec(output)?.[0] ?? (isRefusal ? first : undefined);
}

/** Returns the only table of a text. */
function tableOf(text: string): Table | undefined {
  const lines = linesWithoutWarnings(text);
  const start = lines.findIndex((line) => HEADING.test(line));
  if (start < 0 || lines.findLastIndex((line) => HEADING.test(line)) !== start) return undefined;

  const [columns = [], ...rows] = lines.slice(start).map((line) => line.split(/\s+/));
  const end = rows.findIndex((row) => row.length < 2);
  return { columns, rows: end < 0 ? rows : rows.slice(0, end) };
}

function valuesIn({ columns, rows }: Table, column: string): string {
  const values = rows.flatMap((row) => row[columns.indexOf(column)] ?? []);
  // A pod that fails alternates between these.
  const steady = values.map((value) => value.replace('ErrImagePull', 'ImagePullBackOff').replace(/^Error$/, 'CrashLoopBackOff'));
  return [...new Set(steady)].toSorted().join(', ');
}

/** Returns the first clear disagreement of a command that has worked. */
export function differenceOf(command: string, printed: string, output: string): Difference | undefined {
  const error = refusalIn(command, printed);
  if (error !== undefined) return refusalIn(command, output) === undefined ? { code: 'error', author: error } : undefined;

  const author = tableOf(printed);
  if (!author || isWatch(command) || ABOUT_CLUSTER.test(command)) return undefined;
  if (output.includes('No resources found'))
    return author.rows.length > 0 ? { code: 'rows', author: author.rows.length, ours: 0 } : undefined;

  const ours = tableOf(output);
  if (ours?.columns.slice(0, 2).join() !== author.columns.slice(0, 2).join() || ELLIPSIS.test(printed)) return undefined;

  // No two clusters are at the same point of a change.
  if (showsPassingState(printed) && showsPassingState(output)) return undefined;
  if (author.rows.length !== ours.rows.length) return { code: 'rows', author: author.rows.length, ours: ours.rows.length };

  const [status, ready] = (['status', 'ready'] as const).map((code) => {
    const values = { author: valuesIn(author, code.toUpperCase()), ours: valuesIn(ours, code.toUpperCase()) };
    return values.author !== '' && values.ours !== '' && values.author !== values.ours ? { code, ...values } : undefined;
  });
  return status ?? ready;
}
