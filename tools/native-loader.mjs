/**
 * Lets Node import the TypeScript and JSON modules of src/ as native ES modules: `node --import ./tools/native-loader.mjs`.
 * Vite's module runner turns every use of an import into a getter call, and tsx wraps every closure to keep its name. Both slow the
 * simulator down, so the tests load it with types stripped and nothing else changed.
 */
import { readFileSync } from 'node:fs';
import { register } from 'node:module';
import { fileURLToPath } from 'node:url';
import { transform } from 'esbuild';

const SOURCE_ROOT = new URL('../src/', import.meta.url).href;
const HOOKS_URL = new URL('?hooks', import.meta.url).href;

const isSource = (url) => url.startsWith(SOURCE_ROOT) && /\.(ts|json)$/.test(url);

/**
 * Relative imports in src/ name their file exactly, so Node's search of the file system is not needed.
 * @type {import('node:module').ResolveHook}
 */
export function resolve(specifier, context, nextResolve) {
  const url = specifier.startsWith('.') && context.parentURL ? new URL(specifier, context.parentURL).href : '';
  return isSource(url) ? { url, shortCircuit: true } : nextResolve(specifier, context);
}

/** @type {import('node:module').LoadHook} */
export async function load(url, context, nextLoad) {
  if (!isSource(url)) return nextLoad(url, context);
  const text = readFileSync(new URL(url), 'utf8');
  if (url.endsWith('.json')) return { format: 'json', source: text, shortCircuit: true };
  const { code } = await transform(text, {
    loader: 'ts',
    target: 'es2023',
    supported: { 'import-attributes': true },
    sourcefile: fileURLToPath(url),
    sourcemap: 'inline',
    sourcesContent: false,
  });
  return { format: 'module', source: code, shortCircuit: true };
}

// Node evaluates this file a second time, on the thread that runs the hooks.
if (import.meta.url !== HOOKS_URL) register(HOOKS_URL);
