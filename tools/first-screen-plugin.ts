// Writes the first screen into index.html: the markup that `npm run stills` has copied from the live page, and the script that shows it.
import { resolve } from 'node:path';
import { type Plugin as BundlerPlugin, build } from 'esbuild';
import type { Plugin } from 'vite';
import { MARKUP_ID } from '#app/ui/app/first-screen/elements.ts';
import { packMarkup } from '#app/ui/app/first-screen/packing.ts';
import { BUILD_TARGETS } from './browsers.ts';
import { FIRST_SCREEN_STILL, readStill } from './still-files.ts';

/** The default cluster has one control-plane machine, so the script leaves out the layout for three. */
const withoutMachines: BundlerPlugin = {
  name: 'without-machines',
  setup: (bundler) => bundler.onLoad({ filter: /scenes.flow.machines\.ts$/ }, () => ({ contents: '', loader: 'empty' })),
};

export async function bundleFirstScreenScript(): Promise<string> {
  const { outputFiles } = await build({
    entryPoints: [resolve(import.meta.dirname, '../src/app/ui/app/first-screen/inline.ts')],
    plugins: [withoutMachines],
    bundle: true,
    minify: true,
    write: false,
    target: BUILD_TARGETS,
    logLevel: 'error',
  });
  return outputFiles.map(({ text }) => text).join('');
}

export function firstScreen(script: string): Plugin {
  return {
    name: 'first-screen',
    apply: 'build',
    transformIndexHtml: {
      // The tags come before those of the page's scripts, whose downloads would otherwise take the link from the first screen.
      order: 'pre',
      handler() {
        const still = readStill(FIRST_SCREEN_STILL);
        if (!still) return [];

        const markup = packMarkup(JSON.parse(still.toString()) as object).replaceAll(/<(?=\/script|!--)/gi, '\\u003c');
        return [
          { tag: 'script', attrs: { type: 'application/json', id: MARKUP_ID }, children: markup, injectTo: 'head' },
          { tag: 'script', children: script, injectTo: 'head' },
        ];
      },
    },
  };
}
