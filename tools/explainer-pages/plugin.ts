// Writes `explain/LANGUAGE/ID.html` for each explainer, and the contents pages. They can be read without scripts.
import { renderToStaticMarkup } from 'react-dom/server';
import type { Plugin, Rollup } from 'vite';
import { RECIPES_PAGE } from '#protocol/offline-copy.ts';
import { LANGUAGES, type Language, SOURCE_LANGUAGE } from '#lib/base/languages.ts';
import { FIRST_STYLES_ID } from '#app/ui/app/first-styles.ts';
import { courseOutline } from '../course-outline.ts';
import { readExplainers } from '../explainer-files.ts';
import { withImports } from '../preload-plugin.ts';
import { readRecipes } from '../recipe-files.ts';
import { contentsPage } from './contents-page.tsx';
import { pagePath } from './Document.tsx';
import { recipesPage } from './recipes-page.tsx';
import { type PageAssets, explainerPage } from './explainer-page.tsx';
import { contentsStyles, recipesStyles, staticStyles } from './styles.ts';

const START = 'src/app/ui/app/reading/start.tsx';
const startModules = (language: Language): readonly string[] =>
  language === SOURCE_LANGUAGE ? [START] : [START, `src/app/i18n/${language}/index.ts`];

const FIRST_STYLES = new RegExp(`<style id="${FIRST_STYLES_ID}"[^>]*>(.*?)</style>`, 's');
const BASIC_FONT_RULE = /@font-face\{[^}]*-basic[^}]*\}/g;
const SCRIPT_PATH = /assets\/[\w.-]+\.js(?=")/g;

/** Lists the scripts that index.html starts with, and the further files of the reading page. */
function startFiles(bundle: Rollup.OutputBundle, html: string, language: Language): Pick<PageAssets, 'entry' | 'scripts' | 'otherStyles'> {
  const chunks = Object.values(bundle).filter((each) => each.type === 'chunk');
  const scripts = new Set(html.match(SCRIPT_PATH));
  const entry = chunks.find(({ isEntry, fileName }) => isEntry && scripts.has(fileName))?.fileName;
  if (!entry) throw new Error('explainer-pages: index.html loads no module');

  for (const module of startModules(language)) {
    const chunk = chunks.find(({ moduleIds }) => moduleIds.some((id) => id.endsWith(module)));
    if (!chunk) throw new Error(`explainer-pages: there is no chunk of ${module}`);
    withImports(bundle, chunk.fileName, scripts);
  }

  scripts.delete(entry);
  const preloaded = chunks.filter(({ fileName }) => scripts.has(fileName));
  return { entry, scripts: [...scripts], otherStyles: preloaded.flatMap(({ viteMetadata }) => [...(viteMetadata?.importedCss ?? [])]) };
}

/** React orders the head by its own rules, but the policy must come before everything that it governs. */
function htmlOf(page: React.JSX.Element, policy: string): string {
  const head = `<head><meta charset="utf-8"/><meta http-equiv="Content-Security-Policy" content="${policy}"/>`;
  return `<!doctype html>${renderToStaticMarkup(page).replace('<head>', head).replaceAll(' hrefLang=', ' hreflang=')}`;
}

export function explainerPages(policy: string): Plugin {
  return {
    name: 'explainer-pages',
    apply: 'build',
    generateBundle: {
      order: 'post',
      handler(_options, bundle) {
        const index = bundle['index.html'];
        const html = index?.type === 'asset' ? Buffer.from(index.source).toString() : '';
        const css = FIRST_STYLES.exec(html)?.[1];
        if (!css) throw new Error('explainer-pages: index.html lacks the styles of the first view');

        const sheet = this.emitFile({ type: 'asset', name: 'reading.css', source: css.replaceAll('url(./assets/', 'url(./') });
        const shared = { firstStyles: this.getFileName(sheet), fontRules: css.match(BASIC_FONT_RULE)?.join('') ?? '' };
        const explainers = readExplainers();
        const outline = courseOutline(explainers);
        const styles = staticStyles();
        const write = (fileName: string, page: React.JSX.Element): void =>
          void this.emitFile({ type: 'asset', fileName, source: htmlOf(page, policy) });

        write('explain/index.html', contentsPage({ language: 'en', root: '../', styles: contentsStyles() }, outline));
        for (const language of LANGUAGES) {
          const context = { language, root: '../../', styles };
          const assets = { ...shared, ...startFiles(bundle, html, language) };

          write(pagePath(language), contentsPage({ ...context, styles: contentsStyles() }, outline));
          for (const explainer of explainers) write(pagePath(language, explainer.id), explainerPage(context, explainer, assets));
          write(pagePath(language, RECIPES_PAGE), recipesPage({ ...context, styles: recipesStyles() }, readRecipes()));
        }
      },
    },
  };
}
