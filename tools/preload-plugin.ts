// Preloads the scripts and styles of the first view, so that they download in parallel.
import type { HtmlTagDescriptor, Plugin, Rollup } from 'vite';

/** The modules of the first view, apart from the entry. They and their imports form one chunk. */
export const FIRST_VIEW = [
  'src/ui/app/start.tsx',
  'src/ui/app/connect.ts',
  'src/ui/views/flow/Stage.tsx',
  'src/ui/panels/transport/Timeline.tsx',
  'src/ui/panels/transport/Narrator.tsx',
];

/** The files of workers are assets of the page's bundle. */
const WORKER_RUNTIME = /\/rolldown-runtime-[^/]*\.js$/;

type Bundle = Rollup.OutputBundle;

/** Adds a chunk and its static imports to `found`. */
function withImports(bundle: Bundle, fileName: string, found: Set<string>): void {
  const chunk = bundle[fileName];
  if (found.has(fileName) || chunk?.type !== 'chunk') return;
  found.add(fileName);
  for (const imported of chunk.imports) withImports(bundle, imported, found);
}

/** Creates a link tag, which is placed after the Content-Security-Policy and the entry script. */
const link = (attrs: Readonly<Record<string, string>>): HtmlTagDescriptor => ({
  tag: 'link',
  attrs: { ...attrs, crossorigin: true },
  injectTo: 'head',
});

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
        const styles = new Set(
          chunks.filter(({ fileName }) => scripts.has(fileName)).flatMap((chunk) => [...(chunk.viteMetadata?.importedCss ?? [])]),
        );
        // The simulator imports this small file. Without a copy in the HTTP cache, it would cost a round trip after the simulator has arrived.
        for (const { type, fileName } of Object.values(bundle))
          if (type === 'asset' && WORKER_RUNTIME.test(fileName)) scripts.add(fileName);
        const notInHtml = (files: Iterable<string>): string[] => [...files].filter((file) => !html.includes(file));
        return [
          // Preload the styles, because a stylesheet link would block the entry script.
          ...notInHtml(styles).map((file) => link({ rel: 'preload', as: 'style', href: base + file })),
          ...notInHtml(scripts).map((file) => link({ rel: 'modulepreload', href: base + file })),
        ];
      },
    },
  };
}
