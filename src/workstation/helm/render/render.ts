// Fills in a chart's templates.
import { by, compare } from '#lib/base/order.ts';
import { memberOf } from '#lib/go/template/data.ts';
import type { ValueMap } from '#lib/go/template/data.ts';
import { TemplateError } from '#lib/go/template/errors.ts';
import type { Source } from '#lib/go/template/errors.ts';
import type { FileText } from '#workstation/kubectl/messages.ts';
import { baseName } from '#lib/shell/paths.ts';
import type { Chart } from '../chart/chart.ts';
import { HelmError, NotSimulatedError } from '../errors.ts';
import { deepCopy } from '../functions/dicts.ts';
import { LimitError } from '../limits.ts';
import { computeValues } from '../values/merge.ts';
import { capabilitiesObject, chartObject, filesObject, releaseObject } from './built-ins.ts';
import type { ReleaseFacts } from './built-ins.ts';
import { BUILT_IN_APIS } from './cluster.ts';
import { Engine } from './engine.ts';
import type { Surroundings } from './engine.ts';
import { describeTemplateError } from './errors.ts';

/** A template's name is its path from the top chart: `shop/charts/cache/templates/service.yaml`. */
interface ChartTemplate extends Source {
  readonly basePath: string;
  /** Shared by the templates of a chart, which may change it. */
  readonly dot: ValueMap;
}

const isPartial = (name: string): boolean => baseName(name).startsWith('_');

/** Adds a chart's templates to `found`, and returns their dot. */
function collect(chart: Chart, path: string, values: ValueMap, shared: ValueMap, found: ChartTemplate[]): ValueMap {
  const { metadata } = chart;
  const subcharts = chart.subcharts.map((subchart) => {
    const { name } = subchart.metadata;
    return [name, collect(subchart, `${path}/charts/${name}`, memberOf(values, name) as ValueMap, shared, found)] as const;
  });

  const dot: ValueMap = {
    ...shared,
    Chart: chartObject(metadata, path === metadata.name),
    Files: filesObject(chart.files),
    Subcharts: Object.fromEntries(subcharts),
    // In Helm, AsMap is a method.
    Values: Object.defineProperty(values, 'AsMap', { value: values }),
  };
  const templates = chart.templates.filter(({ name }) => metadata.type !== 'library' || isPartial(name));
  found.push(...templates.map(({ name, text }) => ({ name: `${path}/${name}`, text, basePath: `${path}/templates`, dot })));
  return dot;
}

/** Subcharts come first, so that their parent's definitions replace theirs. */
function inEngineOrder(a: Source, b: Source): number {
  return b.name.split('/').length - a.name.split('/').length || compare(b.name, a.name);
}

function withHelmErrors<T>(name: string, run: () => T): T {
  try {
    return run();
  } catch (error) {
    if (error instanceof TemplateError) throw new HelmError(describeTemplateError(error), { cause: error });
    if (error instanceof NotSimulatedError) throw new NotSimulatedError(`${name}: ${error.message}`);
    // The JavaScript engine has run out of stack, or of room for a string.
    if (error instanceof RangeError) throw new LimitError(`${name}: Wheelhouse stops a template that grows this large.`);
    throw error;
  }
}

/** Returns the text of each template that is not a partial, sorted by name. Throws HelmError. */
export function renderChart(chart: Chart, userValues: ValueMap, release: ReleaseFacts, surroundings: Surroundings): readonly FileText[] {
  const { kubernetes, hasApi } = surroundings.cluster;
  const shared = { Release: releaseObject(release), Capabilities: capabilitiesObject(kubernetes, hasApi, BUILT_IN_APIS) };
  const templates: ChartTemplate[] = [];
  const values = deepCopy(computeValues(chart, userValues));
  surroundings.tracer?.follow(values);
  collect(chart, chart.metadata.name, values, shared, templates);
  templates.sort(inEngineOrder);

  const engine = new Engine(surroundings);
  for (const template of templates) withHelmErrors(template.name, () => engine.add(template));

  const rendered = templates
    .filter(({ name }) => !isPartial(name))
    .map(({ name, basePath, dot }) => {
      dot['Template'] = { Name: name, BasePath: basePath };
      return { name, text: withHelmErrors(name, () => engine.execute(name, dot)) };
    });
  return rendered.sort(by(({ name }) => name));
}
