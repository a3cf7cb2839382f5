// Code that the page's worker downloads only when a session needs it. Loading happens between commands, so the simulator stays
// synchronous. Programs in Node import src/worker/all-modules.ts instead.
//
// `get` throws if its module has not been downloaded. The worker then downloads the module and repeats the user's command, so a module
// that is missing from src/worker/session/needs.ts only costs time. Code that catches this exception must not cache its result, because
// that result was computed without the module.
//
// Keep the top level of a lazily loaded module cheap, because user input has to wait while that code runs. Put slow set-up into a function
// that runs when it is first needed.
//
// Each lazy module is a whole feature. Splitting components such as the kubelet into smaller pieces would save a fifth of the first
// download. We decided against that, because a manifest that needs a further piece would have to wait for its download, and calls between
// the pieces would become indirect.

const declared = new Set<LazyModule>();
const missed = new Set<LazyModule>();

export class LazyModule<T = unknown> {
  /** Undefined until it has been loaded. */
  value: T | undefined;
  private readonly importModule: () => Promise<T>;

  constructor(importModule: () => Promise<T>) {
    this.importModule = importModule;
  }

  async load(): Promise<void> {
    this.value ??= await this.importModule();
  }

  /** Returns the module. If it is not loaded, throws, and the worker loads it and starts the command again. */
  get(): T {
    if (this.value !== undefined) return this.value;
    missed.add(this);
    throw new Error('a part of the simulator is not loaded (see src/worker/all-modules.ts)');
  }
}

/** Declares a module. src/worker/session/needs.ts says what needs it. */
export function lazyModule<T>(importModule: () => Promise<T>): LazyModule<T> {
  const module = new LazyModule(importModule);
  declared.add(module);
  return module;
}

/** Loads every declared module, including those that the loaded ones declare. */
export async function loadAllModules(): Promise<void> {
  for (const module of declared) await module.load();
}

/** Returns the modules that `get` has not found since the last call. The error is no reliable sign, because it may have been caught. */
export function takeMissedModules(): readonly LazyModule[] {
  const modules = [...missed];
  missed.clear();
  return modules;
}
