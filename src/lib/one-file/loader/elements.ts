// Hands out the packed files where an element would ask the web server: for a picture or a style sheet.
import type { PackedSite } from './site.ts';

type PageWindow = Window & typeof globalThis;

/** Replaces the setter of a property. The replacement may call the original. */
function replaceSetter<T extends object>(
  prototype: T,
  name: string,
  set: (self: T, value: string, original: (value: string) => void) => void,
): void {
  const descriptor = Object.getOwnPropertyDescriptor(prototype, name);
  Object.defineProperty(prototype, name, {
    ...descriptor,
    set(this: T, value: string) {
      set(this, value, (own) => descriptor?.set?.call(this, own));
    },
  });
}

function answerImages(site: PackedSite, { HTMLImageElement, Element }: PageWindow): void {
  const loadable = (address: string): string => {
    const path = site.pathOf(address);
    return path === undefined ? address : site.urlOf(path);
  };

  replaceSetter(HTMLImageElement.prototype, 'src', (_image, address, original) => original(loadable(address)));
  HTMLImageElement.prototype.setAttribute = function (name, value) {
    Element.prototype.setAttribute.call(this, name, name === 'src' ? loadable(value) : value);
  };
}

/**
 * Before a dynamic import, the page adds a link for each of its modules and style sheets, and waits until the style sheets have loaded.
 * Such a link gets no address. A style sheet stands beside it as text, because the page also reads the rules.
 */
function answerLinks(site: PackedSite): void {
  replaceSetter(HTMLLinkElement.prototype, 'href', (link, address, original) => {
    const path = site.pathOf(address);
    if (path === undefined) return original(address);

    queueMicrotask(() => {
      if (link.rel === 'stylesheet') link.before(Object.assign(document.createElement('style'), { textContent: site.styleSheetOf(path) }));
      link.dispatchEvent(new Event('load'));
      link.remove();
    });
  });
}

/** The page prints from blank windows, whose elements have prototypes of their own. */
function answerInPopups(site: PackedSite): void {
  const open = window.open.bind(window);

  window.open = (address, ...rest) => {
    const popup = open(address, ...rest);
    if (popup && !address) answerImages(site, popup as PageWindow);
    return popup;
  };
}

export function answerElements(site: PackedSite): void {
  for (const style of document.querySelectorAll('style')) style.textContent = site.withLoadableUrls(style.textContent, '');
  answerImages(site, window);
  answerLinks(site);
  answerInPopups(site);
}
