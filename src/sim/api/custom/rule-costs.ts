// Rejects definitions whose CEL rules could be too expensive (models apiextensions/validation: cel_validation.go).
import { maxCost } from '../cel/cost.ts';
import type { CelCompilation } from '../cel/expression.ts';
import { resourceProps } from '../cel/schema-types.ts';
import { MAX_REQUEST_BYTES, minJsonBytes } from '../cel/sizes.ts';
import type { Errors, Path } from '../validation/field.ts';
import type { Props } from './props.ts';
import { additionalOf } from './props.ts';

const EXPRESSION_LIMIT = 10_000_000;
const TOTAL_LIMIT = 100_000_000;
const MAX_REPORTED = 4;

/** Returns the maximum number of child values per resource, given the parent's; undefined if unbounded. */
export function childCardinality(props: Props, around: number | undefined): number | undefined {
  const most = props.type === 'array' ? props.maxItems : props.type === 'object' && additionalOf(props) ? props.maxProperties : 1;
  return around === undefined || most === undefined ? undefined : around * Math.max(0, most);
}

/** The costs of all rules of a schema. */
export class RuleCosts {
  private total = 0;
  private readonly expensive: { readonly path: Path; readonly cost: number }[] = [];
  private readonly errors: Errors;

  constructor(errors: Errors) {
    this.errors = errors;
  }

  /** Adds the cost of running an expression on `cardinality` values of `props`. Rejects an expression over the per-rule limit. */
  add(compiled: CelCompilation, props: Props, isResource: boolean, cardinality: number | undefined, path: Path): void {
    if (!compiled.ok) return;
    const each = maxCost(compiled.program.root, isResource ? resourceProps(props) : props);
    this.recordCost(
      each === 0 ? 0 : each * (cardinality ?? Math.floor(MAX_REQUEST_BYTES / (minJsonBytes(props) + 1))),
      'estimated rule cost',
      path,
    );
  }

  /** Like `add`, for a messageExpression, which runs once. */
  addMessage(compiled: CelCompilation | undefined, props: Props, isResource: boolean, path: Path): void {
    if (compiled?.ok)
      this.recordCost(maxCost(compiled.program.root, isResource ? resourceProps(props) : props), 'estimated messageExpression cost', path);
  }

  private recordCost(cost: number, name: string, path: Path): void {
    if (cost > EXPRESSION_LIMIT) this.errors.forbidden(path, overBudgetMessage(name, cost / EXPRESSION_LIMIT));
    this.total += cost;
    if (cost >= TOTAL_LIMIT / 100) this.expensive.push({ path, cost });
  }

  /** Reports an error if the total cost of the rules exceeds the limit. `path` is the schema's path. */
  close(path: Path): void {
    if (this.total <= TOTAL_LIMIT) return;
    const most = this.expensive.toSorted((a, b) => (a.cost === b.cost ? 0 : b.cost - a.cost)).slice(0, MAX_REPORTED);
    for (const rule of most)
      this.errors.forbidden(rule.path, 'contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema');
    this.errors.forbidden(
      path,
      overBudgetMessage('x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema', this.total / TOTAL_LIMIT),
    );
  }
}

function overBudgetMessage(name: string, factor: number): string {
  const text = factor > 100 ? 'more than 100x' : `${factor.toFixed(factor < 1.5 ? 6 : 1)}x`;
  return `${name} exceeds budget by factor of ${text} (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)`;
}
