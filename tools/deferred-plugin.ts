// Moves the files in deferred-files.ts out of the worker's first download. Start-up code calls their functions through generated
// forwarders, which read one lazy module. All other code imports them directly, as everything does in Node.
import { resolve } from 'node:path';
import { normalizePath } from 'vite';
import type { Plugin } from 'vite';
import { ON_FIRST_USE } from '../src/base/lazy-module.ts';
import { DEFERRED_FILES } from './deferred-files.ts';
import { findDeferredImports } from './deferred-imports.ts';
import type { DeferredImport } from './deferred-imports.ts';

const sourcePath = (path: string): string => normalizePath(resolve(import.meta.dirname, '../src', path));

const ENTRY = sourcePath('worker/worker.ts');
/** The generated modules have ordinary paths, because some hosts hide the `_virtual` chunk that a virtual id would give. */
const FORWARDERS = sourcePath('worker/generated/forwarders.js');
const FUNCTIONS = sourcePath('worker/generated/deferred.js');
const GENERATED = /\/worker\/generated\/(?:forwarders|deferred)\.js$/;

/** The configurations whose boot calls deferred functions. */
const OTHER_BOOTS = /controlPlanes|etcd\.members|federation\.members|machine\.bare|"snapshot":\{/;
const TRIGGER = new RegExp(`${ON_FIRST_USE.source}|${OTHER_BOOTS.source}`);

/** The chunk of the deferred files and their imports. */
export const DEFERRED_GROUP = { name: 'deferred', test: (id: string): boolean => id === FUNCTIONS };

interface Target {
  readonly file: string;
  readonly name: string;
}

const keyOf = ({ file, name }: Target): string => `${file} ${name}`;

function forwardersModule(targets: readonly Target[]): string {
  return [
    `import { lazyModule } from ${JSON.stringify(sourcePath('base/lazy-module.ts'))};`,
    `const deferred = await lazyModule(${String(TRIGGER)}, async () => (await import(${JSON.stringify(FUNCTIONS)})).default);`,
    ...targets.map((_, index) => `export const f${index} = (...args) => deferred.get()[${index}](...args);`),
  ].join('\n');
}

function functionsModule(targets: readonly Target[]): string {
  return [
    ...targets.map(({ file, name }, index) => `import { ${name} as f${index} } from ${JSON.stringify(file)};`),
    `export default [${targets.map((_, index) => `f${index}`).join(', ')}];`,
  ].join('\n');
}

/** Keeps the number of lines, so that source maps stay valid. */
function redirect(code: string, { start, end, keyword, file, functions }: DeferredImport, keys: readonly string[]): string {
  const specifiers = functions.map(({ name, alias }) => `f${keys.indexOf(keyOf({ file, name }))} as ${alias}`);
  const lineBreaks = code.slice(start, end).replaceAll(/[^\n]/g, '');
  return `${code.slice(0, start)}${keyword} { ${specifiers.join(', ')} } from ${JSON.stringify(FORWARDERS)};${lineBreaks}${code.slice(end)}`;
}

export function deferFiles(): Plugin {
  let isProduction = false;
  let imports: readonly DeferredImport[] = [];
  let targets = new Map<string, Target>();
  return {
    name: 'defer-files',
    enforce: 'pre',
    configResolved: (config) => {
      ({ isProduction } = config);
    },
    buildStart({ input }) {
      // The editor's workers are built with the same plugins. The development server gains nothing from a smaller download.
      const isSimulator = Object.values(input).some((file) => normalizePath(file) === ENTRY);
      imports = isProduction && isSimulator ? findDeferredImports(ENTRY, new Set(DEFERRED_FILES.map(sourcePath))) : [];
      const all = imports.flatMap(({ file, functions }) => functions.map(({ name }) => ({ file, name })));
      targets = new Map(all.map((target) => [keyOf(target), target]));
    },
    resolveId: { filter: { id: GENERATED }, handler: (id) => id },
    load: { filter: { id: GENERATED }, handler: (id) => (id === FORWARDERS ? forwardersModule : functionsModule)([...targets.values()]) },
    transform: {
      filter: { id: /\.ts$/ },
      handler(code, id) {
        const own = imports.filter(({ importer }) => importer === id);
        if (own.length === 0) return undefined;
        const keys = [...targets.keys()];
        return { code: own.reduceRight((text, each) => redirect(text, each, keys), code), map: null };
      },
    },
  };
}
