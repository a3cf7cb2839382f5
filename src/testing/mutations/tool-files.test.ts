// Makes slips in files that are not API objects. MUTATION_SEEDS=1-500 runs more seeds.
import { beforeAll, expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { startAdvice } from '#app/advice/files/testing.ts';
import { type FailedRun, type Refusal, explainRefusal } from '#app/advice/refusal.ts';
import { findComposeProblem } from '#app/project/compose-file.ts';
import type { Json } from '#lib/base/json.ts';
import { readPastedNodes } from '#worker/queries/node-table/paste/index.ts';
import { runToEnd } from '#workstation/run-to-completion.ts';
import { TestCluster } from '../clusters.ts';
import { mutateFile, withOtherForms } from './slips.ts';
import { drawFrom } from './suite.ts';
import { CHART, COMMAND_FILES, COMPOSE, type CommandFile, KUBECONFIG, KUSTOMIZATION, OTHER_FILES, VALUES } from './tool-files.ts';

const [FIRST_SEED = 1, LAST_SEED = FIRST_SEED] = (process.env['MUTATION_SEEDS'] ?? '1-15').split('-').map(Number);
const SEEDS = Array.from({ length: LAST_SEED - FIRST_SEED + 1 }, (_, index) => FIRST_SEED + index);
const OF_SHAPE = /cannot unmarshal|unknown field|yaml: /;

const cluster = new TestCluster(1, 1);

beforeAll(startAdvice);

function run({ name, command }: CommandFile, text: string): FailedRun {
  const [program, ...args] = command.split(' ');
  const files = COMMAND_FILES.map((file) => ({ name: file.name, text: file.name === name ? text : file.text }));
  const { stderr, problems } = runToEnd(cluster.session.kernel, args, files, program === 'helm' ? { program } : {});
  return { typed: command, stderr, problems, files };
}

const explain = (failed: FailedRun): Promise<Refusal> =>
  explainRefusal(failed, { runReadOnly: () => Promise.resolve({ stdout: '' }), files: { all: () => failed.files } });

/** Each seed makes one slip in typing, and gives one value another form. */
function slipsOf(text: string): ReadonlySet<string> {
  const forms = withOtherForms(parse(text) as Json);
  return new Set(SEEDS.map(drawFrom).flatMap((draw) => [mutateFile(text, draw).text, stringify(forms[draw(forms.length)])]));
}

/** Says what is wrong with the response to a slip. */
async function faultOf(file: CommandFile, text: string): Promise<string | undefined> {
  const failed = run(file, text);
  const [problem] = failed.problems;
  if (/undefined|\[object /.test(failed.stderr)) return `prints ${failed.stderr}`;
  if (!OF_SHAPE.test(failed.stderr)) return undefined;
  if (problem?.file !== file.name || problem.line === 0) return `has no line for ${failed.stderr}`;

  const { sentence, fix } = await explain(failed);
  if (problem.shape && sentence === undefined) return `has no sentence for ${failed.stderr}`;
  return fix?.kind === 'file' && OF_SHAPE.test(run(file, fix.text).stderr) ? `is still refused after: ${sentence}` : undefined;
}

test.each(COMMAND_FILES)(
  'a slip in $name is refused with its line, and a Fix removes the error',
  async (file) => {
    const results = [];
    for (const text of slipsOf(file.text)) results.push({ text, fault: await faultOf(file, text) });

    expect(run(file, file.text).problems).toEqual([]);
    expect(results.filter(({ fault }) => fault !== undefined)).toEqual([]);
  },
  180_000,
);

test.each(OTHER_FILES)('no slip in $name causes an exception', ({ text, read }) => {
  for (const slip of slipsOf(text)) expect(() => read(slip)).not.toThrow();
});

function explainCompose(text: string, name = COMPOSE.name) {
  const problem = findComposeProblem({ name, text });
  return problem && explain({ typed: '', stderr: '', problems: [problem], files: [{ name, text }] });
}

test('a slip that breaks the shape of a Compose file has its line', async () => {
  const refusals = await Promise.all([...slipsOf(COMPOSE.text)].flatMap((text) => explainCompose(text) ?? []));

  expect(refusals.length).toBeGreaterThan(0);
  expect(refusals.filter(({ place }) => !place)).toEqual([]);
});

test.each([
  ['- "80:80"', '"80:80"', 'ports on line 6 must be a list'],
  ['  web:', '- web:', 'services on line 1 must have fields'],
  ['context: web', 'context: [web]', 'context on line 5 must be a single value'],
  ['    image', '\timage', 'Line 3 is indented with a tab'],
])('“%s” written as “%s” in a Compose file is explained', async (right, wrong, says) => {
  expect((await explainCompose(COMPOSE.text.replace(right, wrong)))?.sentence).toContain(says);
});

test.each([
  ['compose.yaml', COMPOSE.text],
  ['compose.yaml', ''],
  ['compose.yaml', 'x-base: &base {restart: no}\nservices:\n  api: {<<: *base, build: ./api, ports: [80]}\nvolumes:\n  data:\n'],
  ['compose.override.yaml', 'services:\n  api:\n    ports: !reset null\n'],
  ['render.yaml', 'services:\n  - name: api\n'],
])('sound file %# has no problem of Compose', (name, text) => {
  expect(explainCompose(text, name)).toBeUndefined();
});

// The messages of kubectl are those of 1.36 for the same mistakes.
test.each([
  [
    KUSTOMIZATION,
    '- name: nginx',
    '  name: nginx',
    'object into Go struct field Kustomization.images of type []types.Image',
    'images on line 11 must be a list',
  ],
  [KUSTOMIZATION, '- name: nginx', 'name: nginx', 'invalid Kustomization: yaml: line 13', 'Line 12 needs a dash before name'],
  [CHART, 'version', ' version', 'cannot load Chart.yaml', 'version belongs at the top level'],
  [
    KUSTOMIZATION,
    '- web.yaml',
    'web.yaml',
    'string into Go struct field Kustomization.resources of type []string',
    'resources on line 1 must be a list',
  ],
  [
    KUSTOMIZATION,
    '"1.28"',
    '1.28',
    'number into Go struct field Kustomization.images.0.newTag of type string',
    'newTag on line 13 must be text',
  ],
  [KUSTOMIZATION, 'count: 3', 'count: "3"', 'Kustomization.replicas.0.count of type int64', 'count on line 16 must be a whole number'],
  [KUSTOMIZATION, 'owner', '- owner', 'Kustomization.commonAnnotations of type map[string]string', 'on line 5 must have fields'],
  [KUSTOMIZATION, 'newTag', 'newTags', 'invalid Kustomization: json: unknown field "newTags"', 'but newTag is'],
  [CHART, '- name: Mei', '  name: Mei', 'Metadata.maintainers of type []*v2.Maintainer', 'maintainers on line 6 must be a list'],
  [
    KUBECONFIG,
    '- name: lab',
    '  name: lab',
    'object into Go struct field Config.clusters of type []v1.NamedCluster',
    'clusters on line 3 must be a list',
  ],
  [
    KUBECONFIG,
    'token',
    '- token',
    'array into Go struct field NamedAuthInfo.users.user of type v1.AuthInfo',
    'user on line 9 must have fields',
  ],
])('mistake %# gets the real message, a sentence, and a Fix that restores the file', async (file, right, wrong, message, says) => {
  const failed = run(file, file.text.replace(right, wrong));
  const { sentence, fix } = await explain(failed);

  expect(failed.stderr).toContain(message);
  expect(sentence).toContain(says);
  expect(fix?.kind === 'file' && parse(fix.text)).toEqual(parse(file.text));
});

test('a problem in a later document of a values file has its line in the whole file', () => {
  expect(run(VALUES, 'a: 1\n---\nb: 1\nc: d: e\n').problems).toMatchObject([{ file: VALUES.name, line: 4 }]);
});

test('a configuration of kind whose nodes have no dashes is not taken for one node', () => {
  const pasted = readPastedNodes('kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4\nnodes:\n  role: worker\n');
  expect(pasted).toMatchObject({ rows: [], unread: [{ line: 3 }] });
});
