// Statically estimates the worst-case cost of an expression (models cel-go's checker/cost.go and apiserver/pkg/cel/library/cost.go).
//
// The real API server also meters the cost while an expression runs. The simulator only makes this estimate.
import type { Props } from '../custom/props.ts';
import { additionalOf, itemsOf } from '../custom/props.ts';
import { matchMethod } from './cel-go-compat.ts';
import { callCost } from './call-costs.ts';
import type { EntrySizes, Estimate, SchemaPosition } from './estimate.ts';
import type { CelNode } from './expression.ts';
import type { Range } from './ranges.ts';
import { ZERO_RANGE, ONCE, UNKNOWN, exactly, plus, scaleRange, times, union } from './ranges.ts';
import { propertyCalled } from './schema-types.ts';
import { maxElements } from './sizes.ts';

const LIST_COST = exactly(10);
const MAP_COST = exactly(30);

type Variables = ReadonlyMap<string, Estimate>;

/** Returns the worst-case cost of an expression whose `self` has the schema `props`. */
export function maxCost(root: CelNode, props: Props): number {
  return new Estimator(props).estimate(root, new Map()).cost.max;
}

/** Timestamps, durations, numbers and booleans have size 1. */
const scalars = new Set(['bool', 'double', 'int', 'uint', 'google.protobuf.Duration', 'google.protobuf.Timestamp']);

function typeOf({ checkedType }: CelNode): string {
  return checkedType?.name ?? 'dyn';
}

function couldBe(node: CelNode, ...types: readonly string[]): boolean {
  const type = typeOf(node);
  return type.startsWith('dyn') || types.some((wanted) => type === wanted || type.startsWith(`${wanted}<`));
}

class Estimator {
  private readonly root: Props;

  constructor(root: Props) {
    this.root = root;
  }

  estimate(node: CelNode, variables: Variables): Estimate {
    const args = node.args as readonly CelNode[];
    const estimateChild = (child: CelNode | undefined): Estimate =>
      child ? this.estimate(child, variables) : { cost: ZERO_RANGE, size: undefined };
    switch (node.op) {
      case 'value':
        return { cost: ZERO_RANGE, size: exactly(typeof node.args === 'string' ? Array.from(node.args).length : 1) };
      case 'id':
        return this.variable(node, variables);
      case '.':
        return this.member(node, estimateChild(args[0]), typeOf(args[0] as CelNode), node.args as readonly unknown[]);
      case '[]':
        return this.item(node, estimateChild(args[0]), estimateChild(args[1]), couldBe(args[0] as CelNode, 'list'));
      case 'list':
        return this.list(args.map(estimateChild));
      case 'map':
        return this.map((node.args as readonly (readonly CelNode[])[]).map((entry) => entry.map(estimateChild)));
      case '&&':
      case '||': {
        const [left, right] = [estimateChild(args[0]).cost, estimateChild(args[1]).cost];
        return this.estimateByType(node, { min: left.min, max: plus(left, right).max });
      }
      case '?:':
        return this.conditional(estimateChild(args[0]), estimateChild(args[1]), estimateChild(args[2]));
      case 'call':
        return this.call(node, node.args as readonly [string, readonly CelNode[]], variables);
      case 'rcall': {
        const [name, target, rest] = node.args as readonly [string, CelNode, readonly CelNode[]];
        return this.comprehension(name, target, rest, variables) ?? this.method(node, name, target, rest, variables);
      }
      case '!_':
      case '-_': {
        const operand = node.args as CelNode;
        // A negative literal is a constant, so the negation is free.
        return this.estimateByType(node, node.op === '-_' && operand.op === 'value' ? ZERO_RANGE : plus(ONCE, estimateChild(operand).cost));
      }
      case '.?':
      case '[?]':
        return this.estimateByType(node, plus(ONCE, estimateChild(args[0]).cost));
      default:
        return this.binary(node, args[0] as CelNode, args[1] as CelNode, estimateChild(args[0]), estimateChild(args[1]));
    }
  }

  /** Estimates a result whose size can be inferred only from its type. */
  private estimateByType(node: CelNode, cost: Range): Estimate {
    return { cost, size: scalars.has(typeOf(node)) ? ONCE : undefined };
  }

