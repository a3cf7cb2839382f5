// Hands out the packed files where a page or a worker would ask the web server: in `import()`, `fetch` and `new Worker`.
import { IMPORT_FUNCTION, blobUrlOf, moduleImporter } from './modules.ts';
import { type PackedFiles, PackedSite } from './site.ts';

/** The first message to a worker, which is not for its own code. */
interface WorkerStart {
  readonly files: PackedFiles;
  readonly folder: string;
  readonly entry: string;
  readonly loader: string;
}

function answerFetches(site: PackedSite): void {
  const fetchFromNetwork = globalThis.fetch.bind(globalThis);

  globalThis.fetch = async (resource, options) => {
    const path = site.pathOf(resource instanceof Request ? resource.url : resource);
    return path === undefined ? fetchFromNetwork(resource, options) : new Response(site.blobOf(path));
  };
}

/** On a disk, Chromium starts no module worker from a blob. So each worker is a classic one that runs the loader, which imports its module. */
function startPackedWorkers(site: PackedSite, loader: string): void {
  if (!('Worker' in globalThis)) return;

  const loaderUrl = blobUrlOf(loader);
  const files = new Map([...site.files].filter(([path]) => /^assets\/.*\.js(?:on)?$/.test(path)));

  globalThis.Worker = class extends Worker {
    constructor(address: string | URL, options?: WorkerOptions) {
      const entry = site.pathOf(address);
      super(entry === undefined ? address : loaderUrl, entry === undefined ? options : { ...options, type: 'classic' });
      if (entry !== undefined) this.postMessage({ files, folder: site.folder, entry, loader } satisfies WorkerStart);
    }
  };
}

/**
 * Runs a module of the site in this page or worker.
 * @param loader the text of the running script
 */
export async function runModule(site: PackedSite, entry: string, loader: string): Promise<void> {
  const importModule = await moduleImporter(site);
  Reflect.set(globalThis, IMPORT_FUNCTION, importModule);
  answerFetches(site);
  startPackedWorkers(site, loader);
  await importModule(entry);
}

/** Starts a worker's module, and then passes on the messages that have arrived meanwhile. */
export function startWorker(): void {
  const early: MessageEvent<unknown>[] = [];

  async function run({ files, folder, entry, loader }: WorkerStart): Promise<void> {
    await runModule(new PackedSite(files, folder), entry, loader);
    self.removeEventListener('message', keep);
    for (const { data, ports } of early.slice(1)) self.dispatchEvent(new MessageEvent('message', { data, ports: [...ports] }));
  }

  function keep(event: MessageEvent<unknown>): void {
    event.stopImmediatePropagation();
    early.push(event);
    if (early.length === 1) run(event.data as WorkerStart).catch(reportError);
  }

  self.addEventListener('message', keep);
}
