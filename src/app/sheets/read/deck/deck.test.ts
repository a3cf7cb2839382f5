import { describe, expect, test } from 'vitest';
import { fenced, readSheetLines, shownPages } from '#testing/sheets/reading.ts';
import { type Sheet, unusedParts } from '../../sheet.ts';
import { slidesIn } from '../../slides/markdown.ts';
import { type Position, moveAfter, moveBefore, pageAt } from '../../steps.ts';
import { parseSavedSheet } from '../revisions.ts';

const GET = 'kubectl get pods';
const DELETE = 'kubectl delete namespace shop';
const MARP = '---\nmarp: true\n---\n';
const REVEAL = '<!-- .slide: data-transition="fade" -->';

const read = (...lines: readonly string[]): Sheet => readSheetLines(lines);
const stepsOf = (sheet: Sheet) => sheet.steps.map(({ text }) => text);
const shownIn = (sheet: Sheet) => shownPages(sheet).map(({ heading, text }) => `${heading}|${text}`);
const pagesOf = (...lines: readonly string[]) => shownPages(read(...lines));
const notesOf = (...lines: readonly string[]) => slidesIn(lines.join('\n')).map(({ notes }) => notes);

describe('a line after a separator', () => {
  const create = 'kubectl create deployment kiosk --image=nginx --replicas=2';
  const lines = [MARP, '# Two fields', '', '---', 'replicas: how many pods you want', '', 'Try it:', '', fenced('sh', create)];

  test('is on the slide, which the room sees before its command runs', () => {
    const sheet = read(...lines);
    expect(shownIn(sheet)).toEqual(['Two fields|', expect.stringMatching(/^\|replicas: how many pods you want\n\nTry it:/)]);
    expect(stepsOf(sheet)).toEqual([create]);

    const places = [
      { chapter: 0, next: 0 },
      { chapter: 1, next: 0 },
      { chapter: 1, page: 1, next: 0 },
      { chapter: 1, next: 1 },
    ] satisfies Position[];
    const step = { step: sheet.steps[0] };
    expect(places.map((place) => pageAt(sheet, place))).toEqual([0, 0, undefined, undefined]);
    expect(places.map((place) => moveAfter(sheet, place))).toEqual([places[1], places[2], step, undefined]);
    expect(places.map((place) => moveBefore(sheet, place))).toEqual([undefined, places[0], { ...places[1], page: 0 }, step]);
  });

  test('is read as it was, in a sheet that revision 3 has saved', () => {
    const sheet = parseSavedSheet(lines.join('\n'), 'deck.md', { revision: 3, corrections: [], keptFiles: [] }) as Sheet;
    expect(sheet.chapters[1]?.parts[0]).toEqual({ kind: 'prose', markdown: 'Try it:' });
    expect(moveAfter(sheet, { chapter: 1, next: 0 })).toEqual({ step: sheet.steps[0] });
  });

  test.each([
    ['a lab', '', 'name: web'],
    ['a lab', '', 'class: which storage you want'],
    ['a lab', '', 'template: the pod to copy'],
    ['Marp', MARP, 'class: center'],
    ['reveal.js', REVEAL, 'layout: default'],
    ['remark', 'class: center, middle\n', 'replicas: how many'],
    ['Slidev', '---\ntheme: seriph\n---', 'replicas: how many\n\nOr more.'],
  ])('is text in %s: %j, %j', (_tool, head, line) => {
    expect(shownIn(read(head, '# One', '', '---', line, '', '---', '', '# Three'))).toEqual(['One|', `|${line}`, 'Three|']);
  });

  test.each([
    ['remark', 'name: two\nclass: center, middle\n'],
    ['Slidev', 'layout: two-cols\nmine:\n  - 1\n---'],
  ])('is a setting in %s', (_tool, settings) => {
    expect(shownIn(read('# One', '', '---', settings, '<!-- Slowly. -->', '# Two'))).toEqual(['One|', 'Two|']);
    expect(notesOf('# One', '', '---', settings, '<!-- Slowly. -->', '# Two')).toEqual(['', 'Slowly.']);
  });
});

describe('Note:', () => {
  test.each(['Note: a pod is never moved.', 'Note:\na pod is never moved.', 'NOTES: a pod is never moved.'])(
    'is text in a lab: %j',
    (note) => {
      const start = ['# Lab 3', '', '## What to know', '', 'Pods are disposable.', '', note, '', 'A new one takes its place.', ''];
      for (const sheet of [
        read(...start, '---', '', '## Try it', '', fenced('sh', GET)),
        read(...start, fenced('sh', GET), '---', 'End'),
      ]) {
        expect(shownIn(sheet).join()).toContain(`${note}\n\nA new one takes its place.`);
        expect(stepsOf(sheet)).toEqual([GET]);
      }
    },
  );

  test('neither hides text nor runs a command where the file could be a lab or reveal.js', () => {
    const sheet = read('## One', 'Note:', 'Clean up:', fenced('sh', DELETE), '---', '## Two', fenced('sh', GET));
    expect(shownIn(sheet)[0]).toContain('Note:\nClean up:');
    expect(stepsOf(sheet)).toEqual([GET]);
    expect(unusedParts(sheet)).toMatchObject([{ reason: 'maybeNotes', text: DELETE }]);
  });

  test('begins the notes in a file of slides that has it alone on several lines', () => {
    expect(notesOf('## One', 'a', '', 'Note:', 'b', '', '---', '## Two', 'Note:', 'c')).toEqual(['b', 'c']);
  });
});

