// A shared demo must keep its chapters in later releases. Never edit the fixture.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { SavedSession } from '#protocol/index.ts';
import { parseEarlierSheet } from '#app/sheets/compat/parse.ts';
import { parseSavedSheet } from '#app/sheets/read/revisions.ts';
import { checkScene } from '#app/state/saved-demo.ts';
import { decodeSession } from '#app/state/share.ts';
import { chaptersOf, textIn } from '#app/scenes/story/chapters.ts';
import { demoSupportsKnobs } from '#lib/base/compat/demos.ts';

function readLink(path: string): SavedSession & { readonly scene?: Record<string, unknown> } {
  const link = readFileSync(new URL(path, import.meta.url), 'utf8');
  const session = decodeSession(link.trim().slice('/#s='.length));
  if (typeof session === 'string') throw new Error(`the session was rejected: ${session}`);
  return session;
}

it('finds every chapter of a shared demo', () => {
  const session = readLink('fixtures/format-2/demo.link');
  const marks = chaptersOf(session.inputs, session.demo?.marks).map(({ mark }) => mark);
  expect(marks).toEqual(session.demo?.marks);
  expect(marks.map(({ view }) => view ?? '')).toEqual(['flow', '', '', '', '', '', 'apps']);
  expect(textIn(marks[1]?.answer, 'en')).toBe('None.');
  expect(marks[2]).toMatchObject({ selection: { type: 'component', actor: 'etcd' }, emphasis: 'spotlight' });
});

it('finds the joined chapters and the summary of a shared explainer', () => {
  const { inputs, demo } = readLink('../saved-work/explainer-demo.link');

  expect(chaptersOf(inputs, demo?.marks).map(({ mark }) => mark)).toMatchObject([
    { plays: [] },
    { lastStep: 4 },
    { output: true },
    { section: 'kube-proxy' },
    { lines: 'mode: ipvs' },
  ]);
  expect(demo?.summary?.table?.map(([mode]) => textIn(mode, 'en'))).toEqual(['Mode', 'iptables', 'IPVS', 'nftables']);
});

it('finds the hidden lanes of a shared explainer, and the inputs with which its lanes begin', () => {
  const { inputs, demo } = readLink('../saved-work/knob-demo.link');
  const marks = chaptersOf(inputs, demo?.marks).map(({ mark }) => mark);

  expect(marks.slice(2, 4)).toMatchObject([{ without: ['lanes'], fromInput: 6 }, { fromInput: 8 }]);
});

it.each([
  ['../saved-work/explainer-demo.link', false],
  ['from-the-page/f80fc7fa/3-changed-ready-demo.link', false],
  ['../saved-work/knob-demo.link', true],
  ['../saved-work/cause-demo.link', true],
])('tells whether the ready demo in %s supports knobs', (path, supportsKnobs) => {
  const { config, demo } = readLink(path);

  expect(demoSupportsKnobs(config.options)).toBe(supportsKnobs);
  // The release that brought the knobs also began to record `fromInput`.
  expect(demo?.marks.some(({ fromInput }) => fromInput !== undefined)).toBe(supportsKnobs);
});

it('finds the events that the chapters of a shared explainer are about', () => {
  const { inputs, demo } = readLink('../saved-work/cause-demo.link');
  const causes = chaptersOf(inputs, demo?.marks).map(({ mark }) => mark.cause);

  expect(causes).toEqual([{ kind: 'create' }, undefined, undefined, { kind: 'create', of: 'web' }, undefined]);
});

it('finds the scene of a cluster that was taken over', () => {
  const { scene = {} } = readLink('../saved-work/scene.link');
  expect(checkScene(scene)).toMatchObject({ view: 'network', section: 'kube-proxy' });
});

it('finds the sheet of a link, with its progress and the settings of its cluster', () => {
  const { sheet, config, inputs } = readLink('../saved-work/sheet.link');
  const read = sheet && parseEarlierSheet(sheet.text, sheet.name);
  if (typeof read !== 'object') throw new Error('the sheet cannot be read');

  expect(sheet?.reading).toBeUndefined();
  expect(read.steps[sheet?.next ?? 0]).toMatchObject({ text: 'kubectl get pods -o wide' });
  expect(sheet?.runs.map(({ step }) => read.steps[step])).toMatchObject([{ text: 'kubectl apply -f blue.yaml' }]);
  expect(inputs).toHaveLength(1);
  expect(config.nodes).toHaveLength(2);
});

it('finds the corrections of a sheet’s link, and the files that its folder keeps', () => {
  const { sheet } = readLink('../saved-work/corrected-sheet.link');
  const read = sheet?.reading && parseSavedSheet(sheet.text, sheet.name, sheet.reading);

  expect(read).toMatchObject({
    steps: [{ name: 'notice.yaml' }, { text: 'kubectl apply -f notice.yaml' }, { text: 'kubectl get configmaps' }],
  });
  expect(sheet?.reading?.keptFiles).toEqual(['lab/notice.yaml']);
});

it('reads the sheet of a link by the revision that the link names', () => {
  const { sheet } = readLink('../saved-work/revised-sheet.link');
  const read = sheet?.reading && parseSavedSheet(sheet.text, sheet.name, sheet.reading);

  expect(sheet?.reading?.revision).toBe(2);
  expect(read).toMatchObject({ steps: [{ text: 'kubectl get nodes' }, { text: 'kubectl get configmaps' }] });
});
