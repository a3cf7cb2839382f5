// React Flow is published as one file, and the bundler keeps every component that it wraps in `memo`, whether the page uses it or not.
import type { Plugin } from 'vite';

const ENTRY = '@xyflow/react/dist/index.js';

/** Marks the file's calls of `memo` as pure. That leaves the minimap, the controls and the resizer, 10 KiB, out of the first download. */
export function unusedReactFlowParts(): Plugin {
  return {
    name: 'unused-react-flow-parts',
    apply: 'build',
    transform(code, id) {
      if (!id.endsWith(ENTRY)) return undefined;

      // The file is minified, so `memo` has another name there.
      const name = /\bmemo as (\w+)/.exec(code)?.[1];
      if (name === undefined) this.error(`${ENTRY} no longer renames "memo". Check whether this plugin is still needed.`);

      return { code: code.replaceAll(`=${name}(`, `=/* @__PURE__ */${name}(`), map: null };
    },
  };
}
