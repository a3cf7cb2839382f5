/** Checks that the build's modules keep the two rules on which the one file's loader relies. */
import { readFileSync, readdirSync } from 'node:fs';
import { transformSync } from 'esbuild';
import { parseAst } from 'vite';
import { DYNAMIC_IMPORT, STATIC_IMPORT } from '#lib/one-file/loader/modules.ts';

const codeOf = (name: string): string => readFileSync(`dist/assets/${name}`, 'utf8');
const allModules = (): readonly string[] => readdirSync('dist/assets').filter((name) => name.endsWith('.js'));
const importsOf = (name: string, pattern: RegExp): readonly string[] =>
  [...codeOf(name).matchAll(pattern)].flatMap((match) => match.slice(-1));

/** Lists the modules that import themselves by way of others, and their importers. */
export function modulesInCircles(): readonly string[] {
  const left = new Map(allModules().map((name) => [name, importsOf(name, STATIC_IMPORT)]));

  for (let count = Infinity; left.size < count;) {
    count = left.size;
    for (const [name, imports] of left) if (!imports.some((each) => left.has(each))) left.delete(name);
  }
  return [...left.keys()];
}

interface SyntaxNode {
  readonly type?: string;
  readonly name?: string;
  readonly left?: SyntaxNode;
  readonly argument?: SyntaxNode;
}

function noteAssignedInFunctions(node: SyntaxNode, isInFunction: boolean, names: Set<string>): void {
  const target = node.type === 'AssignmentExpression' ? node.left : node.type === 'UpdateExpression' ? node.argument : undefined;
  if (isInFunction && target?.name !== undefined) names.add(target.name);

  const isInside = isInFunction || (node.type?.includes('Function') ?? false);
  for (const child of Object.values(node) as readonly unknown[])
    if (typeof child === 'object' && child !== null) noteAssignedInFunctions(child, isInside, names);
}

function reassignedExportsOf(name: string): readonly string[] {
  // esbuild gives every inner variable a name that no variable of the module has.
  const { body } = parseAst(transformSync(codeOf(name), { format: 'esm' }).code);
  const assigned = new Set<string>();
  for (const statement of body) noteAssignedInFunctions(statement as SyntaxNode, false, assigned);

  const exported = body.flatMap((statement) => (statement.type === 'ExportNamedDeclaration' ? statement.specifiers : []));
  return exported.flatMap(({ local }) => ('name' in local && assigned.has(local.name) ? `${local.name} in ${name}` : []));
}

/** Lists the variables that a worker's module imports, and that may change after their own module has run. */
export function reassignedExportsInWorkers(): readonly string[] {
  const reached = new Set(allModules().filter((name) => /(^|\.)worker-/.test(name)));
  for (const name of reached)
    for (const imported of [STATIC_IMPORT, DYNAMIC_IMPORT].flatMap((each) => importsOf(name, each))) reached.add(imported);

  const imported = new Set([...reached].flatMap((name) => importsOf(name, STATIC_IMPORT)));
  return [...imported].flatMap(reassignedExportsOf);
}
