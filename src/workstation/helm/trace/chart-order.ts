// Reads the chart and the values of a command line again, and remembers the file or flag that each value came from.
import { isMap, memberOf } from '#lib/go/template/data.ts';
import type { ValueMap } from '#lib/go/template/data.ts';
import type { CommandLine, FileText } from '#workstation/kubectl/messages.ts';
import { baseName, cleanPath } from '#lib/shell/paths.ts';
import type { HelmBehavior } from '../behavior.ts';
import { CHART_FILE, VALUES_FILE, filesBelow, loadChart, textOf } from '../chart/chart.ts';
import type { Chart } from '../chart/chart.ts';
import { readCommandLine } from '../command-line.ts';
import { HelmError } from '../errors.ts';
import { userValues, valueSources } from '../values/sources.ts';
import type { SettingSource } from './types.ts';
import { childPath, leavesOf } from './value-paths.ts';

/** The values that one file or flag sets. */
export interface Layer {
  readonly source: SettingSource;
  readonly leaves: ReadonlyMap<string, string>;
  /** Set if the values are in a file of the user's. The prefix is the path of a subchart. */
  readonly written?: { readonly file: FileText; readonly prefix: string } | undefined;
}

/** The contents of an install or an upgrade. */
export interface ChartOrder {
  readonly name: string;
  readonly reference: string;
  readonly chart: Chart;
  /** The start of the names of the chart's files, such as `shop/`. Undefined for a stand-in. */
  readonly folder: string | undefined;
  readonly files: readonly FileText[];
  readonly values: ValueMap;
  readonly layers: readonly Layer[];
  readonly reusesValues: boolean;
}

function fileNamed(files: readonly FileText[], name: string): FileText | undefined {
  return files.find((file) => file.name === name);
}

/** Throws HelmError and NotSimulatedError. `version` chooses among the versions of a stand-in. */
export function readOrder({ args, files }: CommandLine, behavior: HelmBehavior, version?: string): ChartOrder {
  const line = readCommandLine(args);
  if ('help' in line) throw new HelmError(line.help);

  const { words, flags } = line;
  const reference = words.at(-1) ?? '';
  const path = cleanPath(reference);
  const own = filesBelow(files, path);
  const isOwn = textOf(own, CHART_FILE) !== undefined;
  behavior.checkIgnoreFile(own);

  const standIns = isOwn ? [] : behavior.standInsFor(baseName(reference).replace(/:.*/, ''));
  const standIn = standIns.find((each) => each.version === (version ?? flags.text('version'))) ?? standIns[0];

  const values = userValues(flags, files);
  const layers = valueSources(flags, files).map(({ flag, argument, apply }): Layer => {
    const file = flag === 'values' ? fileNamed(files, cleanPath(argument)) : undefined;
    const leaves = [...leavesOf(apply({}))];
    // `--set ports[1]=80` fills the items before it with null, and does not set them.
    const set = file ? leaves : leaves.filter(([leaf, text]) => text !== 'null' || !leaf.endsWith(']'));
    return { source: { kind: flag, argument: file?.name ?? argument }, leaves: new Map(set), written: file && { file, prefix: '' } };
  });

  return {
    name: words[0] ?? '',
    reference,
    chart: loadChart(isOwn ? own : (standIn?.files ?? []), behavior, path),
    folder: isOwn ? `${path}/`.replace(/^\.\/$/, '') : undefined,
    files,
    values,
    layers,
    reusesValues: flags.on('reuse-values'),
  };
}

interface PlacedChart {
  readonly chart: Chart;
  /** The path of its values. */
  readonly prefix: string;
  /** The start of its templates' names, such as `shop/charts/cache`. */
  readonly name: string;
}

/** Lists a chart and its subcharts, each subchart before its parent. */
export function placedCharts(chart: Chart, prefix = '', name = chart.metadata.name): readonly PlacedChart[] {
  const below = chart.subcharts.flatMap((each) =>
    placedCharts(each, childPath(prefix, each.metadata.name), `${name}/charts/${each.metadata.name}`),
  );
  return [...below, { chart, prefix, name }];
}

/** Returns the defaults of the charts that take part, the weakest first. */
export function defaultLayers(resolved: Chart, { folder, files }: Pick<ChartOrder, 'folder' | 'files'>): readonly Layer[] {
  return placedCharts(resolved).map(({ chart, prefix }) => {
    const argument = chart.folder + VALUES_FILE;
    const file = folder === undefined ? undefined : fileNamed(files, folder + argument);
    return { source: { kind: 'defaults', argument }, leaves: leavesOf(chart.values, prefix), written: file && { file, prefix } };
  });
}

/** Removes the copies of `global` that Helm gives to each subchart. */
export function withoutGlobalCopies(values: ValueMap, { subcharts }: Chart): ValueMap {
  const result = { ...values };
  for (const subchart of subcharts) {
    const section = memberOf(values, subchart.metadata.name);
    if (!isMap(section)) continue;
    const { global: _global, ...rest } = section;
    result[subchart.metadata.name] = withoutGlobalCopies(rest, subchart);
  }
  return result;
}
