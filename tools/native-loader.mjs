/**
 * Lets Node import the TypeScript and JSON modules of src/ as native ES modules: `node --import ./tools/native-loader.mjs`.
 * Vite's module runner turns every use of an import into a getter call, and tsx wraps every closure to keep its name. Both slow the
 * simulator down, so the tests load it with types stripped and nothing else changed.
 */
import { createHash, randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { fileURLToPath } from 'node:url';
import { transformSync } from 'esbuild';

const SOURCE_ROOT = new URL('../src/', import.meta.url).href;
/** Every test process loads the same modules, so the first one saves them here. `npm ci` empties the folder when the compiler changes. */
const CACHE = new URL('../node_modules/.cache/native-loader/', import.meta.url);
const LOADER_TEXT = readFileSync(new URL(import.meta.url), 'utf8');

const isSource = (url) => url.startsWith(SOURCE_ROOT) && /\.(ts|json)$/.test(url);

/** A package may have `#` imports of its own, which are left to Node. */
function urlOf(specifier, parentURL) {
  if (specifier.startsWith('#') && parentURL?.startsWith(SOURCE_ROOT)) return SOURCE_ROOT + specifier.slice(1);
  return specifier.startsWith('.') && parentURL ? new URL(specifier, parentURL).href : '';
}

/**
 * Imports within src/ name their file exactly, so Node's search of the file system is not needed.
 * @type {import('node:module').ResolveHookSync}
 */
function resolve(specifier, context, nextResolve) {
  const url = urlOf(specifier, context.parentURL);
  return isSource(url) ? { url, shortCircuit: true } : nextResolve(specifier, context);
}

/**
 * Node can strip types itself, but has no cache, and then takes twice as long to load the simulator.
 * @type {(text: string, url: string) => string}
 */
function stripTypes(text, url) {
  const options = { loader: 'ts', sourcefile: fileURLToPath(url), sourcemap: 'inline', sourcesContent: false };
  return transformSync(text, { ...options, tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } } }).code;
}

/** Writes under another name first, so that no other process reads half a file. */
function saveInCache(file, code) {
  const draft = new URL(randomUUID(), CACHE);
  mkdirSync(CACHE, { recursive: true });
  writeFileSync(draft, code);

  try {
    renameSync(draft, file);
  } catch (error) {
    // Windows cannot replace the file while a process that was quicker is reading it.
    if (!existsSync(file)) throw error;
  }
}

/** @type {import('node:module').LoadHookSync} */
function load(url, context, nextLoad) {
  if (!isSource(url)) return nextLoad(url, context);
  const text = readFileSync(new URL(url), 'utf8');
  if (url.endsWith('.json')) return { format: 'json', source: text, shortCircuit: true };
  const cached = new URL(createHash('sha256').update(LOADER_TEXT).update(url).update(text).digest('hex'), CACHE);
  if (!existsSync(cached)) saveInCache(cached, stripTypes(text, url));
  return { format: 'module', source: readFileSync(cached, 'utf8'), shortCircuit: true };
}

registerHooks({ resolve, load });
