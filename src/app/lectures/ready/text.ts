// The Markdown of the ready lectures. Its sections are slides, except those that mark the place of a demo.
//
//     # A node of their own         a slide with a first-level heading begins a part
//     ---
//     <!-- demo: taints -->         the demo
//     ## A new cluster              the heading and the caption of its first screen, if it has one of its own
//     Each node runs a copy.
//     ---
//     ## In short                   further slides belong to the part, before or after its demo
import type { Language } from '#app/i18n/index.ts';
import type { ReadyLectureId } from '../lecture.ts';

const FILES = import.meta.glob<string>('./*.md', { query: '?raw', import: 'default', eager: true });

const SEPARATOR = /^---\r?$/m;
const DEMO_SECTION = /^<!-- demo: (\S+) -->(?:\s+## (.+)\s+(.+))?/;

export interface PartText {
  readonly demoId: string;
  /** The Markdown of each slide. */
  readonly before: readonly string[];
  readonly after: readonly string[];
  readonly opening: { readonly name: string; readonly says: string } | undefined;
}

export function partTexts(id: ReadyLectureId, language: Language): readonly PartText[] {
  const sections = (FILES[`./${id}.${language}.md`] ?? '').split(SEPARATOR).map((section) => section.trim());
  const places = sections.flatMap((section, index) => (DEMO_SECTION.test(section) ? index : []));
  const startOf = (place: number): number => sections.findLastIndex((section, index) => index < place && section.startsWith('# '));
  const starts = places.map((place, index) => (index === 0 ? 0 : startOf(place)));

  return places.map((place, index) => {
    const [, demoId = '', name, says] = DEMO_SECTION.exec(sections[place] ?? '') ?? [];
    return {
      demoId,
      before: sections.slice(starts[index], place),
      after: sections.slice(place + 1, starts[index + 1]),
      opening: name === undefined || says === undefined ? undefined : { name, says },
    };
  });
}
