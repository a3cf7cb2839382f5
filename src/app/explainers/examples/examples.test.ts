import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parseAllDocuments, stringify } from 'yaml';
import { type ApiSchema, editorSchema, kindsOf } from '#app/advice/files/schema.ts';
import { LANGUAGES } from '#app/i18n/index.ts';
import { customKinds, definitionTexts, readDefinitions } from '#app/ui/panels/editor/customKinds.ts';
import { GATEWAY_API } from '#lib/catalog/addons/gateway-api.ts';
import { EXAMPLES } from '#testing/examples.ts';
import { compileExamples } from './compile.ts';
import { EXAMPLE_SUBJECTS, linkParametersOf } from './example.ts';

const { schemas } = JSON.parse(readFileSync(new URL('../../../sim/api/generated/schemas.json', import.meta.url), 'utf8')) as {
  schemas: Record<string, ApiSchema>;
};

/** Lists the kinds that an example may use: built-in ones, those of its own CRDs, and the Gateway API's. */
function knownIn(text: string): readonly string[] {
  const custom = readDefinitions(definitionTexts(`${text}\n---\n${GATEWAY_API}`))?.flatMap(customKinds);
  return kindsOf(editorSchema(schemas, {}, custom)).map(({ apiVersion, kind }) => `${apiVersion} ${kind}`);
}

describe.each(EXAMPLES)('the $kind $id', ({ file }) => {
  test.each(LANGUAGES)('is valid YAML of known kinds in %s', (language) => {
    const { text } = file[language];
    const known = knownIn(text);
    const documents = parseAllDocuments(text);
    expect(documents).not.toHaveLength(0);

    for (const document of documents) {
      expect(document.errors).toEqual([]);
      const { apiVersion, kind, metadata } = document.toJS() as { apiVersion: string; kind: string; metadata: { name: string } };
      expect(known).toContain(`${apiVersion} ${kind}`);
      expect(metadata.name).toMatch(kind.startsWith('ClusterRole') ? /^[a-z][a-z0-9.:-]*$/ : /^[a-z][a-z0-9.-]*$/);
    }
    expect(text).not.toMatch(/#\d+$/m);
  });

  test('is identical in both languages except for its comments', () => {
    const [first, ...others] = LANGUAGES.map((language) => file[language].text.replace(/# .*$/gm, '#'));
    for (const other of others) expect(other).toBe(first);
  });
});

test('ids and file names are unique within a kind, titles are unique, and every subject has examples', () => {
  const names = EXAMPLES.flatMap(({ kind, id, file, title }) => [`${kind} ${id}`, `${kind} ${file.en.name}`, title.en, title['zh-CN']]);

  expect(names).toEqual([...new Set(names)]);
  expect([...new Set(EXAMPLES.map(({ subject }) => subject))]).toEqual(EXAMPLE_SUBJECTS);
});

test('the released links name examples', () => {
  const samples = `firstDeployment rollingUpdate service threeTiers coreDns ingressController ingress gatewayController gateway probes
    badImage crashLoop configMap volumeClaim statefulSet daemonSet jobs initAndSidecar taints tooLarge devices autoscaler networkPolicy
    access fairness customResource`;
  const scenarios = 'resources taints node-affinity pod-affinity anti-affinity spread volumes preemption pending bin-packing';
  const released = [...samples.split(/\s+/).map((sample) => ({ sample })), ...scenarios.split(' ').map((scenario) => ({ scenario }))];

  expect(EXAMPLES.map(linkParametersOf)).toEqual(expect.arrayContaining(released));
});

describe('the format', () => {
  const words = { en: 'One', 'zh-CN': '一' };
  const file = { name: 'one.yaml', text: 'spec:\n  #1\n  replicas: 1\n', comments: [words] };
  const compile = (changes: object) =>
    compileExamples('api', stringify([{ id: 'one', kind: 'file', title: words, about: words, topic: 'pod', file, ...changes }]));

  test('a comment takes the place of its mark, in each language', () => {
    expect(compile({})[0]?.file).toEqual({
      en: { name: 'one.yaml', text: 'spec:\n  # One\n  replicas: 1\n' },
      'zh-CN': { name: 'one.yaml', text: 'spec:\n  # 一\n  replicas: 1\n' },
    });
  });

  test.each([
    ['an unknown topic', { topic: 'nothing' }, 'topic'],
    ['a missing language', { title: { en: 'One' } }, 'title'],
    ['a mark without a comment', { file: { ...file, comments: [] } }, 'file'],
    ['a comment without a mark', { file: { ...file, text: 'spec: {}' } }, 'file'],
    ['an unknown include', { file: { include: 'nothing.yaml' } }, 'file'],
    ['a cluster without a pod', { kind: 'cluster', cluster: {}, expect: { verdicts: [] } }, 'pod'],
  ])('%s is reported with its place', (_mistake, changes, field) => {
    expect(() => compile(changes)).toThrow(new RegExp(`api\\.yaml[^]*at \\[0\\]\\.${field}`));
  });
});
