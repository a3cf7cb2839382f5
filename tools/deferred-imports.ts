// Finds the imports by which the worker's start-up code reaches the files in deferred-files.ts.
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { parseSync } from 'vite';
import type { ESTree } from 'vite';

export interface DeferredImport {
  readonly importer: string;
  /** The statement's range in the importer. */
  readonly start: number;
  readonly end: number;
  readonly keyword: 'import' | 'export';
  readonly file: string;
  readonly functions: readonly { readonly name: string; readonly alias: string }[];
}

type Link = ESTree.ImportDeclaration | ESTree.ExportNamedDeclaration | ESTree.ExportAllDeclaration;

const statementsOf = (file: string): ESTree.Program['body'] => parseSync(file, readFileSync(file, 'utf8')).program.body;

const nameOf = (name: ESTree.ModuleExportName): string => (name.type === 'Identifier' ? name.name : name.value);

function loadsModule(statement: ESTree.Statement): statement is Link {
  if (statement.type === 'ImportDeclaration') return statement.importKind !== 'type';
  return (statement.type === 'ExportNamedDeclaration' || statement.type === 'ExportAllDeclaration') && statement.exportKind !== 'type';
}

function valuesOf(link: Link): DeferredImport['functions'] {
  if (link.type === 'ExportAllDeclaration') return [{ name: '*', alias: '*' }];
  return link.specifiers.flatMap((each) => {
    if (each.type === 'ExportSpecifier')
      return each.exportKind === 'type' ? [] : { name: nameOf(each.local), alias: nameOf(each.exported) };
    if (each.type !== 'ImportSpecifier') return { name: '*', alias: each.local.name };
    return each.importKind === 'type' ? [] : { name: nameOf(each.imported), alias: each.local.name };
  });
}

function exportedFunctions(file: string): readonly string[] {
  return statementsOf(file).flatMap((statement) => {
    const declaration = statement.type === 'ExportNamedDeclaration' ? statement.declaration : undefined;
    if (declaration?.type === 'FunctionDeclaration') return declaration.id?.name ?? [];
    if (declaration?.type !== 'VariableDeclaration') return [];
    return declaration.declarations.flatMap(({ id, init }) =>
      id.type === 'Identifier' && init?.type === 'ArrowFunctionExpression' ? id.name : [],
    );
  });
}

/** Follows static imports from `entry` as far as the `deferred` files. Throws if anything but a function is imported from one of them. */
export function findDeferredImports(entry: string, deferred: ReadonlySet<string>): readonly DeferredImport[] {
  const found: DeferredImport[] = [];
  const reached = new Set([entry]);
  for (const importer of reached) {
    for (const link of statementsOf(importer).filter(loadsModule)) {
      if (!link.source || !/^\..*\.ts$/.test(link.source.value)) continue;
      const file = posix.join(posix.dirname(importer), link.source.value);
      const keyword = link.type === 'ImportDeclaration' ? 'import' : 'export';
      if (deferred.has(file)) found.push({ importer, start: link.start, end: link.end, keyword, file, functions: valuesOf(link) });
      else reached.add(file);
    }
  }
  const problems = found.flatMap(({ importer, file, functions }) => {
    const exported = exportedFunctions(file);
    return functions
      .filter(({ name }) => !exported.includes(name))
      .map(({ name }) => `${importer} imports ${name} from the deferred file ${file}, but only functions can be deferred`);
  });
  if (problems.length > 0) throw new Error(problems.join('\n'));
  return found;
}
