import { readFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { parseSavedSheet } from '#app/sheets/read/revisions.ts';
import type { Sheet } from '#app/sheets/sheet.ts';
import { slideAt } from '#app/sheets/slides/slide.ts';
import { stateWithPictures, withCarriedPictures } from '#app/state/carried-pictures.ts';
import { parseLinkFile, picturesInLinkFile } from '#app/state/files/link-file.ts';
import { checkSheet } from '#app/state/saved-sheet.ts';
import { decodeSession } from '#app/state/share.ts';
import { ownPart } from '#app/ui/features/demos/lectures/parts.ts';
import type { ChapterMark, SavedSession } from '#protocol/index.ts';

const fixture = (name: string) => readFileSync(new URL(`../saved-work/${name}`, import.meta.url), 'utf8').trim();
const sessionIn = (link: string) => decodeSession(link.split('#s=')[1]!) as SavedSession;
const BUOY = [{ source: 'buoy.svg', data: expect.stringMatching(/^data:image\/svg\+xml;base64,/) }];

afterEach(() => vi.unstubAllGlobals());

test('a link to slides opens on the same page, with its picture', () => {
  const saved = sessionIn(fixture('slides.link')).sheet!;
  const sheet = parseSavedSheet(saved.text, saved.name, saved.reading!) as Sheet;

  expect(sheet.chapters.map(({ title }) => title)).toEqual(['Buoys', 'The list', 'Count them']);
  expect(slideAt(sheet, saved.chapter)?.pages[saved.page!]?.text).toMatch(/^- Buoy 8\n/);
  expect(saved.pictures).toEqual(BUOY);
});

test('a link to slides has the steps of its own revision, and revision 4 has none from the notes', () => {
  const { text, name, reading } = sessionIn(fixture('slides-with-notes.link')).sheet!;
  const stepsBy = (revision: number) => (parseSavedSheet(text, name, { ...reading!, revision }) as Sheet).steps.map((step) => step.text);

  expect(reading?.revision).toBe(4);
  expect(stepsBy(4)).toEqual(['kubectl create namespace shop']);
  expect(stepsBy(3)).toEqual(['kubectl create namespace shop', 'kubectl delete namespace shop']);
});

test('a link file brings the pictures that its link has left out', () => {
  const file = fixture('slides.wheelhouse-link.json');
  const session = sessionIn(String(parseLinkFile(file, new URL('https://school.example/'))));
  expect(session.sheet?.pictures).toEqual([{ source: 'buoy.svg', problem: 'leftOut' }]);

  vi.stubGlobal('history', { state: stateWithPictures(picturesInLinkFile(file)) });
  expect(withCarriedPictures(session).sheet?.pictures).toEqual(BUOY);
});

test('a saved picture that is an address is not loaded', () => {
  const pictures = [{ source: 'a.png', data: 'https://example.com/a.png' }];
  expect(checkSheet({ name: 'a.md', text: '', pictures })?.pictures).toEqual([{ source: 'a.png', problem: 'unreadable' }]);
});

test('the plan lists a teacher’s chapters in their order, whichever was edited last', () => {
  const session = sessionIn(fixture('../compat/fixtures/format-2/demo.link'));
  const namesIn = (marks: readonly ChapterMark[]) =>
    ownPart({ title: '', session: { ...session, demo: { marks } } }).steps.map(({ name }) => name);
  const marks = session.demo!.marks.map((mark, index) => ({ ...mark, name: `Chapter ${index + 1}` }));

  expect(namesIn(marks.toReversed())).toEqual(marks.map(({ name }) => name));
});
