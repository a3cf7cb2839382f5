// An image rendered from the DOM cannot load files, so its fonts must be inlined. The library's own font discovery sets a base URL, which
// the page's Content Security Policy forbids.

/** Matches the Latin subsets of a font. Other writing systems fall back to system fonts, as Chinese does on the page. */
const LATIN_FILE = /url\("?([^")]*-(?:basic|latin-wght)[^")]*)"?\)/;

function dataUrlOf(blob: Blob): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.addEventListener('load', () => resolve(reader.result as string));
    reader.addEventListener('error', () => reject(new Error(reader.error?.message)));
    reader.readAsDataURL(blob);
  });
}

async function inlineRule({ cssText, parentStyleSheet }: CSSRule): Promise<string> {
  const [source, path] = LATIN_FILE.exec(cssText) ?? [];
  if (source === undefined || path === undefined) return '';
  const response = await fetch(new URL(path, parentStyleSheet?.href ?? document.baseURI));
  return cssText.replace(source, `url("${await dataUrlOf(await response.blob())}")`);
}

/** A browser extension may add a style sheet whose rules cannot be read. */
const isOwn = ({ href }: CSSStyleSheet): boolean => href === null || new URL(href).origin === globalThis.location.origin;

let inlined: string | undefined;

/** Returns the page's `@font-face` rules with their files inline. */
export async function inlineFonts(): Promise<string> {
  if (inlined !== undefined) return inlined;
  const rules = [...document.styleSheets].filter(isOwn).flatMap(({ cssRules }) => [...cssRules]);
  inlined = (await Promise.all(rules.filter((rule) => rule instanceof CSSFontFaceRule).map(inlineRule))).join('');
  return inlined;
}
