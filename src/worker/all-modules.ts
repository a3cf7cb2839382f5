// Importing this file loads the whole simulator. Programs in Node and tests import it; the page and its worker must not.
// It has the simulator's only top-level await: Safari fails when imports of modules that have one overlap.
import { loadAllModules } from '#lib/base/lazy-module.ts';
import './session/needs.ts';

await loadAllModules();
