import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { AppsAnswer, UserInput } from '#protocol/index.ts';
import { locateFieldName, withFieldValue } from '#app/scenes/findings/fields.ts';
import { withoutCauses } from '#app/scenes/findings/graph.ts';
import { symptomOf } from '#app/scenes/findings/symptom.ts';
import { exampleText } from '../examples.ts';
import { apply, captionFaults, captionText } from '../story.ts';
import { DiagnosedCluster } from './cluster.ts';

const read = (name: string) => readFileSync(new URL(`fixtures/${name}.yaml`, import.meta.url), 'utf8');
const run = (program: 'curl' | 'sleep', ...args: string[]): UserInput => ({ type: 'kubectl', program, args, files: [] });
const SOUND_INGRESS = read('ingress-404-no-host');
const SOUND_SERVICE = SOUND_INGRESS.slice(0, SOUND_INGRESS.lastIndexOf('---'));
const OWN_VOLUME = read('own-volume-without-class');
const CALLER = read('caller-wrong-namespace');
const NO_EGRESS =
  '---\napiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: { name: shut }\nspec:\n  podSelector: {}\n  policyTypes: [Egress]\n';

const CASES: readonly { says: string; text: string; lines: string[]; fix?: string | number; isNote?: true }[] = [
  { says: 'curly quotes', text: read('command-curly-quotes'), lines: ['command:'] },
  {
    says: 'waiter is set to call menu, and that Service is in namespace kitchen',
    text: CALLER,
    lines: ['wget', 'namespace: kitchen'],
    fix: 'while sleep 4; do wget -T 2 -qO- menu.kitchen; done',
  },
  { says: 'shut drops its DNS queries', text: CALLER + NO_EGRESS, lines: ['spec:'] },
  { says: 'Service menu has only port 9000', text: read('ingress-container-port'), lines: ['number: 80', 'port: 9000'], fix: 9000 },
  { says: 'asks for class public', text: SOUND_INGRESS.replace('Name: nginx', 'Name: public'), lines: ['public'], fix: 'nginx' },
  { says: 'its pods listen on 80', text: SOUND_INGRESS.replace('targetPort: 80', 'targetPort: 81'), lines: ['targetPort'], fix: 80 },
  { says: 'app=meun', text: SOUND_SERVICE.replace('menu\n  ports', 'meun\n  ports'), lines: ['app: meun', 'app: menu'], fix: 'menu' },
  { says: 'cannot be pulled', text: SOUND_SERVICE.replace('nginx', 'ngnix'), lines: ['ngnix'], fix: 'nginx:1.27' },
  { says: 'no StorageClass quick', text: read('claim-unknown-class'), lines: ['quick'], fix: 'standard' },
  {
    says: 'storage 5Gi, but volume shelf has 2Gi',
    text: OWN_VOLUME.replace('      storage: 2Gi', '      storage: 5Gi\n  storageClassName: ""'),
    lines: ['5Gi', '2Gi'],
    fix: '2Gi',
  },
  { says: '/alive on port 80 answers 404', text: read('probe-wrong-path'), lines: ['/alive'], fix: '/' },
  { says: 'they are in "batch"', text: read('role-wrong-group'), lines: ['apiGroups', 'jobs'], fix: 'batch' },
  { says: 'does not tolerate', text: exampleText('taints'), lines: ['nodeSelector', 'taints'] },
  { says: 'thousandths of a byte', text: read('memory-milli'), lines: ['400m'], fix: '400Mi' },
  { says: 'shelf is unused', text: OWN_VOLUME, lines: ['spec:', 'name: shelf'], isNote: true },
  {
    says: 'helm, which is not fully simulated',
    text: read('kubectl-in-pod').replace('bitnami/kubectl', 'alpine/helm').replace('kubectl get secrets', 'helm version'),
    lines: [],
    isNote: true,
  },
  { says: 'newline at the end of word', text: read('secret-newline-mysql'), lines: ['word:'], fix: btoa('example'), isNote: true },
];

test.each(CASES)('the outcome says "$says", and one finding marks the lines', ({ says, text, lines, fix, isNote }) => {
  const cluster = new DiagnosedCluster(text.includes('kind: Ingress') ? 'ingress' : '');
  const outcome = cluster.outcomeOf(apply(text));
  expect(captionText(outcome)).toContain(says);
  expect(captionFaults([outcome])).toEqual([]);
  expect(outcome.result).toBe(isNote ? 'done' : 'problem');
  expect(captionText({ ...outcome, caption: symptomOf(outcome) })).not.toContain(says);

  expect(cluster.findings).toHaveLength(1);
  const finding = cluster.findings[0]!;
  const marked = finding.fields.map((field) => text.split('\n')[locateFieldName(text, field)!.startLine - 1]);
  expect(marked).toEqual(lines.map((line) => expect.stringContaining(line)));
  expect(finding.fix).toBe(fix);
  const edited = fix === undefined ? text : withFieldValue(text, finding.fields[0]!, fix)!;
  expect(cluster.checkFix(finding, edited).works).toBe(fix !== undefined);

  for (const command of finding.commands.filter((each) => !each.includes('|')))
    expect(cluster.outcomeOf(command.replace('kubectl ', '')).caption.code).not.toBe('failed');
  expect(cluster.outcomeOf(run('sleep', '100')).result).toBe(outcome.result);
});

