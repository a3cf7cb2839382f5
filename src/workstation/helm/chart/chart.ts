// Loads a chart from the files of its folder.
import { groupBy } from '#lib/base/group-by.ts';
import { by } from '#lib/base/order.ts';
import type { ValueMap } from '#lib/go/template/data.ts';
import type { FileText } from '#workstation/kubectl/messages.ts';
import { HelmError, inPath } from '../errors.ts';
import { readValues } from '../values/sources.ts';
import { type ArchiveBehavior, unpackChart } from './archive.ts';
import { withoutIgnored } from './ignore.ts';
import { readMetadata, validateMetadata } from './metadata.ts';
import type { Metadata } from './metadata.ts';

/** The names of files are relative to the chart's folder. */
export interface Chart {
  /** Its place in the top chart, such as `charts/cache/`. Empty for the top chart. */
  readonly folder: string;
  readonly metadata: Metadata;
  readonly values: ValueMap;
  readonly templates: readonly FileText[];
  /** The contents of `.Files`. */
  readonly files: readonly FileText[];
  readonly subcharts: readonly Chart[];
  readonly hasSchema: boolean;
}

export const CHART_FILE = 'Chart.yaml';
export const VALUES_FILE = 'values.yaml';
export const SCHEMA_FILE = 'values.schema.json';
const RESERVED = new Set([CHART_FILE, 'Chart.lock', VALUES_FILE, SCHEMA_FILE]);

export const textOf = (files: readonly FileText[], name: string): string | undefined => files.find((file) => file.name === name)?.text;

/** The files below a folder, named relative to it. */
export function filesBelow(files: readonly FileText[], folder: string): readonly FileText[] {
  if (folder === '.') return files.filter(({ name }) => !/^(?:\/|\.\.\/|-$)/.test(name));
  return files.filter(({ name }) => name.startsWith(`${folder}/`)).map(({ name, text }) => ({ name: name.slice(folder.length + 1), text }));
}

/** Sorts files by name, and removes their byte order marks. */
const inOrder = (files: readonly FileText[]): readonly FileText[] =>
  files.map(({ name, text }) => ({ name, text: text.replace(/^\ufeff/, '') })).sort(by(({ name }) => name));

function loadSubcharts(files: readonly FileText[], parent: string, parentFolder: string, behavior: ArchiveBehavior): readonly Chart[] {
  const below = filesBelow(files, 'charts').filter(({ name }) => !/^[_.]/.test(name));
  const entries = groupBy(
    below.filter(({ name }) => name.includes('/') || name.endsWith('.tgz')),
    ({ name }) => name.replace(/\/.*/s, ''),
  );
  return [...entries].map(([entry, own]) => {
    try {
      const archive = textOf(own, entry);
      const inner = archive === undefined ? filesBelow(own, entry) : inOrder(unpackChart(archive, behavior));
      return loadFiles(inner, behavior, `${parentFolder}charts/${entry}/`);
    } catch (error) {
      throw error instanceof HelmError
        ? new HelmError(`error unpacking subchart ${entry} in ${parent}: ${error.message}`, { problem: error.problem })
        : error;
    }
  });
}

function loadFiles(files: readonly FileText[], behavior: ArchiveBehavior, folder = ''): Chart {
  const text = textOf(files, CHART_FILE);
  if (text === undefined) throw new HelmError('Chart.yaml file is missing');

  const read = <Content>(name: string, parse: (text: string, context: string) => Content): Content =>
    inPath(folder + name, () => parse(textOf(files, name) ?? '', `cannot load ${name}: `));
  const own = read(CHART_FILE, readMetadata);
  // Older charts list their dependencies in a second file.
  const { dependencies } = read('requirements.yaml', readMetadata);
  const metadata = { ...own, ...(dependencies && { dependencies }) };
  const values = read(VALUES_FILE, readValues);
  validateMetadata(metadata, { name: folder + CHART_FILE, text });

  return {
    folder,
    metadata: { ...metadata, apiVersion: metadata.apiVersion ?? 'v1' },
    values,
    templates: files.filter(({ name }) => name.startsWith('templates/')),
    files: files.filter(({ name }) => !RESERVED.has(name) && !/^(?:templates|charts)\//.test(name)),
    subcharts: loadSubcharts(files, metadata.name, folder, behavior),
    hasSchema: textOf(files, SCHEMA_FILE) !== undefined,
  };
}

/** Throws HelmError, whose place is below the chart's `path`. */
export function loadChart(files: readonly FileText[], behavior: ArchiveBehavior, path = ''): Chart {
  return inPath(path, () => loadFiles(inOrder(withoutIgnored(files)), behavior));
}

export const withSubcharts = (chart: Chart): readonly Chart[] => [chart, ...chart.subcharts.flatMap(withSubcharts)];
