// The oldest supported browsers. They decide the build's syntax, its polyfills, and which browsers are told that they are too old.
import compat from 'core-js-compat';
import type { Plugin } from 'vite';

// Firefox has the CSS selector `:has()` only from version 121. Before that, some panels adapt less to their content, so use the selector
// only for refinements.
const OLDEST_BROWSERS = { chrome: '109', firefox: '115', safari: '16.4' } as const;

export const BUILD_TARGETS: string[] = Object.entries(OLDEST_BROWSERS).map(([name, version]) => name + version);

/** These modules would replace a working built-in with a slower one, to correct a rare case. */
const REPLACEMENTS = [
  /^es\.(json|array\.(includes|push|splice)|object\.(freeze|from-entries|is-frozen)|string\.(replace|search)|regexp\.flags|typed-array\.set)/,
  /^web\.(dom-exception\.stack|immediate|structured-clone|url|url-search-params)$/,
];

/** The last part names the chunk. Some hosts refuse the underscore with which it would otherwise begin. */
const POLYFILLS = '\0virtual/polyfills';

/** Provides the module that src/lib/polyfills loads, and writes the versions into index.html. */
export function oldestBrowsers(): Plugin {
  return {
    name: 'oldest-browsers',
    resolveId: { filter: { id: /^virtual:polyfills$/ }, handler: () => POLYFILLS },
    load: {
      filter: { id: /virtual\/polyfills$/ },
      handler() {
        const { list } = compat({ targets: OLDEST_BROWSERS, modules: 'core-js/stable', exclude: REPLACEMENTS });
        return list.map((name) => `import 'core-js/modules/${name}.js';`).join('\n');
      },
    },
    transformIndexHtml: (html) =>
      html.replaceAll(/\{\{(chrome|firefox|safari)\}\}/g, (_match, name: keyof typeof OLDEST_BROWSERS) => OLDEST_BROWSERS[name]),
  };
}
