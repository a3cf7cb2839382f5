// PROJECT_SEEDS=1-40 runs more seeds. A seed picks a weakness, the origin of the Secret, and something of the author's cluster.
import { expect, test } from 'vitest';
import { openProject } from '#app/project/open/open.ts';
import { fileOfBlob } from '#app/state/zip.ts';
import { hostDriver } from '#server/host-driver.ts';
import { type ProjectTexts, edited, studentProject, zipOf } from '#testing/project-class.ts';
import { formatProjectHandIn } from './hand-in.ts';
import { packProject } from './pack.ts';
import { ProjectMarker } from './marker.ts';
import { itemsOf } from './marks.ts';
import { readExport } from '../exports/read-export.ts';
import { openSubmission } from './open-submission.ts';
import { DEFAULT_RUBRIC, createProjectAssignment } from './rubric.ts';

const [FIRST = 1, LAST = FIRST] = (process.env['PROJECT_SEEDS'] ?? '3-4').split('-').map(Number);
const SEEDS = Array.from({ length: LAST - FIRST + 1 }, (_, index) => FIRST + index);
const WEAKNESS_COSTS = [[], ['probes', 'update'], ['data', 'drain']];

const SECRET_ORIGINS: readonly ((secret: string) => ProjectTexts)[] = [
  () => ({ 'README.md': 'kubectl create secret generic login --from-literal=password=hazel\nkubectl apply -f k8s/\n' }),
  (secret) => ({ 'k8s/secret.yaml.example': secret }),
  (secret) => ({ 'k8s/secret.yaml': secret }),
  () => ({ 'deploy.sh': 'cd k8s\nkubectl create secret generic login --from-env-file=.env\n', 'k8s/.env': 'password=hazel\n' }),
];

const CLOUD_CLASS = 'apiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: {name: fast}\nprovisioner: ebs.csi.aws.com\n';
const withClass = (texts: ProjectTexts, name: string) =>
  edited(texts, 'k8s/database.yaml', '  accessModes', `  storageClassName: ${name}\n  accessModes`);

const SURROUNDINGS: readonly ((texts: ProjectTexts) => ProjectTexts)[] = [
  (texts) => edited(texts, 'k8s/api.yaml', /image: .*/, 'image: ${REGISTRY}/api:${TAG}'),
  (texts) => withClass(texts, 'csi-disk'),
  (texts) => edited(texts, 'k8s/api.yaml', /image: .*/, 'image: my-api:v1'),
  (texts) => ({ ...withClass(texts, 'fast'), 'k8s/class.yaml': CLOUD_CLASS }),
  (texts) => ({ ...texts, 'k8s/draft.yaml': 'apiVersion: v1\nkind: Pod\n', 'wheelhouse.plan': 'exclude k8s/draft.yaml\n' }),
];

function generatedProject(seed: number): ProjectTexts {
  const { 'k8s/secret.yaml': secret = '', ...rest } = studentProject(seed);
  return SURROUNDINGS[seed % SURROUNDINGS.length]!({ ...rest, ...SECRET_ORIGINS[seed % SECRET_ORIGINS.length]!(secret) });
}

const upload = (path: string, content: BlobPart) => fileOfBlob(path, new Blob([content]));

test.each(SEEDS)('a folder, a ZIP, a hand-in and a renamed copy earn the same marks, with seed %i', { timeout: 300_000 }, async (seed) => {
  const texts = generatedProject(seed);
  const folder = Object.entries(texts).map(([name, text]) => upload(`20230001-Ada/${name}`, text));
  const renamed = Object.entries(texts).map(([name, text]) =>
    upload(`20230002-博 (final)/${name}`, text.replaceAll('shop', 'store').replaceAll(/\bapi\b/g, `desk${seed}`)),
  );

  const opened = await openProject(folder);
  if (typeof opened === 'string') throw new Error(opened);
  const assignment = createProjectAssignment('Final', DEFAULT_RUBRIC);
  const handIn = formatProjectHandIn({
    name: 'Di',
    number: '20230004',
    handedInAt: 0,
    assignment,
    project: (await packProject(opened.files, false, hostDriver())).project,
  });
  expect(handIn).not.toContain('hazel');

  const marker = new ProjectMarker(DEFAULT_RUBRIC, () => ({ ...hostDriver(), close() {} }));
  const submissions = await readExport([...folder, ...renamed, upload('20230003-Cy.zip', zipOf(texts)), upload('upload.json', handIn)]);
  const marks = [];
  for (const submission of submissions) {
    const { project } = await openSubmission(submission);
    marks.push(itemsOf({ result: project && (await marker.mark(project)) }).map(({ check, verdict }) => `${check} ${verdict}`));
  }

  const expected = DEFAULT_RUBRIC.map(({ check }) => `${check} ${WEAKNESS_COSTS[seed % 3]?.includes(check) ? 'missed' : 'met'}`);
  expect(marks).toEqual([expected, expected, expected, expected]);
});
