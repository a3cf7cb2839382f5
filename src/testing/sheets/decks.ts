// Writes decks for each slide tool. Every word says where it belongs: `room7` on a slide, `note8` in the notes, and `tool9` in neither.
import type { Prng } from '#lib/base/prng.ts';
import { fenced } from './reading.ts';

/** In these texts, `@` stands for the next word. */
interface Tool {
  readonly heads: readonly string[];
  readonly separators: readonly string[];
  /** Text for the room that another tool would take for its own syntax. */
  readonly lookalikes: readonly string[];
  readonly directives: readonly string[];
  /** Each encloses a note at `%`, at the end of a slide. */
  readonly notes: readonly string[];
}

const COMMENTS = ['<!--\n%\n-->', '{/*\n%\n*/}'];
const RULERS = ['---', '---', '___', '- - -', '***'];
const NOTE_LINES = ['Note: @', 'notes: @'];

export const TOOLS: Readonly<Record<string, Tool>> = {
  'a lab': {
    heads: ['# Lab 1', '---\ntitle: Lab\nlayout: tool\n---\n# Lab 1'],
    separators: RULERS,
    lookalikes: [...NOTE_LINES, 'Note:\n@', 'name: @', 'class: @ @', '## Pods {app=@}'],
    directives: ['<!-- markdownlint-disable @ -->'],
    notes: [...COMMENTS, '<!-- size: @ -->'],
  },
  Marp: {
    heads: ['---\nmarp: true\n---', '---\n# @\nmarp: true\nfooter: @\n---', '---\n\nmarp: true\n---', '<!-- paginate: true -->'],
    separators: RULERS,
    lookalikes: [...NOTE_LINES, 'Note:\n@', '???\n@', 'class: center @', 'layout: @', '## Pods {app=@}', '@\n---', '--\n@'],
    directives: ['<!-- _class: @ -->', '<!--\nheader: @\nstyle: |\n  @ {}\n-->', '<style scoped>\n@ {}\n</style>'],
    notes: [...COMMENTS, '<!--\n_class: lead\n%\n-->'],
  },
  'reveal.js': {
    heads: ['<!-- .slide: class="@" -->', '---\nrevealOptions:\n  transition: @\n---'],
    separators: ['---', '--', '----'],
    lookalikes: ['???\n@', 'class: center @', 'layout: @'],
    directives: ['<!-- .element: class="@" -->'],
    notes: [...COMMENTS, 'Note:\n%', 'Notes: @\n\n<!--\n@\n-->\n%', '<aside class="notes">\n%\n</aside>', '::: notes\n%\n:::'],
  },
  remark: {
    heads: ['class: center, middle\nname: @'],
    separators: ['---', '---\nclass: @\ncount: false', '--'],
    lookalikes: [...NOTE_LINES, 'Note:\n@'],
    directives: [],
    notes: [...COMMENTS, '???\n%'],
  },
  Slidev: {
    heads: ['---\ntheme: seriph\ninfo: |\n  @\n---'],
    separators: ['---\n', '---\nlayout: @\n---', '---\n# @\nmine: @\n---'],
    lookalikes: [...NOTE_LINES, '???\n@', 'class: center @'],
    directives: ['<style>\n@ {}\n</style>'],
    notes: COMMENTS,
  },
};

const COMMAND = 'kubectl create namespace @';
/** The ways to give one command. */
const COMMANDS = [fenced('sh', COMMAND), `Run \`${COMMAND}\`.`, `\`${COMMAND}\`{{exec}}`, `<pre>${COMMAND}</pre>`, `$ ${COMMAND}`];
const TEXTS = [
  '@ @.\n@',
  '## @',
  '### @\n@',
  '- @\n  - @\n- @',
  '1. @\n1. @',
  '> @',
  '| @ | @ |\n|---|---|\n| @ | @ |',
  'replicas: @ @',
  '[@]: @',
  '[^1]: @',
  '!!! @ @ @',
  '![@](a.png)',
  '![@][plan]',
  '![bg @](a.png)',
  '<div>@</div>',
  fenced('text', '---', 'Note: @', '<!-- @ -->'),
];

export function randomDeck(random: Prng, tool: Tool): string {
  let count = 0;
  const pick = (texts: readonly string[]): string => texts[random.below(texts.length)] ?? '';
  const some = (most: number, texts: readonly string[]): readonly string[] =>
    Array.from({ length: random.below(most + 1) }, () => pick(texts));
  const worded = (kind: string, text: string): string => text.replaceAll('@', () => `${kind}${count++}`);

  function slide(): string {
    const room = [pick([...TEXTS, ...tool.lookalikes]), ...some(2, [...TEXTS, ...tool.lookalikes])].map((text) => worded('room', text));
    const commands = some(1, [fenced('sh', COMMAND)]).map((text) => worded('room', text));
    const directives = some(1, tool.directives).map((text) => worded('tool', text));

    const spoken = [pick(['@ @', '## @\n@', '- @']), ...some(2, COMMANDS)].join('\n\n');
    const notes = some(1, tool.notes).map((form) =>
      worded(
        'note',
        form.replace('%', () => spoken),
      ),
    );
    return [...room, ...commands, ...directives, ...notes].join('\n\n');
  }

  const slides = Array.from({ length: 4 }, () => `${worded('tool', pick(tool.separators))}\n${slide()}`);
  return [worded('tool', pick(tool.heads)), '[plan]: plan.png', slide(), ...slides].join('\n\n');
}
