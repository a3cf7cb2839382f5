// Tries an install or an upgrade as far as its YAML, and finds the line and the cause of each mistake.
import { nearest } from '../../base/spelling.ts';
import { TemplateError } from '../../go/template/errors.ts';
import type { Source } from '../../go/template/errors.ts';
import type { Span } from '../../go/template/tracer.ts';
import type { CommandLine, FileText } from '../../kubectl/messages.ts';
import { parseYaml } from '../../sim/api/yaml.ts';
import { missingDependencies, resolveDependencies } from '../chart/dependencies.ts';
import { surroundingsOf } from '../command.ts';
import { withoutStartMarker } from '../encodings.ts';
import { HelmError, NotSimulatedError } from '../errors.ts';
import { documentsOf, isNotes } from '../render/documents.ts';
import { NestedError } from '../render/errors.ts';
import { renderChart } from '../render/render.ts';
import { computeValues } from '../values/merge.ts';
import { defaultLayers, readOrder } from './chart-order.ts';
import type { ChartOrder } from './chart-order.ts';
import { trimmedOffsets } from './links.ts';
import { unclosedBlock } from './missing-end.ts';
import { outputFault } from './output-faults.ts';
import { Recorder } from './recorder.ts';
import type { Miss } from './recorder.ts';
import { TRACED_CLUSTER, templatesOf } from './revision.ts';
import { valuesOf, withUnread } from './traced-values.ts';
import type { ChartCause, ChartProblem, FilePlace, TracedValue } from './types.ts';
import { childPath, filePlace, isWithin } from './value-paths.ts';

const UNCLOSED_REASONS = /^unexpected (?:EOF|<define>)|^expected end/;

/** A mistake in a template, before its file is known. */
interface Fault extends Omit<ChartProblem, 'place'> {
  readonly span: Span | undefined;
}

function attempt(run: () => unknown): HelmError | undefined {
  try {
    run();
    return undefined;
  } catch (error) {
    if (error instanceof HelmError) return error;
    throw error;
  }
}

function causeOfMiss({ holder, key, otherKeys }: Miss): ChartCause {
  if (key === 'Values') return { code: 'movedDot', name: key };
  const nameOf = (each: string): string => (holder === undefined ? `.${each}` : `.Values.${childPath(holder, each)}`);
  const meant = nearest(key, otherKeys);
  return meant === undefined
    ? { code: 'missingValue', name: nameOf(key) }
    : { code: 'misspeltValue', name: nameOf(key), meant: nameOf(meant) };
}

/** Returns the line of an error, or of the innermost included template that is a file. */
function lineOfError(error: TemplateError, sources: readonly Source[]): Span | undefined {
  const inner = error.cause instanceof NestedError ? lineOfError(error.cause.inner, sources) : undefined;
  const [, name, line = 1] = /^(.*?):(\d+)(?::\d+)?$/.exec(error.location) ?? [];
  const source = sources.find((each) => each.name === name);
  if (inner || !source) return inner;

  const lines = source.text.split('\n').slice(0, Number(line));
  const end = lines.join('\n').length;
  return { source, start: end - (lines.at(-1)?.length ?? 0), end };
}

function renderFault({ message, cause: error }: HelmError, sources: readonly Source[], miss: Miss | undefined): Fault {
  const fault = { verdict: 'problem', message, cause: undefined } as const;
  if (!(error instanceof TemplateError)) return { ...fault, span: undefined };

  const span = lineOfError(error, sources);
  const unclosed = span && UNCLOSED_REASONS.test(error.reason) ? unclosedBlock(span.source) : undefined;
  if (unclosed) return { ...fault, span: unclosed.span, cause: { code: 'missingEnd', name: unclosed.keyword } };
  return miss && miss.span.source.name === span?.source.name ? { ...fault, span: miss.span, cause: causeOfMiss(miss) } : { ...fault, span };
}

