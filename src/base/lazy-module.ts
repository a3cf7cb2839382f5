// Code that the page's worker downloads only when a session needs it. Loading happens between commands, so the simulator stays
// synchronous. Outside a Web Worker every module is loaded at start-up.

export interface LazyModule<T> {
  /** Returns the module. If it is not loaded, throws, and the worker repeats the command after loading it. */
  get(): T;
}

interface Entry {
  readonly trigger: RegExp;
  readonly load: () => Promise<void>;
  isMissed: boolean;
}

/** The trigger of modules that almost any input, query or story may need. The first view needs none, and asks only for `nodeUsage`. */
export const ON_FIRST_USE = /"type":"(?:input|request|story)"|"query":\{(?!"type":"nodeUsage")|"inputs":\[\{/;

const unloaded = new Set<Entry>();

/** Declares a module that is loaded before any command whose JSON matches `trigger`. It must not import the file that declares it. */
export async function lazyModule<T>(trigger: RegExp, importModule: () => Promise<T>): Promise<LazyModule<T>> {
  let loaded: T | undefined;
  const entry: Entry = {
    trigger,
    isMissed: false,
    load: async () => {
      loaded = await importModule();
      unloaded.delete(entry);
    },
  };
  unloaded.add(entry);
  if (!('importScripts' in globalThis)) await entry.load();
  return {
    get: () => {
      if (loaded !== undefined) return loaded;
      entry.isMissed = true;
      throw new Error(`the module for ${String(trigger)} is not loaded`);
    },
  };
}

/** Loads the modules whose trigger matches `text`, and those that were missed. */
export async function loadModulesFor(text: string): Promise<void> {
  const wanted = [...unloaded].filter(({ trigger, isMissed }) => isMissed || trigger.test(text));
  if (wanted.length === 0) return;
  await Promise.all(wanted.map(({ load }) => load()));
  // The new modules may have declared others.
  await loadModulesFor(text);
}

/** Downloads the modules whose trigger includes `ON_FIRST_USE`, and those they declare. A failure is reported when one is needed. */
export function prefetchModules(): void {
  const wanted = [...unloaded].filter(({ trigger }) => trigger.source.includes(ON_FIRST_USE.source));
  if (wanted.length > 0) Promise.all(wanted.map(({ load }) => load())).then(prefetchModules, () => undefined);
}

/** Whether code has asked for a module that is still not loaded. A flag is needed because that code may have caught the error. */
export const hasMissedModules = (): boolean => [...unloaded].some(({ isMissed }) => isMissed);
