// Corrects three differences between the CEL library and cel-go. has() must accept a field selection on any expression, not only a chain of
// names. matches() must use RE2, not JavaScript patterns. If both sides of || or && fail, the first error must be reported.

/** The method that replaces matches(). */
export const matchMethod = 'matchesRe2';

interface Node {
  readonly op: string;
  readonly args: unknown;
}
interface Checker {
  check(node: Node, context: unknown): unknown;
  getType(name: string): unknown;
}
interface Evaluator {
  run(node: Node, context: unknown): unknown;
  tryEval(node: Node, context: unknown): unknown;
}
interface Macro {
  typeCheck(checker: Checker, macro: unknown, context: unknown): unknown;
  evaluate(evaluator: Evaluator, macro: unknown, context: unknown): unknown;
}
interface Call extends Node {
  readonly meta: { readonly macro?: Macro };
}
interface Logical extends Node {
  evaluate(evaluator: Evaluator, node: Logical, context: unknown): unknown;
}

function isNode(value: unknown): value is Node {
  return typeof value === 'object' && value !== null && 'op' in value && 'args' in value;
}

function has(object: unknown, field: string): boolean {
  if (object instanceof Map) return object.get(field) !== undefined;
  return (
    typeof object === 'object' &&
    object !== null &&
    Object.hasOwn(object, field) &&
    (object as Readonly<Record<string, unknown>>)[field] !== undefined
  );
}

/** Returns the selection that a has() call tests, such as `self.list[0].name`; undefined if the library supports it natively. */
function selectionOf({ op, args }: Node): readonly [object: Node, field: string] | undefined {
  const [name, operands] = Array.isArray(args) ? (args as readonly unknown[]) : [];
  const selection: unknown = op === 'call' && name === 'has' && Array.isArray(operands) ? operands[0] : undefined;
  if (!isNode(selection) || selection.op !== '.') return undefined;
  let root: unknown = selection;
  while (isNode(root) && (root.op === '.' || root.op === '.?')) root = (root.args as readonly unknown[])[0];
  return isNode(root) && root.op !== 'id' ? (selection.args as readonly [Node, string]) : undefined;
}

function widenHas(call: Call): void {
  const selection = selectionOf(call);
  const { macro } = call.meta;
  if (selection === undefined || macro === undefined) return;
  const [object, field] = selection;
  macro.typeCheck = (checker, _macro, context) => {
    checker.check(object, context);
    return checker.getType('bool');
  };
  macro.evaluate = (evaluator, _macro, context) => has(evaluator.run(object, context), field);
}

/** Makes the operator report its first error. `decisive` on either side decides the result, even if the other side fails. */
function reportFirstError(logical: Logical, decisive: boolean): void {
  const ordinary = logical.evaluate.bind(logical);
  const [left, right] = logical.args as readonly [Node, Node];
  logical.evaluate = (evaluator, node, context) => {
    const first = evaluator.tryEval(left, context);
    if (first === decisive) return decisive;
    const second = evaluator.tryEval(right, context);
    if (second === decisive) return decisive;
    for (const side of [first, second]) if (side instanceof Error) throw side;
    return typeof first === 'boolean' && typeof second === 'boolean' ? second : ordinary(evaluator, node, context);
  };
}

/** Rewrites a parsed expression to follow cel-go's semantics. */
export function adjust(root: unknown): void {
  if (Array.isArray(root)) root.forEach(adjust);
  if (!isNode(root)) return;
  adjust(root.args);
  if (root.op === 'call') widenHas(root as Call);
  else if (root.op === '||' || root.op === '&&') reportFirstError(root as Logical, root.op === '||');
  else if (root.op === 'rcall' && Array.isArray(root.args) && root.args[0] === 'matches') root.args[0] = matchMethod;
}
