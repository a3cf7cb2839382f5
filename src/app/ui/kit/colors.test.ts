import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { contrast, fullHex } from './colors.ts';

const css = readFileSync(new URL('tokens.css', import.meta.url), 'utf8');

/** Returns a theme's tokens with references resolved. */
function tokensOf(theme: 'light' | 'dark'): Map<string, string> {
  const start = css.indexOf(`:root[data-theme='${theme}'] {`);
  const block = css.slice(start, css.indexOf('\n}', start));
  const raw = new Map([...block.matchAll(/--([\w-]+):\s*([^;]+);/g)].map((match) => [match[1] ?? '', match[2] ?? '']));
  const resolve = (value: string): string => {
    const name = /^var\(--([\w-]+)\)$/.exec(value)?.[1];
    return name === undefined ? value : resolve(raw.get(name) ?? '');
  };
  return new Map([...raw].map(([name, value]) => [name, resolve(value)]));
}

const PHASES = ['pending', 'creating', 'running', 'notready', 'succeeded', 'failed', 'terminating', 'unknown'];
const IDENTITIES = [0, 1, 2, 3, 4, 5].map((index) => `identity-${index}`);
const VERSIONS = [1, 2, 3].map((index) => `version-${index}`);
const SURFACES = ['ground', 'surface', 'surface-raised', 'surface-sunk'];
const pairs = (front: readonly string[], back: readonly string[]): [string, string][] =>
  front.flatMap((f) => back.map((b): [string, string] => [f, b]));

const TEXT: [string, string][] = [
  ...pairs(['text', 'text-soft', 'text-faint', 'now-text', 'danger', 'caution'], SURFACES),
  ...pairs(['text', 'text-soft', 'text-faint'], ['hover', 'selected']),
  ['text', 'pressed'],
  ['text-soft', 'pressed'],
  ...PHASES.flatMap((phase) => pairs([`phase-${phase}-text`], [...SURFACES, `phase-${phase}-soft`])),
  ...pairs(['code-key', 'code-value', 'code-string', 'code-literal', 'code-comment', 'code-mark'], ['surface', 'code-line']),
  ...pairs(['code-key', 'code-value', 'code-string', 'code-literal'], ['now-soft', 'code-selection', 'code-added', 'code-removed']),
  ...IDENTITIES.flatMap((id) => [...pairs([`${id}-text`], [...SURFACES, `${id}-soft`]), ...pairs(['text', 'text-soft'], [`${id}-soft`])]),
  ...pairs(['on-identity'], IDENTITIES),
  ...pairs(['on-version'], VERSIONS),
  ['on-actor', 'actor'],
  ...pairs(['on-plate'], ['plate', 'plate-off']),
  ...pairs(['plate-warn', 'plate-bad'], ['plate']),
  ...pairs(['text-soft', 'danger', 'caution'], ['machine-off']),
  ['on-ink', 'ink'],
  ['on-ink', 'ink-hover'],
  ['on-now', 'now'],
  ['now-text', 'now-soft'],
  ['danger', 'danger-soft'],
  ['caution', 'caution-soft'],
  ['text', 'now-soft'],
  ['text', 'danger-soft'],
  ['text', 'caution-soft'],
];
const GRAPHICS: [string, string][] = [
  ...pairs(['now', 'message-refused', 'line-strong', 'focus', 'ink'], SURFACES),
  ...PHASES.flatMap((phase) => pairs([`phase-${phase}`], [...SURFACES, `phase-${phase}-soft`])),
  ...IDENTITIES.flatMap((id) => pairs([id], [...SURFACES, `${id}-soft`])),
  ['now', 'now-soft'],
];

type Matrix = readonly (readonly number[])[];

/** How linear RGB is seen without each kind of cone, after Machado, Oliveira and Fernandes (2009). */
const VISIONS: Readonly<Record<string, Matrix>> = {
  normal: [
    [1, 0, 0],
    [0, 1, 0],
    [0, 0, 1],
  ],
  protanopia: [
    [0.152286, 1.052583, -0.204868],
    [0.114503, 0.786281, 0.099216],
    [-0.003882, -0.048116, 1.051998],
  ],
  deuteranopia: [
    [0.367322, 0.860646, -0.227968],
    [0.280085, 0.672501, 0.047413],
    [-0.01182, 0.04294, 0.968881],
  ],
  tritanopia: [
    [1.255528, -0.076749, -0.178779],
    [-0.078411, 0.930809, 0.147602],
    [0.004733, 0.691367, 0.3039],
  ],
};
const RGB_TO_CONES: Matrix = [
  [0.412221, 0.536333, 0.051446],
  [0.211903, 0.6807, 0.107397],
  [0.088302, 0.281719, 0.629979],
];
const CONES_TO_OKLAB: Matrix = [
  [0.210454, 0.793618, -0.004072],
  [1.977998, -2.428592, 0.450594],
  [0.025904, 0.782772, -0.808676],
];

const multiply = (matrix: Matrix, vector: readonly number[]): number[] =>
  matrix.map((row) => row.reduce((sum, factor, index) => sum + factor * (vector[index] ?? 0), 0));

function oklab(hex: string, vision: Matrix): number[] {
  const channels = [1, 3, 5].map((start) => Number.parseInt(hex.slice(start, start + 2), 16) / 255);
  const linear = channels.map((value) => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4));
  const seen = multiply(vision, linear).map((value) => Math.min(1, Math.max(0, value)));
  return multiply(CONES_TO_OKLAB, multiply(RGB_TO_CONES, seen).map(Math.cbrt));
}

/** Returns the distance of two colours in Oklab, where 0.02 is just noticeable. */
function distance(first: string, second: string, vision: Matrix): number {
  const other = oklab(second, vision);
  return Math.hypot(...oklab(first, vision).map((value, index) => value - (other[index] ?? 0)));
}

describe.each(['light', 'dark'] as const)('%s tokens', (theme) => {
  const tokens = tokensOf(theme);
  const ratio = (front: string, back: string): number => contrast(tokens.get(front) ?? '', tokens.get(back) ?? '');

  test.each(TEXT)('text %s on %s has a contrast of at least 4.5', (front, back) => {
    expect(ratio(front, back)).toBeGreaterThanOrEqual(4.5);
  });
  test.each(GRAPHICS)('graphics %s on %s have a contrast of at least 3', (front, back) => {
    expect(ratio(front, back)).toBeGreaterThanOrEqual(3);
  });

  test.each(Object.entries(VISIONS))('the third identity differs from warning, failure, the blue and the others (%s)', (_, vision) => {
    const distanceTo = (name: string): number => distance(tokens.get('identity-2') ?? '', tokens.get(name) ?? '', vision);

    expect(['phase-pending', 'phase-failed', 'now'].filter((name) => !(distanceTo(name) > 0.15))).toEqual([]);
    expect(IDENTITIES.toSpliced(2, 1).filter((name) => !(distanceTo(name) > 0.1))).toEqual([]);
  });
});

test('both themes define the same tokens', () => {
  expect([...tokensOf('dark').keys()]).toEqual([...tokensOf('light').keys()]);
});

test('expands short hex colours', () => {
  expect([fullHex('#fff'), fullHex('#1aF'), fullHex('#123456'), fullHex('none')]).toEqual(['#ffffff', '#11aaFF', '#123456', 'none']);
});

test('computes known contrast ratios', () => {
  expect(contrast('#000000', '#ffffff')).toBeCloseTo(21);
  expect(contrast('#777777', '#ffffff')).toBeCloseTo(4.48, 2);
  expect(contrast('not a colour', '#ffffff')).toBeNaN();
});
