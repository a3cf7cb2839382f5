// Traces a stored revision. Its Secret has neither the subcharts nor the names of value files, so the command that made it is read again.
import type { ValueMap } from '#lib/go/template/data.ts';
import type { CommandLine, FileText } from '#workstation/kubectl/messages.ts';
import type { HelmBehavior } from '../behavior.ts';
import type { Chart } from '../chart/chart.ts';
import { resolveDependencies } from '../chart/dependencies.ts';
import { surroundingsOf } from '../command.ts';
import { CURRENT_HELM } from '../current-behavior.ts';
import { fromBase64, fromJson } from '../encodings.ts';
import { HelmError, NotSimulatedError } from '../errors.ts';
import { suppliedValues } from '../release/release.ts';
import type { Release } from '../release/release.ts';
import { noCluster } from '../render/cluster.ts';
import type { ClusterFacts } from '../render/cluster.ts';
import { documentsOfManifest } from '../render/documents.ts';
import { renderChart } from '../render/render.ts';
import { formatTimestamp } from '../time.ts';
import { computeValues, overlay } from '../values/merge.ts';
import { defaultLayers, placedCharts, readOrder, withoutGlobalCopies } from './chart-order.ts';
import type { ChartOrder, Layer } from './chart-order.ts';
import { restoredBy } from './history.ts';
import { linksOf } from './links.ts';
import { Recorder } from './recorder.ts';
import { valuesOf, withUnread } from './traced-values.ts';
import type { Recipe, RevisionTrace, SentObject } from './types.ts';
import { leavesOf } from './value-paths.ts';
import type { KubernetesVersion } from '#lib/kubernetes/version.ts';

/** An install or an upgrade that has been run. */
export interface Deployment {
  readonly line: CommandLine;
  readonly startUs: number;
  readonly behavior: HelmBehavior;
}

/** A release's revisions, oldest first, and the commands that may have made them. */
export interface ReleaseRecord {
  readonly revisions: readonly Release[];
  readonly deployments: readonly Deployment[];
  readonly kubernetes: KubernetesVersion;
}

/** Like the cluster of an install, except that it is not asked for objects or custom kinds. */
export function tracedCluster(kubernetes: KubernetesVersion): ClusterFacts {
  const { hasApi, lookup } = noCluster(kubernetes);
  return { kubernetes, hasApi: (api) => hasApi(api.replace(/\/[A-Z]\w*$/, '')), lookup };
}

/** The time and behaviour for a chart that no command of the session has rendered. */
export const UNKNOWN_COMMAND = { startUs: 0, behavior: CURRENT_HELM };

/** Returns the revision whose templates were filled in for this one. A rollback fills in none. */
function renderedRevision(record: ReleaseRecord, release: Release): Release {
  const restored = record.revisions.find(({ version }) => version < release.version && version === restoredBy(release));
  return restored ? renderedRevision(record, restored) : release;
}

function orderOf({ deployments }: ReleaseRecord, { info, chart }: Release): (ChartOrder & Deployment) | undefined {
  const deployment = deployments.findLast(({ startUs }) => formatTimestamp(startUs) === info.last_deployed);
  return deployment && { ...deployment, ...readOrder(deployment.line, deployment.behavior, chart.metadata.version) };
}

const withoutLeaves = (leaves: ReadonlyMap<string, string>, layers: readonly Layer[]): Map<string, string> =>
  new Map([...leaves].filter(([path, text]) => !layers.some((layer) => layer.leaves.get(path) === text)));

const storedLayers = (leaves: ReadonlyMap<string, string>): readonly Layer[] =>
  leaves.size === 0 ? [] : [{ source: { kind: 'stored', argument: '' }, leaves }];

/** Returns the user's files and flags, the weakest first. An upgrade may have kept some from earlier revisions. */
function userLayers(record: ReleaseRecord, release: Release, own: readonly Layer[]): readonly Layer[] {
  const layers = [...own];
  const unexplained = withoutLeaves(leavesOf(suppliedValues(release)), own);

  for (const earlier of record.revisions.filter(({ version }) => version < release.version).toReversed()) {
    if (unexplained.size === 0) break;
    for (const layer of orderOf(record, earlier)?.layers.toReversed() ?? []) {
      const leaves = new Map([...layer.leaves].filter(([path, text]) => unexplained.get(path) === text));
      if (leaves.size > 0) layers.unshift({ ...layer, leaves, source: { ...layer.source, revision: earlier.version } });
      for (const path of leaves.keys()) unexplained.delete(path);
    }
  }
  return [...storedLayers(unexplained), ...layers];
}

