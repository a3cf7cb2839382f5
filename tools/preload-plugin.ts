// Preloads the scripts of the first view, so that they download in parallel, and puts its styles in index.html.
//
// The page and the simulator are split into several files, so that the smaller ones compile while the largest still downloads. The price of
// putting the styles into index.html is that they are not cached separately.
import type { HtmlTagDescriptor, Plugin, Rollup } from 'vite';
import { FIRST_STYLES_ID } from '#app/ui/app/first-styles.ts';

/** The modules of the first view, apart from the entry. They and their imports, but for the larger libraries, form one chunk. */
export const FIRST_VIEW = [
  'src/app/ui/app/start.tsx',
  'src/app/ui/app/connect.ts',
  'src/app/ui/views/flow/Stage.tsx',
  'src/app/ui/panels/transport/Timeline.tsx',
  'src/app/ui/panels/transport/Narrator.tsx',
];

/** The files of workers are assets of the page's bundle. */
const WORKER_RUNTIME = /\/rolldown-runtime-[^/]*\.js$/;

type Bundle = Rollup.OutputBundle;

/** Adds a chunk and its static imports to `found`. */
export function withImports(bundle: Bundle, fileName: string, found: Set<string>): void {
  const chunk = bundle[fileName];
  if (found.has(fileName) || chunk?.type !== 'chunk') return;
  found.add(fileName);
  for (const imported of chunk.imports) withImports(bundle, imported, found);
}

/** Creates a link tag, which is placed after the Content-Security-Policy and the entry script. */
const preloadLink = (href: string): HtmlTagDescriptor => ({
  tag: 'link',
  attrs: { rel: 'modulepreload', href, crossorigin: true },
  injectTo: 'head',
});

/** Removes a chunk's style sheets from the bundle, and returns their text with URLs that are relative to index.html. */
function takeStyles(bundle: Bundle, { viteMetadata }: Rollup.OutputChunk): string {
  let text = '';
  for (const fileName of viteMetadata?.importedCss ?? []) {
    const sheet = bundle[fileName];
    if (sheet?.type !== 'asset') throw new Error(`preload-first-view: there is no style sheet ${fileName}`);
    text += Buffer.from(sheet.source).toString().replaceAll('url(./', 'url(./assets/');
    delete bundle[fileName];
  }
  viteMetadata?.importedCss.clear();
  return text;
}

export function preloadFirstView(): Plugin {
  let base = '/';
  return {
    name: 'preload-first-view',
    apply: 'build',
    configResolved: (config) => {
      base = config.base;
    },
    transformIndexHtml: {
      order: 'post',
      handler: (html, { bundle = {} }) => {
        const chunks = Object.values(bundle).filter((each) => each.type === 'chunk');
        const scripts = new Set<string>();
        for (const module of FIRST_VIEW) {
          const chunk = chunks.find(({ moduleIds }) => moduleIds.some((id) => id.endsWith(module)));
          if (!chunk) throw new Error(`preload-first-view: there is no chunk of ${module}`);
          withImports(bundle, chunk.fileName, scripts);
          // A dynamic import names a small chunk that re-exports the module, and would otherwise cost another round trip.
          const facade = chunks.find(({ facadeModuleId }) => facadeModuleId?.endsWith(module));
          if (facade) scripts.add(facade.fileName);
        }
        const styles = chunks.filter(({ fileName }) => scripts.has(fileName)).map((chunk) => takeStyles(bundle, chunk));
        // The simulator imports this small file. Without a copy in the HTTP cache, it would cost a round trip after the simulator has arrived.
        for (const { type, fileName } of Object.values(bundle))
          if (type === 'asset' && WORKER_RUNTIME.test(fileName)) scripts.add(fileName);
        return [
          ...[...scripts].filter((file) => !html.includes(file)).map((file) => preloadLink(base + file)),
          // The styles arrive while the requests for the scripts are on their way, when the link would otherwise be idle.
          { tag: 'style', attrs: { id: FIRST_STYLES_ID, media: 'not all' }, children: styles.join(''), injectTo: 'head' },
        ];
      },
    },
  };
}
