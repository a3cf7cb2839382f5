// Tries an install or an upgrade as far as its objects, and lists its faults.
import type { Source } from '#lib/go/template/errors.ts';
import type { FileText } from '#workstation/kubectl/messages.ts';
import { resolveDependencies } from '../chart/dependencies.ts';
import { surroundingsOf } from '../command.ts';
import { HelmError } from '../errors.ts';
import { documentsOf, isNotes } from '../render/documents.ts';
import type { Document } from '../render/documents.ts';
import { renderChart } from '../render/render.ts';
import { computeValues } from '../values/merge.ts';
import { defaultLayers } from './chart-order.ts';
import type { ChartOrder } from './chart-order.ts';
import { lineNameOf } from './fault.ts';
import type { Fault } from './fault.ts';
import { missFaults } from './missing-values.ts';
import { outputFault } from './output-faults.ts';
import type { Piece } from './pieces.ts';
import { Recorder } from './recorder.ts';
import { renderFault } from './render-faults.ts';
import { UNKNOWN_COMMAND, templatesOf, tracedCluster } from './revision.ts';
import { valuesOf, withUnread } from './traced-values.ts';
import { typeFault } from './type-faults.ts';
import type { TracedValue } from './types.ts';
import { currentKubernetes } from '#lib/kubernetes/version.ts';

export interface Inspection {
  readonly faults: readonly Fault[];
  readonly values: readonly TracedValue[];
  /** The documents of the templates whose output is YAML. */
  readonly documents: readonly Document[];
  /** Returns the user's file for a source. A stand-in and a packed subchart have none. */
  readonly fileOf: (source: Source) => FileText | undefined;
}

function attempt<T>(run: () => T): T | HelmError {
  try {
    return run();
  } catch (error) {
    if (error instanceof HelmError) return error;
    throw error;
  }
}

/** Output that is valid YAML may still have a block at the wrong depth, which is a note. */
function yamlFault(name: string, pieces: readonly Piece[], error: HelmError | undefined): Fault | undefined {
  const { span, remedies = [] } = outputFault(pieces) ?? {};
  if (!span && !error) return undefined;
  const id = `${name} ${span ? lineNameOf(span) : ''}`;
  return { verdict: error ? 'problem' : 'note', stage: 'yaml', id, span, cause: undefined, message: error?.message, remedies };
}

/** Throws HelmError and NotSimulatedError. */
export function inspect(order: ChartOrder): Inspection {
  const chart = resolveDependencies(order.chart, order.values);
  const templates = templatesOf(chart);
  const sources = templates.map(({ engineName, text }) => ({ name: engineName, text }));
  function fileOf({ name, text }: Source): FileText | undefined {
    const template = templates.find(({ engineName }) => engineName === name);
    const path = template ? `${order.folder}${template.name}` : name;
    return order.files.some((file) => file.name === path) ? { name: path, text } : undefined;
  }

  const recorder = new Recorder();
  const facts = { name: order.name, namespace: 'default', revision: 1, isUpgrade: false };
  const surroundings = { ...surroundingsOf(UNKNOWN_COMMAND, tracedCluster(currentKubernetes())), tracer: recorder };
  const rendered = attempt(() => renderChart(chart, order.values, facts, surroundings));
  if (rendered instanceof HelmError)
    return { faults: [renderFault(rendered, order, sources, recorder.openMiss)], values: [], documents: [], fileOf };

  const listed = valuesOf([...defaultLayers(chart, order), ...order.layers], computeValues(chart, order.values));
  const values = withUnread(listed, recorder, order.chart, chart);
  const faults = [...missFaults(recorder.misses, values, sources)];
  const documents: Document[] = [];

  for (const file of rendered.filter((each) => !isNotes(each))) {
    const pieces = recorder.outputs.get(file.name) ?? [];
    const parsed = attempt(() => documentsOf([file]));
    const own = parsed instanceof HelmError ? [] : parsed;
    const fault = yamlFault(file.name, pieces, parsed instanceof HelmError ? parsed : undefined);
    faults.push(...(fault ? [fault] : own.flatMap((document) => typeFault(document, pieces, values, order.files) ?? [])));
    documents.push(...own);
  }
  return { faults, values, documents, fileOf };
}