  private at(node: CelNode, cost: Range, place: SchemaPosition | undefined): Estimate {
    if (place === undefined || place === 'lost') return { ...this.estimateByType(node, cost), place };
    return { cost, place, size: { min: 0, max: place === 'key' ? 0 : maxElements(place) } };
  }

  private variable(node: CelNode, variables: Variables): Estimate {
    const known = variables.get(node.args as string);
    if (!known) return this.at(node, ONCE, this.root);
    const found = this.at(node, ONCE, known.place);
    return { ...found, size: found.size ?? known.size, entries: known.entries };
  }

  private member(node: CelNode, object: Estimate, type: string, [, name]: readonly unknown[]): Estimate {
    const cost = type === 'dyn' ? object.cost : plus(object.cost, ONCE);
    // If the operand has no schema location, the real estimator restarts at the root.
    if (object.place === undefined) return this.at(node, cost, this.root);
    return this.at(node, cost, typeof object.place === 'string' ? 'lost' : (propertyCalled(object.place, String(name)) ?? 'lost'));
  }

  private childSchema({ place }: Estimate, isList: boolean, isKey: boolean): SchemaPosition {
    if (place === undefined) return this.root;
    if (typeof place === 'string') return 'lost';
    const values = additionalOf(place);
    return (isList ? itemsOf(place) : isKey && values ? 'key' : values) ?? 'lost';
  }

  private item(node: CelNode, container: Estimate, index: Estimate, isList: boolean): Estimate {
    const found = this.at(node, plus(ONCE, plus(container.cost, index.cost)), this.childSchema(container, isList, false));
    return container.entries ? { ...found, size: container.entries.value } : found;
  }

  private list(items: readonly Estimate[]): Estimate {
    const cost = items.reduce((sum, item) => plus(sum, item.cost), LIST_COST);
    return { cost, size: exactly(items.length), entries: { key: ONCE, value: sizesOf(items) } };
  }

  private map(entries: readonly (readonly Estimate[])[]): Estimate {
    const cost = entries.flat().reduce((sum, part) => plus(sum, part.cost), MAP_COST);
    const column = (i: number): Range => sizesOf(entries.flatMap((entry) => entry.slice(i, i + 1)));
    return { cost, size: exactly(entries.length), entries: { key: column(0), value: column(1) } };
  }

  private conditional(condition: Estimate, left: Estimate, right: Estimate): Estimate {
    return {
      cost: plus(condition.cost, union(left.cost, right.cost)),
      size: union(left.size ?? UNKNOWN, right.size ?? UNKNOWN),
      entries: mergedEntries(left.entries, right.entries),
    };
  }

  private binary(node: CelNode, left: CelNode, right: CelNode, a: Estimate, b: Estimate): Estimate {
    const args = plus(a.cost, b.cost);
    const [sizeA, sizeB] = [a.size ?? UNKNOWN, b.size ?? UNKNOWN];
    const texts = couldBe(left, 'string', 'bytes') && couldBe(right, 'string', 'bytes');
    switch (node.op) {
      case 'in':
        return this.estimateByType(node, plus(args, couldBe(right, 'list') ? sizeB : ONCE));
      case '+':
        if (couldBe(left, 'list') && couldBe(right, 'list'))
          return { cost: plus(args, ONCE), size: plus(sizeA, sizeB), entries: mergedEntries(a.entries, b.entries) };
        return texts
          ? { cost: plus(args, scaleRange(plus(sizeA, sizeB))), size: plus(sizeA, sizeB) }
          : this.estimateByType(node, plus(args, ONCE));
      case '==':
      case '!=':
      case '<':
      case '<=':
      case '>':
      case '>=': {
        const isEquality = node.op === '==' || node.op === '!=';
        if (isEquality ? typeOf(left).startsWith('kubernetes.') : !texts) return this.estimateByType(node, plus(args, ONCE));
        const most = Math.min(sizeA.max, sizeB.max);
        return this.estimateByType(node, plus(args, scaleRange({ min: most > 0 ? 1 : 0, max: most })));
      }
      default:
        return this.estimateByType(node, plus(args, ONCE));
    }
  }