/** Helm prints nothing for a missing value. Charts also ask for optional values, so only a blank or an unused similar name counts. */
function missFaults(misses: readonly Miss[], values: readonly TracedValue[]): readonly Fault[] {
  return misses.flatMap((miss): readonly Fault[] => {
    const cause = causeOfMiss(miss);
    const isUnused = (meant: string): boolean => values.some(({ path, unread }) => unread && isWithin(`.Values.${path}`, meant));
    const fault = { span: miss.span, message: undefined };
    if (cause.code === 'missingValue') return miss.isBlank ? [{ ...fault, verdict: 'note', cause: { ...cause, code: 'emptyValue' } }] : [];
    return miss.isBlank || (cause.code === 'misspeltValue' && isUnused(cause.meant)) ? [{ ...fault, verdict: 'problem', cause }] : [];
  });
}

function outputFaults({ outputs }: Recorder, rendered: readonly FileText[]): readonly Fault[] {
  return rendered.flatMap((file): readonly Fault[] => {
    const fault = isNotes(file) ? undefined : outputFault(outputs.get(file.name) ?? []);
    const message = attempt(() => documentsOf([file]))?.message;
    if (!fault && message === undefined) return [];
    return [{ verdict: message === undefined ? 'note' : 'problem', span: fault?.span, cause: fault?.cause, message }];
  });
}

function unreadProblem({ path, unread, place }: TracedValue): readonly ChartProblem[] {
  return unread ? [{ verdict: 'note', place, cause: { ...unread, name: path }, message: undefined }] : [];
}

function checkOrder(order: ChartOrder): readonly ChartProblem[] {
  // Opening a folder skips packed subcharts, so they may be missing through no fault of the user's.
  const name = missingDependencies(order.chart).join(', ');
  if (name !== '') return [{ verdict: 'notSimulated', place: undefined, cause: { code: 'missingSubchart', name }, message: undefined }];

  const chart = resolveDependencies(order.chart, order.values);
  const templates = templatesOf(chart);
  function placed({ span, ...rest }: Fault): ChartProblem {
    const template = templates.find(({ engineName }) => engineName === span?.source.name);
    const file = template && order.folder !== undefined ? { name: order.folder + template.name, text: template.text } : undefined;
    return { ...rest, place: file && span && filePlace(file, ...trimmedOffsets(span)) };
  }

  const recorder = new Recorder();
  const facts = { name: order.name, namespace: 'default', revision: 1, isUpgrade: false };
  const surroundings = { ...surroundingsOf({ startUs: 0 }, TRACED_CLUSTER), tracer: recorder };
  let rendered: readonly FileText[] = [];
  const failure = attempt(() => (rendered = renderChart(chart, order.values, facts, surroundings)));
  const sources = templates.map(({ engineName, text }) => ({ name: engineName, text }));
  if (failure) return [placed(renderFault(failure, sources, recorder.openMiss))];

  const listed = valuesOf([...defaultLayers(chart, order), ...order.layers], computeValues(chart, order.values));
  const values = withUnread(listed, recorder, order.chart, chart);
  const faults = [...missFaults(recorder.misses, values), ...outputFaults(recorder, rendered)];
  return [...faults.map(placed), ...values.flatMap(unreadProblem)];
}

/** Finds the line of a values file or a Chart.yaml that is not YAML. */
function syntaxPlace(files: readonly FileText[], message: string): FilePlace | undefined {
  for (const file of files.filter(({ name }) => message.includes(name.replace(/.*\//, '')))) {
    const { problem } = parseYaml(withoutStartMarker(file.text));
    if (problem) return filePlace(file, file.text.lastIndexOf('\n', problem.offset - 1) + 1, file.text.length);
  }
  return undefined;
}

/** Returns each mistake once, with the problems before the notes. */
export function checkChart(line: CommandLine): readonly ChartProblem[] {
  try {
    const distinct = new Map(checkOrder(readOrder(line)).map((problem) => [JSON.stringify(problem), problem]));
    return [...distinct.values()].sort((a, b) => Number(a.verdict === 'note') - Number(b.verdict === 'note'));
  } catch (error) {
    if (error instanceof NotSimulatedError)
      return [{ verdict: 'notSimulated', place: undefined, cause: undefined, message: error.message }];
    if (!(error instanceof HelmError)) throw error;
    return [{ verdict: 'problem', place: syntaxPlace(line.files, error.message), cause: undefined, message: error.message }];
  }
}
