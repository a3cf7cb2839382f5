// The addresses of explainers: `?explain=ID`, or the static `explain/LANGUAGE/ID.html`.

/** A static page has `<html data-explainer="ID">`. */
const staticId = globalThis.document?.documentElement.dataset['explainer'];

export const isStaticPage: boolean = staticId !== undefined;

/** A static page has the language of its file, whichever the reader prefers. */
export const staticLanguage: string | undefined = isStaticPage ? document.documentElement.lang : undefined;

/** The id of the heading of an explainer's closing question. With it as the fragment, the address opens the check. */
export const CHECK_ID = 'check';

/** A reader who comes with a `question` gets its answer first. On the path, `read` ends with the answer, and `check` asks for it. */
export type ReadingStep = 'question' | 'read' | 'check';

export interface ReadingPlace {
  readonly id: string;
  readonly step: ReadingStep;
  /** The paragraph, counted from 1. */
  readonly stop: number | undefined;
}

export function readingPlaceOf({ search, hash }: Pick<URL, 'search' | 'hash'>): ReadingPlace | undefined {
  const parameters = new URLSearchParams(search);
  const id = staticId ?? parameters.get('explain');
  if (id === null) return undefined;

  const stop = Number.parseInt(parameters.get('stop') ?? '') || undefined;
  if (hash === `#${CHECK_ID}`) return { id, step: 'check', stop };
  // The text of a static page has the answer at its top already.
  return { id, step: hash === '#read' && !isStaticPage ? 'read' : 'question', stop };
}

/** The explainer with which the page was loaded. */
export const addressedPlace: ReadingPlace | undefined = globalThis.location && readingPlaceOf(globalThis.location);

/** Resolves a path or a query against the folder of the site's index.html. */
export function siteAddress(path: string): URL {
  return new URL(path, new URL(isStaticPage ? '../../' : './', globalThis.location.href));
}

/** Returns an address of the site with some parameters. It keeps the language and the theme that the present address asks for. */
export function pageAddress(parameters: Readonly<Record<string, string>> = {}): URL {
  // The page may have any name, as the one file has.
  const address = isStaticPage ? siteAddress('') : new URL(globalThis.location.pathname, globalThis.location.href);
  const present = new URLSearchParams(globalThis.location.search);
  const language = staticLanguage ?? present.get('lang');

  for (const [name, value] of Object.entries({ ...parameters, lang: language, theme: present.get('theme') }))
    if (value !== null) address.searchParams.set(name, value);
  return address;
}

/** `stop` counts the explainer's paragraphs from 1. A static page leads to other static pages. */
export function explainerAddress(id: string, stop = 1): URL {
  const address = pageAddress({ explain: id, ...(stop > 1 && { stop: String(stop) }) });
  if (!isStaticPage) return address;

  for (const name of ['explain', 'lang']) address.searchParams.delete(name);
  return siteAddress(`explain/${staticLanguage}/${id}.html${address.search}`);
}

/** Returns the address of an explainer or its check on the path, which is always in the full page. */
export function stepAddress(id: string, step: Exclude<ReadingStep, 'question'>): URL {
  return Object.assign(pageAddress({ explain: id }), { hash: step });
}

/** Returns the address of this static page in another language, at the same stop. */
export function translationAddress(language: string): URL {
  return siteAddress(`explain/${language}/${staticId}.html${globalThis.location.search}`);
}

/** `stop` counts the explainer's paragraphs from 1. */
export interface ParagraphAddress {
  readonly id: string;
  readonly stop: number;
}

/** A knob's value is in the address as `knob.NAME`. */
export const KNOB_PARAMETER_PREFIX = 'knob.';

/** With `?beside=probes.2`, the full page shows that paragraph of an explainer. */
export const TAKEN_OVER_PARAMETER = 'beside';

function readTakenOver(): ParagraphAddress | undefined {
  const [id, stop] = new URLSearchParams(globalThis.location?.search).get(TAKEN_OVER_PARAMETER)?.split('.') ?? [];
  return id ? { id, stop: Number(stop) } : undefined;
}

export const takenOverParagraph: ParagraphAddress | undefined = readTakenOver();
