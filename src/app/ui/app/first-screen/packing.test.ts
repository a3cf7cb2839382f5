import { expect, test } from 'vitest';
import { packMarkup, unpackMarkup } from './packing.ts';

const SCREENS = { title: 'Wheelhouse', nodes: [1, 2], wide: '<p class="a">小明 &lt;\n</p><p class="a">x</p>', phone: '<p class="a">x</p>' };

test('packed markup unpacks to the same value', () => {
  expect(unpackMarkup(packMarkup(SCREENS))).toEqual(SCREENS);
});

test('a tag that several copies share is stored once', () => {
  expect(packMarkup(SCREENS).split('</p>')).toHaveLength(2);
});