export function recipeOf(record: ReleaseRecord, release: Release): Recipe {
  const rendered = renderedRevision(record, release);
  const order = orderOf(record, rendered);
  const sources = userLayers(record, rendered, order?.layers ?? []).map(({ source }) => source);
  return { reference: order?.reference, isStandIn: order !== undefined && order.folder === undefined, sources };
}

function chartInSecret({ chart: { metadata, templates, files, values } }: Release): Chart {
  const decoded = (stored: typeof files | null): readonly FileText[] =>
    (stored ?? []).map(({ name, data }) => ({ name, text: fromBase64(data ?? '') }));
  const defaults = fromJson(values ?? {}) as ValueMap;
  return { folder: '', metadata, values: defaults, templates: decoded(templates), files: decoded(files), subcharts: [], hasSchema: false };
}

/** Lists the templates of a chart and its subcharts, with the names that the engine gives them. */
export function templatesOf(resolved: Chart): readonly (FileText & { readonly engineName: string })[] {
  return placedCharts(resolved)
    .toReversed()
    .flatMap(({ chart, name: start }) =>
      chart.templates.map(({ name, text }) => ({ name: chart.folder + name, text, engineName: `${start}/${name}` })),
    );
}

/** Tests are hooks that an install does not send. */
function sentObjects({ manifest = '', hooks = [] }: Release, templateNames: readonly string[]): readonly SentObject[] {
  const documents = documentsOfManifest(manifest).flatMap(({ object, kind, name, text }) => {
    const [, path = '', body = text] = /^# Source: (.*?)\n(.*)/s.exec(text) ?? [];
    return object ? [{ kind, name, path, manifest: body }] : [];
  });
  return [...documents, ...hooks.filter(({ events }) => !events.includes('test'))].map(({ kind, name, path, manifest: text }) => ({
    kind,
    name,
    template: templateNames.indexOf(path),
    lines: text.trimEnd().split('\n'),
  }));
}

export function traceRevision(record: ReleaseRecord, revision: Release): RevisionTrace {
  const release = renderedRevision(record, revision);
  const order = orderOf(record, release);
  // The Secret has every number as a float, and --set gives integers.
  const supplied = overlay(suppliedValues(release), order?.values ?? {});
  const written = order?.chart ?? chartInSecret(release);
  const resolved = resolveDependencies(written, supplied);
  const chart = order?.reusesValues ? { ...resolved, values: chartInSecret(release).values } : resolved;

  const recorder = new Recorder();
  const { name, namespace, version, info } = release;
  const facts = { name, namespace, revision: version, isUpgrade: info.first_deployed !== info.last_deployed };
  let isComplete = order !== undefined || !written.metadata.dependencies;
  try {
    renderChart(chart, supplied, facts, {
      ...surroundingsOf(order ?? UNKNOWN_COMMAND, tracedCluster(record.kubernetes)),
      tracer: recorder,
    });
  } catch (error) {
    // A template may fail without its subcharts or its lookups. Its objects are then shown without links.
    if (!(error instanceof HelmError || error instanceof NotSimulatedError)) throw error;
    isComplete = false;
  }

  const computed = computeValues(chart, supplied);
  const defaults = defaultLayers(resolved, order ?? { folder: undefined, files: [] });
  const own = userLayers(record, release, order?.layers ?? []);
  const oldDefaults = storedLayers(withoutLeaves(leavesOf(withoutGlobalCopies(computed, chart)), [...defaults, ...own]));
  const listed = valuesOf([...defaults, ...(order?.reusesValues ? oldDefaults : []), ...own], computed);
  const values = isComplete ? withUnread(listed, recorder, written, resolved) : listed;

  const templates = templatesOf(resolved);
  const names = templates.map(({ engineName }) => engineName);
  const objects = sentObjects(revision, names);
  return {
    values,
    templates: templates.map(({ name: path, text }) => ({
      name: path,
      file: order?.folder === undefined ? undefined : order.folder + path,
      lines: text.trimEnd().split('\n'),
    })),
    objects,
    links: linksOf(recorder.outputs, names, objects, values),
  };
}
