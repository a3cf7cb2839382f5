import { expect, test } from 'vitest';
import { pictureFilesOf } from './picture-files.ts';

const FILES = ['talk/img/the plan (2).png', 'talk/img/节点.png', 'talk/a/logo.svg', 'talk/b/logo.svg', 'talk/Sea.JPG'].map((path) => ({
  path,
}));
const find = (text: string) => [...pictureFilesOf({ name: 'talk/slides/deck.md', text }, FILES).values()].map(({ path }) => path);

test.each([
  ['![w:300](../img/the plan (2).png)', 'talk/img/the plan (2).png'],
  ['![](<../img/the plan (2).png> "The plan")', 'talk/img/the plan (2).png'],
  ['![bg](../img/%E8%8A%82%E7%82%B9.png?raw=true)', 'talk/img/节点.png'],
  [String.raw`![](C:\Users\Ada\talk\b\logo.svg)`, 'talk/b/logo.svg'],
  ["<img width=200 src='../a/logo.svg'>", 'talk/a/logo.svg'],
  ['<!-- .slide: data-background-image="../sea.jpg" -->', 'talk/Sea.JPG'],
  ['![The sea][Sea]\n\n---\n\n[sea]: <../sea.jpg> "At noon"', 'talk/Sea.JPG'],
  [`<!-- _backgroundImage: "url('../sea.jpg')" -->`, 'talk/Sea.JPG'],
  ['---\nlayout: cover\nbackground: /a/logo.svg\n---', 'talk/a/logo.svg'],
])('%s names %s', (text, path) => {
  expect(find(text)).toEqual([path]);
});

test('a picture on the web, in code, or with two equally good files gets none', () => {
  expect(find('![](https://example.org/Sea.JPG) `![](../Sea.JPG)` ![](logo.svg) ![](other.png)')).toEqual([]);
});
