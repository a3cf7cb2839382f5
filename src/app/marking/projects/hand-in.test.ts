import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fileOfBlob } from '#app/state/zip.ts';
import { filesOf } from '#testing/open-project.ts';
import { pollProject, zipOf } from '#testing/project-export.ts';
import { asMessage } from '../hand-in.ts';
import { formatProjectHandIn, quotedLines, readProjectHandIn } from './hand-in.ts';
import { readExport } from '../exports/read-export.ts';
import { hostDriver } from '#server/host-driver.ts';
import { packProject } from './pack.ts';
import { openSubmission } from './open-submission.ts';

const SAVED = readFileSync('src/app/lessons/homework/fixtures/version-2.hand-in.json', 'utf8');

test('a saved hand-in is read whole, also from a quoted message', () => {
  const handIn = readProjectHandIn(SAVED);
  if (typeof handIn !== 'object') throw new Error('not read');

  expect(handIn.project.files).toHaveLength(4);
  expect(JSON.parse(formatProjectHandIn(handIn))).toEqual(JSON.parse(SAVED));
  expect(readProjectHandIn(`Dear teacher,\n> ${asMessage(SAVED)}`)).toEqual(handIn);
});

test.each([
  ['is cut off', SAVED.slice(0, 500)],
  ['has files in two folders', SAVED.replace('"poll/k8s/api.yaml"', '"other/api.yaml"')],
  ['has damaged facts', SAVED.replace('"entries":[', '"entries":[7,')],
])('a hand-in that %s is damaged', (_name, text) => {
  expect(readProjectHandIn(text)).toBe('damaged');
});

test('a hand-in of lessons is none', () => {
  expect(readProjectHandIn(readFileSync('src/app/lessons/homework/fixtures/version-1.hand-in.json', 'utf8'))).toBeUndefined();
});

test('an .env or a script that deploying uses keeps its passwords only with consent, and source code is never packed', async () => {
  const files = filesOf({
    ...pollProject(),
    'poll/kustomization.yaml': 'resources: [k8s/api.yaml]\nsecretGenerator:\n- name: api\n  envs: [poll-api/.env]\n',
    'poll/deploy.sh': 'kubectl create secret generic mail --from-literal=key=hazel\nkubectl apply -k .\n',
  });
  const [plain, agreed] = [await packProject(files, false, hostDriver()), await packProject(files, true, hostDriver())];

  expect(JSON.stringify(plain)).not.toMatch(/walnut|hazel|my own idea/);
  expect(plain.project.files).toContainEqual({ name: 'poll/poll-api/.env', text: expect.stringContaining('API_TOKEN=standin') });
  expect(quotedLines(plain.project)).toMatchObject([{ file: 'poll/poll-api/app.py', line: 0 }]);
  expect(JSON.stringify(agreed)).toMatch(/walnut.*hazel/);
  expect(JSON.stringify(agreed)).not.toContain('my own idea');
});

test('hand-ins are found in an export, whether loose, packed or pasted into a page', async () => {
  const archive = zipOf({
    'upload.json': SAVED,
    '20230002-Bo.zip': zipOf({ 'work.json': SAVED }),
    'Cy_51_assignsubmission_onlinetext_/onlinetext.html': `<p>${asMessage(SAVED)}</p>`,
    '20230004-Di.json': SAVED.slice(0, 500),
  });
  const submissions = await readExport([fileOfBlob('export.zip', new Blob([archive]))]);
  const opened = await Promise.all(submissions.map(openSubmission));

  expect(opened.map(({ entry, project }) => [entry.key, entry.result ?? project?.files.length])).toEqual([
    ['20230001-=<b>al</b>', 4],
    ['20230002-bo', 4],
    ['Cy_51', 4],
    ['20230004-di', 'damagedHandIn'],
  ]);
});
