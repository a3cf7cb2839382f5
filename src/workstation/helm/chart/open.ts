// Reads the chart and the values of install, upgrade and template, and refuses what cannot be installed.
import { isMap, memberOf } from '#lib/go/template/data.ts';
import type { ValueMap } from '#lib/go/template/data.ts';
import { bool } from '#workstation/kubectl/flags.ts';
import type { Flag } from '#workstation/kubectl/flags.ts';
import { STAND_INS } from '../charts/repository.ts';
import type { Invocation } from '../command.ts';
import { HelmError } from '../errors.ts';
import { VALUE_FLAGS, userValues } from '../values/sources.ts';
import { SCHEMA_FILE, loadChart, withSubcharts } from './chart.ts';
import type { Chart } from './chart.ts';
import { missingDependencies } from './dependencies.ts';
import { LOCATION_FLAGS, locateChart } from './locate.ts';

export const CHART_FLAGS: readonly Flag[] = [...LOCATION_FLAGS, ...VALUE_FLAGS, bool('skip-schema-validation'), bool('skip-crds')];

/** The paths of the given values that have no default. An empty map takes any key. */
function unknownPaths(given: ValueMap, defaults: ValueMap): readonly string[] {
  if (Object.keys(defaults).length === 0) return [];
  return Object.entries(given).flatMap(([key, value]) => {
    const known = memberOf(defaults, key);
    if (known === undefined) return [key];
    return isMap(value) && isMap(known) ? unknownPaths(value, known).map((path) => `${key}.${path}`) : [];
  });
}

export function noteUncheckedSchema({ flags, shell }: Invocation, chart: Chart): void {
  if (flags.on('skip-schema-validation') || !withSubcharts(chart).some(({ hasSchema }) => hasSchema)) return;

  shell.hasSimulatorLimit = true;
  shell.printStderr(`Wheelhouse does not check the values against ${SCHEMA_FILE}.`);
}

/** Bitnami's tags end in a revision, as in `1.25.3-debian-12-r0`. The image of a stand-in need not have them. */
function noteForeignTag({ shell }: Invocation, { metadata: { name } }: Chart, values: ValueMap): void {
  const image = memberOf(values, 'image');
  const tag = isMap(image) && memberOf(image, 'repository') === undefined ? memberOf(image, 'tag') : undefined;
  if (typeof tag === 'string' && /-r\d+$/.test(tag) && STAND_INS.some((each) => each.name === name))
    shell.printStderr(`Wheelhouse's stand-in runs the official image ${name}, so image.tag must be one of its tags, not one of Bitnami's.`);
}

export function openChart(invocation: Invocation, reference: string): { readonly chart: Chart; readonly values: ValueMap } {
  const { flags, shell } = invocation;
  const { files, isStandIn } = locateChart(invocation, reference);
  const values = userValues(flags, shell.files);
  const chart = loadChart(files, invocation.behavior, reference);
  if (chart.metadata.type === 'library') throw new HelmError('library charts are not installable');

  const missing = missingDependencies(chart);
  if (missing.length > 0) {
    const advice =
      "an error occurred while checking for chart dependencies. You may need to run 'helm dependency build' to fetch missing dependencies";
    throw new HelmError(`${advice}: found in Chart.yaml, but missing in charts/ directory: ${missing.join(', ')}`);
  }

  const ignored = isStandIn ? unknownPaths(values, chart.values) : [];
  if (ignored.length > 0) shell.printStderr(`Wheelhouse's stand-in ignores these values: ${ignored.join(', ')}`);
  if (isStandIn) noteForeignTag(invocation, chart, values);
  noteUncheckedSchema(invocation, chart);
  return { chart, values };
}