  private call(node: CelNode, [name, given]: readonly [string, readonly CelNode[]], variables: Variables): Estimate {
    const [first] = given;
    if (name === 'has' && first) {
      // The presence test is free; only evaluating its operand has a cost.
      return this.estimateByType(node, this.estimate((first.args as readonly CelNode[])[0] as CelNode, variables).cost);
    }
    const args = given.map((arg) => this.estimate(arg, variables));
    if (name === 'dyn' && args[0]) return { ...args[0], cost: plus(ONCE, args[0].cost) };
    return this.estimateCall(node, callCost(name, undefined, args, undefined), args);
  }

  private method(node: CelNode, name: string, target: CelNode, given: readonly CelNode[], variables: Variables): Estimate {
    const object = this.estimate(target, variables);
    const args = given.map((arg) => this.estimate(arg, variables));
    const items = typeOf(target).startsWith('list') ? this.elements(target, object) : undefined;
    return this.estimateCall(node, callCost(name === matchMethod ? 'matches' : name, object, args, items), [object, ...args]);
  }

  /** Returns the size range of a list's items, or undefined if each item counts as size 1. */
  private elements(list: CelNode, estimate: Estimate): Range | undefined {
    if (!couldBe(list, 'list<string>', 'list<bytes>')) return undefined;
    const place = this.childSchema(estimate, true, false);
    return typeof place === 'string' ? UNKNOWN : { min: 0, max: maxElements(place) };
  }

  private estimateCall(node: CelNode, { cost, size }: Pick<Estimate, 'cost' | 'size'>, parts: readonly Estimate[]): Estimate {
    const sum = parts.reduce((total, part) => plus(total, part.cost), cost);
    return size ? { cost: sum, size } : this.estimateByType(node, sum);
  }

  /** Estimates a macro over a list or map. cel-go expands macros to loops and charges for each part of the loop. */
  private comprehension(name: string, target: CelNode, given: readonly CelNode[], variables: Variables): Estimate | undefined {
    const [variable, ...bodies] = given;
    if (!loops.has(name) || variable?.op !== 'id' || bodies.length === 0) return undefined;
    const range = this.estimate(target, variables);
    const isList = !typeOf(target).startsWith('map');
    const element: Estimate = {
      cost: ONCE,
      size: range.entries && (isList ? range.entries.value : range.entries.key),
      place: this.childSchema(range, isList, true),
    };
    const inside = new Map(variables).set(variable.args as string, element);
    const [first, second] = bodies.map((body) => this.estimate(body, inside));
    const count = range.size ?? UNKNOWN;
    const loop = (each: Range, around: number): Range => plus(plus(range.cost, times(count, each)), exactly(around));
    const test = first?.cost ?? ZERO_RANGE;
    switch (name) {
      case 'all':
        return { cost: loop({ min: 3, max: 3 + test.max }, 1), size: ONCE };
      case 'exists':
        return { cost: loop({ min: 4, max: 4 + test.max }, 1), size: ONCE };
      case 'exists_one':
        return { cost: loop(plus(test, { min: 1, max: 2 }), 2), size: ONCE };
      case 'filter':
        return {
          cost: loop(plus(test, { min: 1, max: 13 }), 11),
          size: count,
          entries: entriesOf(this.at(variable, ONCE, element.place).size ?? element.size),
        };
      default: {
        const made = second ?? first;
        const step = plus(exactly(12), made?.cost ?? ZERO_RANGE);
        return { cost: loop(second ? plus(test, { min: 1, max: step.max }) : step, 11), size: count, entries: entriesOf(made?.size) };
      }
    }
  }
}

const loops = new Set(['all', 'exists', 'exists_one', 'map', 'filter']);

function sizesOf(items: readonly Estimate[]): Range {
  return items.length === 0 ? ZERO_RANGE : items.map(({ size }) => size ?? UNKNOWN).reduce(union);
}

function entriesOf(size: Range | undefined): EntrySizes {
  return { key: ONCE, value: union(ZERO_RANGE, size ?? UNKNOWN) };
}

function mergedEntries(a: EntrySizes | undefined, b: EntrySizes | undefined): EntrySizes | undefined {
  return a && b && { key: union(a.key, b.key), value: union(a.value, b.value) };
}
