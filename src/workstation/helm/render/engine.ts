// Runs the templates of one chart and its subcharts, with the functions that call back into them.
import type { Prng } from '#lib/base/prng.ts';
import { goQuote } from '#lib/go/format.ts';
import { GoNumber, GoObject, formatValue, isNil } from '#lib/go/template/data.ts';
import type { TemplateFunctions, Value, ValueMap } from '#lib/go/template/data.ts';
import type { Dialect } from '#lib/go/template/dialect.ts';
import type { Source } from '#lib/go/template/errors.ts';
import { TemplateSet } from '#lib/go/template/template.ts';
import type { Tracer } from '#lib/go/template/tracer.ts';
import type { HelmBehavior } from '../behavior.ts';
import { fixed } from '../functions/define.ts';
import { helmFunctions } from '../functions/index.ts';
import { clockFunctions, randomFunctions } from '../functions/simulated.ts';
import { Budget, requireDepth } from '../limits.ts';
import type { ClusterFacts } from './cluster.ts';
import { ChartFailure, MissingTemplate, nesting } from './errors.ts';

/** `required` was given nil or an empty string, or the template called `fail`. */
export type FailureReason = 'nil' | 'empty' | 'fail';

export interface ValueTracer extends Tracer {
  /** Gets the top chart's `.Values` before the first template runs. */
  follow(values: ValueMap): void;
}

export interface Surroundings {
  readonly behavior: Pick<HelmBehavior, 'missingValue' | 'certificateFunctions' | 'sha256sum'>;
  readonly cluster: ClusterFacts;
  readonly unixUs: number;
  readonly random: Prng;
  /** If set, `required` and `fail` report here and the template goes on, as in `helm lint`. */
  readonly onFailure?: (reason: FailureReason, message: string) => void;
  readonly tracer?: ValueTracer;
}

/** The name under which `tpl` runs its text. */
export const TPL_NAME = 'gotpl';

/** Go prints this for a missing value. Helm removes it from the output of a file and of `tpl`, but not from that of `include`. */
export const NO_VALUE = '<no value>';

export class Engine {
  private readonly budget = new Budget();
  private readonly dialect: Dialect;
  private readonly missingValue: string;
  /** While `tpl` runs, this also has the templates that its text defines. */
  private templates: TemplateSet;
  private depth = 0;

  constructor(surroundings: Surroundings) {
    const { budget } = this;
    const { missingValue, certificateFunctions, sha256sum } = surroundings.behavior;
    const random = surroundings.random.clone();
    const own = {
      ...this.chartFunctions(surroundings),
      ...clockFunctions(surroundings.unixUs),
      ...randomFunctions(random),
      ...certificateFunctions(random),
      sha256sum: fixed(['string'], sha256sum),
    };
    this.dialect = {
      functions: helmFunctions(own, budget),
      missingKey: 'zero',
      tracer: surroundings.tracer,
      number: (type, value) => new GoNumber(type, value),
      print(value) {
        budget.read(value);
        const ownText = value instanceof GoObject ? value.parts.fields?.['String'] : undefined;
        return formatValue(ownText ?? value ?? missingValue);
      },
      onProgress: (written, depth) => {
        requireDepth(this.depth + depth);
        budget.write(written);
      },
    };
    this.missingValue = missingValue;
    this.templates = new TemplateSet(this.dialect);
  }

  /** Throws TemplateError. */
  add(source: Source): void {
    this.templates.add(source);
  }

  /** Throws TemplateError. */
  execute(name: string, dot: Value): string {
    return this.include(name, dot).replaceAll(this.missingValue, '');
  }

  private include(name: string, dot: Value): string {
    this.depth++;
    const text = this.templates.execute(name, dot);
    this.depth--;
    if (text === undefined) throw new MissingTemplate(`template: no template ${goQuote(name)} associated with template "${TPL_NAME}"`);
    return text;
  }

  private executeText(text: string, dot: Value): string {
    const outer = this.templates;
    this.budget.read(text);
    this.templates = new TemplateSet(this.dialect, outer);
    nesting(() => this.add({ name: TPL_NAME, text }), `cannot parse template ${goQuote(text)}: `);

    // An empty text replaces no template, so it would run that of an enclosing `tpl`.
    const context = `error during tpl function execution for ${goQuote(text)}: `;
    const result = text.trim() === '' ? text : nesting(() => this.execute(TPL_NAME, dot), context);
    this.templates = outer;
    return result;
  }

  private chartFunctions({ cluster, onFailure }: Surroundings): TemplateFunctions {
    function refuse(reason: FailureReason, message: string): string {
      if (!onFailure) throw new ChartFailure(message);
      onFailure(reason, message);
      return '';
    }

    return {
      include: fixed(['string', 'any'], (name, dot) => nesting(() => this.include(name, dot))),
      tpl: fixed(['string', 'map'], (text, dot) => this.executeText(text, dot)),
      required: fixed(['string', 'any'], (message, value) =>
        isNil(value) || value === '' ? refuse(value === '' ? 'empty' : 'nil', message) : value,
      ),
      fail: fixed(['string'], (message) => refuse('fail', message)),
      lookup: fixed(['string', 'string', 'string', 'string'], (apiVersion, kind, namespace, name) =>
        cluster.lookup({ apiVersion, kind, namespace, name }),
      ),
    };
  }
}
