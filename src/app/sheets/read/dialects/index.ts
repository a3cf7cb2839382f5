// Turns the Markdown of course sites and notebooks into CommonMark. A sheet does not say which it is written in, so every step runs.
import { type Source, mapText } from '../source.ts';
import { docusaurus } from './docusaurus.ts';
import { fences } from './fences.ts';
import { html } from './html.ts';
import { hugoAndJekyll } from './hugo-jekyll.ts';
import { jupyter } from './jupyter.ts';
import { killercoda } from './killercoda.ts';
import { mkdocsBlocks } from './mkdocs-blocks.ts';
import { mkdocs } from './mkdocs.ts';
import type { DialectRules } from './tabs.ts';

export type Conversion = (source: Source, rules: DialectRules) => Source;

/** Chinese authors often leave out the space after a heading's marks. */
const TIGHT_HEADING = /^(#{1,6})(?=\p{Script=Han})/u;

const headings: Conversion = (source) => mapText(source, (text) => text.replace(TIGHT_HEADING, '$1 '));

/** Killercoda's marks go first, because they keep a fence from closing its block. */
const STEPS: readonly Conversion[] = [killercoda, fences, html, hugoAndJekyll, docusaurus, mkdocsBlocks, mkdocs, jupyter, headings];

/** A slide has its own `readHtml`, because it keeps its notes and its pictures. */
export function toCommonMark(source: Source, rules: DialectRules, readHtml: Conversion = html): Source {
  return STEPS.reduce((lines, step) => (step === html ? readHtml : step)(lines, rules), source);
}
