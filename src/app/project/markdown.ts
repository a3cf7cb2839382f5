// Recognises the Markdown files that can be opened as sheets. The sheet's reader is downloaded only when one is.
import type { FileText } from '#protocol/index.ts';

const FENCE = /^[ \t>]*(?:```|~~~)/m;
const HEADING = /^#{1,6} \S/m;
const COMMAND = /^.{0,60}?(?:\b(?:kubectl|helm|minikube|docker)|^k) [a-z-]/m;
const MARP_LINE = /^marp *: *true/m;
const MANIFEST_LINE = /^(?:apiVersion|kind):/m;

export const hasMarkdownName = (name: string): boolean => /\.(?:md|markdown|mdx|mdown|qmd)$/i.test(name);

export const hasPictureName = (name: string): boolean => /\.(?:png|jpe?g|jfif|gif|webp|avif|bmp|svg|heic|tiff?)$/i.test(name);

/** Whether a Markdown file has anything to run, or is a Marp deck. */
export const isSheetFile = ({ name, text }: FileText): boolean =>
  hasMarkdownName(name) && (COMMAND.test(text) || MANIFEST_LINE.test(text) || MARP_LINE.test(text));

/** Whether a text under any name is Markdown with commands. A manifest that quotes Markdown, or has a stray fence below it, is not. */
export function readsAsSheet(text: string): boolean {
  const firstCode = Math.min(...[FENCE, /\n\n(?: {4}|\t)(?:\$ )?kubectl /].map((pattern) => pattern.exec(text)?.index ?? Infinity));
  const before = text.slice(0, firstCode);
  return firstCode < Infinity && HEADING.test(before) && !MANIFEST_LINE.test(before) && COMMAND.test(text.slice(firstCode));
}

/** The file that lists the steps of a Killercoda scenario. It is also the name of the sheet that they make. */
export const hasScenarioName = (name: string): boolean => /(?:^|\/)index\.json$/.test(name);

/** Whether a file is a scenario's index, even if its JSON has a mistake. It has `"details": { "steps": …` or an intro. */
export const isScenarioIndex = ({ name, text }: FileText): boolean =>
  hasScenarioName(name) && /"details"\s*:/.test(text) && /"(?:steps|intro)"\s*:/.test(text);