test.each([
  ['claim-unknown-class', /quick|StorageClass/],
  ['probe-wrong-path', /probe fails|fails its|404/],
  ['memory-milli', /memory/],
])('in an exercise, no step of %s gives its cause', (name, cause) => {
  const frames = new DiagnosedCluster().playToOutcome(apply(read(name)));
  expect(
    frames
      .slice(0, -1)
      .map((frame) => captionText(frame))
      .join(),
  ).toMatch(cause);
  const shown = frames.map((frame) => ({ ...frame, caption: symptomOf(frame) }));
  expect(shown.map((frame) => captionText(frame)).join()).not.toMatch(cause);
  expect(captionFaults(shown)).toEqual([]);
});

test('a fix is refused if the fault remains, and asks to delete an object that cannot be updated', () => {
  const cluster = new DiagnosedCluster();
  const text = read('probe-wrong-path');
  cluster.outcomeOf(apply(text));
  const finding = cluster.findings[0]!;
  expect(cluster.checkFix(finding, text.replace('/alive', '/healthz')).works).toBe(false);
  expect(cluster.checkFix(finding, text.replace('/alive', '/')).deletion).toMatchObject({ args: ['delete', 'pod', 'menu'], loss: 'pods' });
  expect(cluster.findings).toEqual([finding]);
});

test('playing and reading keep a problem open, and the success of another action counts it', () => {
  const cluster = new DiagnosedCluster();
  expect(cluster.outcomeOf(apply(read('stuck-then-play'))).result).toBe('problem');
  expect([cluster.move('result').result, cluster.move('result').result]).toEqual(['problem', 'problem']);
  expect(cluster.outcomeOf('get pods').result).toBe('problem');
  expect(cluster.outcomeOf('create configmap other').caption.openProblems).toBe(1);
});

test('an HTTP error names its sender, and a sound Ingress is no problem at any moment', () => {
  const cluster = new DiagnosedCluster('ingress');
  cluster.outcomeOf(apply(SOUND_INGRESS));
  const doors = [1, 2, 3, 4, 5, 6, 7, 8, 9].map((n) => {
    cluster.outcomeOf(run('sleep', '17'));
    return cluster.outcomeOf(`create ingress door${n} --class=nginx --rule=d${n}.test/*=menu:80`);
  });
  expect(doors.filter(({ result }) => result !== 'done')).toEqual([]);
  const address = doors.map(({ caption }) => caption.params['address']).find(Boolean);
  const unmatched = cluster.outcomeOf(run('curl', '-s', `http://${address}/`));
  const missing = cluster.outcomeOf(run('curl', '-s', '-H', 'Host: school.test', `http://${address}/nothing`));
  expect(captionText(unmatched)).toContain('no Ingress rule matches the host');
  expect(captionText(missing)).toContain('pod menu, which answered with the error 404');
  expect([unmatched.result, missing.result]).toEqual(['problem', 'problem']);
});

test('the picture marks the link to an unbound claim, and no link in an exercise', () => {
  const cluster = new DiagnosedCluster();
  cluster.outcomeOf(apply(`${read('claim-unknown-class')}---\n${SOUND_INGRESS.split('---').at(-1)}`));
  const graph = cluster.host.handle({ type: 'query', query: { type: 'apps', showSystem: false } }) as AppsAnswer;
  const brokenIn = ({ links }: AppsAnswer) => links.filter(({ state }) => state === 'broken').map(({ to }) => to);
  expect(brokenIn(graph)).toContain('persistentvolumeclaims/default/notes');
  expect(brokenIn(withoutCauses(graph))).toEqual([]);
  expect(
    withoutCauses(graph)
      .objects.map(({ name }) => name)
      .toSorted(),
  ).toEqual(['diary', 'door', 'notes']);
});

test.each(['stuck-then-play', 'probe-wrong-path', 'caller-wrong-namespace'])('fast playback never turns %s into a success', (name) => {
  const cluster = new DiagnosedCluster();
  cluster.outcomeOf(apply(read(name)));
  for (let round = 0; round < 5; round++) {
    cluster.send({ type: 'advance', us: 47_000_000, maxMessages: 100_000 });
    const { result, caption } = cluster.move('result');
    expect(caption.openProblems ? 'problem' : result).toBe('problem');
    expect(cluster.findings).toHaveLength(1);
  }
});
