/**
 * The layers of src/, as data. Imports point left only:
 *
 *     base ← kubernetes ← yaml ← go ← shell ← catalog ← calls ← sim ← kubectl ← helm ← workstation ← protocol
 *     protocol ← { compat ← worker ← server, scenes ← state ← { terminal, lessons } ← ui ← main.tsx }
 *
 * A layer may import anything from those in its `values`, and only types from those in its `types`. i18n sits beside scenes.
 * The server also uses the parts of scenes, state and lessons that need no browser, to check lessons and projects.
 * Tests and test support may import everything, and nothing else may import them.
 */
const SHARED = ['base', 'kubernetes', 'yaml'];
const FOUNDATION = [...SHARED, 'go', 'shell', 'catalog', 'calls'];
const SIMULATOR = ['sim', 'kubectl', 'helm', 'workstation'];

/** @type {Record<string, {values: string[], types: string[]}>} */
const LAYERS = {
  base: { values: [], types: [] },
  polyfills: { values: [], types: [] },
  kubernetes: { values: ['base'], types: [] },
  yaml: { values: ['base', 'kubernetes'], types: [] },
  go: { values: SHARED, types: [] },
  shell: { values: [...SHARED, 'go'], types: [] },
  catalog: { values: [...SHARED, 'go'], types: [] },
  calls: { values: [...SHARED, 'go', 'catalog'], types: [] },
  sim: { values: FOUNDATION, types: [] },
  kubectl: { values: [...FOUNDATION, 'sim'], types: [] },
  helm: { values: [...FOUNDATION, 'sim', 'kubectl'], types: [] },
  workstation: { values: [...FOUNDATION, 'sim', 'kubectl', 'helm'], types: [] },
  protocol: { values: FOUNDATION, types: SIMULATOR },
  compat: { values: [...FOUNDATION, ...SIMULATOR], types: ['protocol'] },
  worker: { values: [...FOUNDATION, ...SIMULATOR, 'compat', 'protocol', 'polyfills'], types: [] },
  server: { values: [...FOUNDATION, ...SIMULATOR, 'compat', 'protocol', 'worker', 'i18n', 'scenes', 'state', 'lessons'], types: [] },
  i18n: { values: FOUNDATION, types: [...SIMULATOR, 'protocol'] },
  scenes: { values: [...FOUNDATION, 'protocol', 'i18n'], types: SIMULATOR },
  state: { values: [...FOUNDATION, 'protocol', 'scenes', 'i18n'], types: SIMULATOR },
  terminal: { values: [...FOUNDATION, 'protocol', 'scenes', 'state', 'i18n'], types: SIMULATOR },
  lessons: { values: [...FOUNDATION, 'protocol', 'scenes', 'state', 'i18n'], types: SIMULATOR },
  ui: { values: [...FOUNDATION, 'protocol', 'scenes', 'state', 'terminal', 'lessons', 'i18n', 'polyfills'], types: SIMULATOR },
  main: { values: [...FOUNDATION, 'protocol', 'scenes', 'state', 'lessons', 'ui', 'i18n', 'polyfills'], types: SIMULATOR },
};

/** The shared folders of src/sim. Each may import those before it. */
const SIM_SHARED = ['kernel', 'api', 'wire', 'net', 'rest', 'client', 'linux'];
/** Components may import the shared folders, but not each other, except that software runs on the node. */
const SIM_COMPONENTS = ['etcd', 'apiserver', 'scheduler', 'controllers', 'node', 'addons', 'software'];

/** The layers of src/worker. Each may import those before it. */
const WORKER_LAYERS = ['reading', 'connections', 'diagnosis', 'trials', 'presenters', 'story', 'queries', 'session', 'host.ts'];
/** These start and drive the host, and may import every layer. */
const WORKER_ENTRIES = ['runner.ts', 'simulator.ts', 'worker.ts', 'all-modules.ts'];

/** The shared folders of src/ui. Each may import those before it. */
const UI_SHARED = ['kit', 'actions', 'diagram'];
/** Each folder inside these is one part of the page. Parts may import the shared folders, but not each other. `app` assembles them. */
const UI_PARTS = ['views', 'panels', 'features'];

