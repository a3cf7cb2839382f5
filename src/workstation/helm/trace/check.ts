// Finds the line and the cause of each mistake in a chart, and a change that cures it.
import type { CommandLine, FileText } from '#workstation/kubectl/messages.ts';
import { linesOf } from '#sim/api/yaml.ts';
import { missingDependencies } from '../chart/dependencies.ts';
import { DOUBLE_STAR } from '../chart/ignore.ts';
import { CURRENT_HELM } from '../current-behavior.ts';
import { HelmError, NotSimulatedError } from '../errors.ts';
import { readOrder } from './chart-order.ts';
import { CureFinder } from './cures.ts';
import type { Fault } from './fault.ts';
import { inspect } from './inspection.ts';
import { trimmedOffsets } from './links.ts';
import type { ChartProblem, FilePlace, TracedValue } from './types.ts';
import { filePlace } from './value-paths.ts';

/** A default that is in no file of the user's belongs to somebody else's chart. */
function unreadProblem({ path, unread, place, source }: TracedValue): readonly ChartProblem[] {
  if (!unread || (source.kind === 'defaults' && !place)) return [];
  return [{ verdict: 'note', place, cause: { ...unread, name: path }, message: undefined }];
}

function problemsOf(line: CommandLine): readonly ChartProblem[] {
  const order = readOrder(line, CURRENT_HELM);
  const name = missingDependencies(order.chart).join(', ');
  if (name !== '') return [{ verdict: 'notSimulated', place: undefined, cause: { code: 'missingSubchart', name }, message: undefined }];

  const inspection = inspect(order);
  const finder = new CureFinder(line, inspection);

  function problemOf(fault: Fault): readonly ChartProblem[] {
    const { verdict, message } = fault;
    const cure = finder.find(fault, { line, inspection });
    const { span, cause } = cure?.remedy ?? fault;
    const file = span && inspection.fileOf(span.source);
    if (verdict === 'note' && !(file && cause)) return [];

    const place = file && filePlace(file, ...trimmedOffsets(span));
    return [{ verdict, place, cause, message, ...(cure && { fix: cure.changes }) }];
  }

  // An action in a range or a helper has the same fault each time that it runs.
  const faults = new Map(inspection.faults.map((fault) => [fault.id, fault]));
  return [...[...faults.values()].flatMap(problemOf), ...inspection.values.flatMap(unreadProblem)];
}

function doubleStarPlace(files: readonly FileText[]): FilePlace | undefined {
  const file = files.find(({ name }) => name.endsWith('.helmignore'));
  const match = file && /^[^#\n]*\*\*.*/m.exec(file.text);
  return match ? filePlace(file, match.index, match.index + match[0].length) : undefined;
}

/** Finds the line of a values file or a Chart.yaml that could not be read. */
function placeOf(files: readonly FileText[], { problem }: HelmError): FilePlace | undefined {
  const file = files.find(({ name }) => name === problem?.file);
  return file && problem && filePlace(file, linesOf(file.text).lineStarts[problem.line - 1] ?? 0, file.text.length);
}

/** Returns each mistake once, with the problems before the notes. */
export function checkChart(line: CommandLine): readonly ChartProblem[] {
  try {
    const distinct = new Map(problemsOf(line).map((problem) => [JSON.stringify(problem), problem]));
    return [...distinct.values()].sort((a, b) => Number(a.verdict === 'note') - Number(b.verdict === 'note'));
  } catch (error) {
    if (error instanceof NotSimulatedError)
      return [{ verdict: 'notSimulated', place: undefined, cause: undefined, message: error.message }];
    if (!(error instanceof HelmError)) throw error;

    const place = error.message === DOUBLE_STAR ? doubleStarPlace(line.files) : placeOf(line.files, error);
    return [{ verdict: 'problem', place, cause: undefined, message: error.message }];
  }
}