describe('a command that is not for the room', () => {
  test('is listed, and can be made a step', () => {
    const create = 'kubectl create namespace shop';
    const lines = ['## A namespace', REVEAL, '', fenced('sh', create), '', 'Note:', 'After the class, clean up:', '', fenced('sh', DELETE)];
    const sheet = read(...lines, '', '---', '', '## Questions?');
    const [unused] = unusedParts(sheet);

    expect(stepsOf(sheet)).toEqual([create]);
    expect(unused).toMatchObject({ reason: 'notes', text: DELETE });
    expect(stepsOf(readSheetLines(lines, [unused?.id ?? '']))).toEqual([create, DELETE]);
  });

  test.each([
    ['Slidev', '---\nhide: true\n---'],
    ['remark', '---\nexclude: true\n'],
    ['reveal.js', '---\n<!-- .slide: data-visibility="hidden" -->'],
  ])('is not run on a slide that %s hides', (_tool, start) => {
    const lines = ['# One', '', start, '# Spare', fenced('sh', DELETE), '', '---', '', '# Two'];
    expect(stepsOf(read(...lines))).toEqual([]);
    expect(shownIn(read(...lines))).toEqual(['One|', 'Two|']);
    expect(notesOf(...lines)[0]).toContain(DELETE);
  });
});

describe('a ruler', () => {
  test.each(['___', '- - -', '***', '* * *', '_ _ _', ' ---', '-----'])('%j ends a slide, and is on none', (ruler) => {
    for (const head of ['', MARP]) expect(shownIn(read(head, '# A', 'a', '', ruler, 'b', '', ruler, '# C'))).toEqual(['A|a', '|b', 'C|']);
  });

  test('of hyphens underlines a paragraph in Marp, but no heading and no list', () => {
    expect(shownIn(read(MARP, '# <!-- fit --> A', '---', 'B', '---', '- b', '---', 'c'))).toEqual(['A|', 'B|- b', '|c']);
  });

  test('is not needed for the levels that headingDivider lists', () => {
    expect(shownIn(read('<!-- headingDivider: [1, 3] -->', '# A', '## a', '### B', 'b'))).toEqual(['A|### a', 'B|b']);
  });
});

describe('front matter', () => {
  test.each(['---\n# For the projector', '---\n', '\n---', '<!-- CC BY 4.0 -->\n---'])('may begin with %j', (start) => {
    const sheet = read(start, 'marp: true', 'title: Pods', 'style: |', '  h1 { color: red }', '---', '# One', 'a', 'b');
    expect([sheet.title, ...shownIn(sheet)]).toEqual(['Pods', 'One|a  \nb']);
  });

  test.each(['# Pods\n\nreplicas: how many', 'title: one of the fields\n\nThere are more.'])('is not the first slide %j', (slide) => {
    expect(shownIn(read('---', slide, '', '---', '# Two'))).toEqual([expect.stringContaining(slide.split('\n').at(-1) ?? ''), 'Two|']);
  });
});

describe('a background', () => {
  test('is behind the text of each page, wherever it is written', () => {
    const items = Array.from({ length: 14 }, () => '- a');
    const page = { heading: 'A', pictures: [], backgrounds: [{ source: 'sea.jpg', background: 'contain' }], split: undefined };
    expect(pagesOf(MARP, '# A ![bg fit](sea.jpg)', ...items)).toMatchObject([page, page]);
  });

  test('stays with a slide that has a command', () => {
    const slide = ['![bg](sea.jpg)', '# A', 'a', fenced('sh', GET)];
    for (const head of ['# Start\n\n---', MARP]) expect(pagesOf(head, ...slide).at(-1)).toMatchObject({ heading: 'A', backgrounds: [{}] });
  });

  test('takes the side that the last one names, also beside a lone heading', () => {
    expect(pagesOf('![bg left vertical](a.png)', '![bg right:30% 80%](b.png)', '# A')).toMatchObject([
      { backgrounds: [{ isVertical: true }, { background: 80 }], split: { side: 'right', share: 30 }, layout: 'title' },
    ]);
  });

  test.each([
    '![bg](sea.jpg)',
    '![bg][sea]',
    `<!-- _backgroundImage: url('sea.jpg') -->`,
    '<!-- .slide: data-background="sea.jpg" -->',
    'background-image: url(sea.jpg)',
    'layout: image\nimage: sea.jpg\n---',
  ])('alone is a slide: %j', (background) => {
    const pages = pagesOf('# A', '', '---', background, '', '---', '', '# C', '', '[sea]: sea.jpg');
    expect(pages.map(({ backgrounds }) => backgrounds.map(({ source }) => source))).toEqual([[], ['sea.jpg'], []]);
  });

  test('of Marp’s directive lasts until the next directive', () => {
    const slides = [
      '# A',
      '<!-- backgroundImage: url(a.png) -->',
      '# C',
      '<!-- _backgroundColor: black -->',
      '<!-- backgroundImage: none -->',
    ];
    expect(pagesOf(slides.join('\n\n---\n\n')).map(({ backgrounds }) => backgrounds.length)).toEqual([0, 1, 1, 1, 0]);
  });
});

test('a reference finds its definition on another slide', () => {
  const definitions = ['[The Plan]: <img/the plan.png> "Plan"', '[docs]: https://kubernetes.io/', '[Tip]: wait'];
  const uses = ['![w:300 A plan][the plan]', '![the plan][]', '![the plan]', '', 'See [the docs][docs] and `[docs]`.'];
  const source = 'img/the plan.png';

  expect(pagesOf('# A', ...uses, '', '---', '# B', ...definitions)).toMatchObject([
    {
      text: 'See [the docs](https://kubernetes.io/) and `[docs]`.',
      pictures: [{ source, description: 'A plan', width: 300 }, { source }, { source }],
    },
    { text: '\\[Tip]: wait' },
  ]);
});