/** The layer of a path below the project's root: its folder in src/, "main" for files directly in src/, else undefined. */
function layerOf(path) {
  const match = /^src\/(?:([^/]+)\/)?[^/]/.exec(path);
  return match ? (match[1] ?? 'main') : undefined;
}

const isTestCode = (path) => /\.test\.tsx?$|\/testing[/.-]/.test(path);
const simFolderOf = (path) => /^src\/sim\/([^/]+)\//.exec(path)?.[1];

/** Inside the simulator, a type import counts like any other. */
function simViolation(from, to) {
  const [source, target] = [simFolderOf(from), simFolderOf(to)];
  if (source === undefined || source === target) return undefined;
  const isComponent = SIM_COMPONENTS.includes(source);
  if (!isComponent && !SIM_SHARED.includes(source)) return `src/sim/${source} is not a known layer: name it in tools/lint/layers.mjs.`;
  const allowed = isComponent ? SIM_SHARED : SIM_SHARED.slice(0, SIM_SHARED.indexOf(source));
  if (allowed.includes(target) || (source === 'software' && target === 'node')) return undefined;
  const hint = allowed.length > 0 ? `Within sim it may import only ${allowed.join(', ')}.` : 'It may import nothing else in sim.';
  return `sim/${source} must not import from ${target ? `sim/${target}` : to}, not even types. ${hint}`;
}

/** Inside the worker, type imports and dynamic imports count like any other. */
function workerViolation(from, to) {
  const [source, target] = [from, to].map((path) => path.split('/')[2]);
  if (WORKER_ENTRIES.includes(source)) return undefined;
  if (!WORKER_LAYERS.includes(source)) return `${from} is in no layer of src/worker: see tools/lint/layers.mjs.`;

  const allowed = WORKER_LAYERS.slice(0, WORKER_LAYERS.indexOf(source) + 1);
  if (allowed.includes(target)) return undefined;
  return `worker/${source} must not import from worker/${target}, not even types. Within the worker it may import only ${allowed.join(', ')}.`;
}

function uiFolderOf(path) {
  const [folder, part] = path.split('/').slice(2, -1);
  return UI_PARTS.includes(folder) && part ? `${folder}/${part}` : folder;
}

/** Inside src/ui, type imports and dynamic imports count like any other. */
function uiViolation(from, to) {
  const [source, target] = [uiFolderOf(from), uiFolderOf(to)];
  if (source === 'app') return undefined;
  const isPart = source?.includes('/') ?? false;
  if (!isPart && !UI_SHARED.includes(source)) return `${from} is in no layer of src/ui: see tools/lint/layers.mjs.`;
  const allowed = isPart ? UI_SHARED : UI_SHARED.slice(0, UI_SHARED.indexOf(source));
  if (source === target || allowed.includes(target)) return undefined;
  return `ui/${source} must not import from ui/${target}. Move what they share to ${UI_SHARED.join(', ')}, or join them in ui/app.`;
}

const INNER_RULES = { sim: simViolation, worker: workerViolation, ui: uiViolation };

/**
 * Says what is wrong with an import, or undefined if it is allowed.
 * @param {string} from path of the importing file, relative to the root, with forward slashes
 * @param {string} to path of the imported file, likewise
 * @param {boolean} typeOnly whether only types are imported
 */
export function violation(from, to, typeOnly) {
  const fromLayer = layerOf(from);
  const toLayer = layerOf(to);
  if (!fromLayer || !toLayer || isTestCode(from)) return undefined;
  if (isTestCode(to)) return `Only tests and test support may import ${to}.`;
  if (fromLayer === toLayer) return INNER_RULES[fromLayer]?.(from, to);
  const allowed = LAYERS[fromLayer];
  if (!allowed) return `src/${fromLayer} is not a known layer: name it in tools/lint/layers.mjs.`;
  if (allowed.values.includes(toLayer)) return undefined;
  if (!allowed.types.includes(toLayer)) return `${fromLayer} must not import from ${toLayer}: imports point left only.`;
  return typeOnly ? undefined : `${fromLayer} may import only types from ${toLayer}: use "import type", or ask the worker for the value.`;
}
