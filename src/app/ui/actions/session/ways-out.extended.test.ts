// PRIVATE_SEEDS=1-40 runs more seeds. A seed picks how a database and its client get their password.
// PRIVATE_LESSONS=site-crash,site-uploads hands in other lessons that begin with a Deployment.
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { readLecture, writeLecture } from '#app/lectures/link.ts';
import { loadBuiltInLesson } from '#app/lessons/content/on-demand.ts';
import { formatAttempt } from '#app/lessons/homework/attempt.ts';
import { inputOf, progressAt } from '#app/lessons/lesson.ts';
import { solveLesson } from '#app/lessons/run/solve.ts';
import { loadLessonFor } from '#app/lessons/lookup.ts';
import { Marker } from '#app/marking/marker.ts';
import { ProjectMarker } from '#app/marking/projects/marker.ts';
import { itemsOf } from '#app/marking/projects/marks.ts';
import { packProject } from '#app/marking/projects/pack.ts';
import { DEFAULT_RUBRIC } from '#app/marking/projects/rubric.ts';
import { filterUnplayable } from '#app/sharing/bug-report.ts';
import { DEFAULT_CHOICES } from '#app/sharing/choices.ts';
import { DEFAULT_CONFIG } from '#app/state/config.ts';
import { decodeSession, encodeSession } from '#app/state/share.ts';
import type { SavedSession } from '#protocol/index.ts';
import { hostDriver } from '#server/host-driver.ts';
import { LATEST_RELEASE, readRecordings } from '#testing/compat/corpus.ts';
import { accepted, attemptIn, marksOf, sessionInLink } from '#testing/compat/reopen.ts';
import { filesOf, openFolder } from '#testing/open-project.ts';
import { PageTerminal } from '#testing/page-terminal.ts';
import { marksIn, privateProject } from '#testing/private-projects.ts';
import { filterAttempt, filterLecture, filterWork } from './filter-work.ts';

const [FIRST = 1, LAST = FIRST] = (process.env['PRIVATE_SEEDS'] ?? '1-5').split('-').map(Number);
const SEEDS = Array.from({ length: LAST - FIRST + 1 }, (_, index) => FIRST + index);
const LESSONS = (process.env['PRIVATE_LESSONS'] ?? 'site-healing').split(',');
const PODS = 'kubectl get pods --no-headers -o custom-columns=A:.metadata.labels.app,P:.status.phase,R:.status.containerStatuses[0].ready';

const VISIT = `kubectl run visit --image=curlimages/curl --restart=Never --rm -i -- curl -so /dev/null -w 'status=%{http_code}' http://api`;

const openDriver = () => ({ ...hostDriver(), close() {} });
const tabsOf = ({ files }: PageTerminal) => filesOf(Object.fromEntries(files));
const podsIn = async (terminal: PageTerminal, command = PODS) => (await terminal.type(command)).trim().split('\n').toSorted();

async function terminalAfter(files: Record<string, string>, commands: readonly string[], config = DEFAULT_CONFIG): Promise<PageTerminal> {
  const terminal = new PageTerminal(config);
  for (const [name, text] of Object.entries(files)) terminal.files.set(name, text);
  for (const command of commands) {
    const printed = await terminal.type(command);
    expect(terminal.exitCode, `${command}: ${printed}`).toBe(0);
  }
  return terminal;
}

const share = (sender: PageTerminal, choices = DEFAULT_CHOICES) =>
  filterWork({ session: sender.cluster.host.save(), files: tabsOf(sender) }, choices, openDriver);

/** Opens a link, which must give no warning. */
function recipientOf(session: SavedSession): PageTerminal {
  const recipient = new PageTerminal(session.config);
  expect(recipient.cluster.host.restore(accepted(decodeSession(encodeSession(session))))).toBeUndefined();
  return recipient;
}

test.each(SEEDS)(
  'no way out has a private value, and the recipient’s pods have the sender’s states, with seed %i',
  { timeout: 300_000 },
  async (seed) => {
    const { files, commands } = privateProject(seed);
    const sender = await terminalAfter(files, [...commands, 'sleep 20']);
    const original = sender.cluster.host.save();
    expect(marksIn(JSON.stringify(original))).not.toEqual([]);

    // A link file, the one file and an embed hold the address of this link.
    const link = await share(sender);
    const address = new URL('https://school.example/');
    const own = { title: 'Shop', session: { ...original, demo: { marks: [{ action: -1, actionKey: '' }] } } };
    writeLecture(address, (await filterLecture({ entries: [{ id: 'own1', own }] }, DEFAULT_CHOICES, openDriver)).lecture);
    const lecture = readLecture(address);
    const project = tabsOf(sender).filter(({ name }) => name.startsWith('shop/'));
    const handIn = (await packProject(project, false, hostDriver())).project;

    expect(lecture).toHaveProperty('entries');
    for (const way of [link, lecture, handIn, filterUnplayable(original)]) expect(marksIn(JSON.stringify(way))).toEqual([]);

    const recipient = recipientOf(link.session);
    expect(link.session.failed).toEqual([]);
    expect(link.isDifferent).toBe(false);
    expect(await podsIn(recipient)).toEqual(await podsIn(sender));
    expect(await podsIn(recipient)).toContainEqual(expect.stringMatching(/^db +Running +true$/));
    expect(await recipient.type('kubectl exec deploy/db -- printenv POSTGRES_PASSWORD')).toMatch(/^standin/i);
    // The client answers with status 500 if the database refuses its password.
    for (const terminal of [sender, recipient]) expect(await terminal.type(VISIT)).toContain('status=200');

    const marker = new ProjectMarker(DEFAULT_RUBRIC, openDriver);
    const verdicts = async (marked: typeof handIn) => itemsOf({ result: await marker.mark(marked) }).map(({ verdict }) => verdict);
    const ofFolder = await verdicts({ files: project });
    expect(ofFolder).toHaveLength(DEFAULT_RUBRIC.length);
    expect(await verdicts(handIn)).toEqual(ofFolder);
  },
);

describe('a project’s folder', () => {
  async function opened(name: string, command: string): Promise<PageTerminal> {
    const files = await openFolder(`src/testing/private-work/${name}`);
    return terminalAfter(Object.fromEntries(files.map((file) => [file.name, file.text])), [command.replace('FOLDER', name), 'sleep 30']);
  }

  test.each([
    ['key-file-in-the-link', 'kubectl apply -k FOLDER/k8s', 'k8s/site.key'],
    ['postgres-breaks-in-the-link', 'kubectl apply -k FOLDER/k8s', 'k8s/.env'],
  ])('%s runs for the recipient, who can apply it again', async (name, command, secretFile) => {
    const sender = await opened(name, command);
    const link = await share(sender);
    const recipient = recipientOf(link.session);
    for (const file of link.files) recipient.files.set(file.name, file.text);

    expect(marksIn(JSON.stringify(link))).toEqual([]);
    expect(link.report.sentNames).toContain(`${name}/${secretFile}`);
    expect(await podsIn(recipient)).toEqual([expect.stringMatching(/Running +true$/)]);
    expect(await recipient.type(command.replace('FOLDER', name))).not.toMatch(/created|error/);

    const whole = await share(sender, { ...DEFAULT_CHOICES, hasSecretValues: true });
    expect(whole.session).toEqual(sender.cluster.host.save());
    expect(marksIn(JSON.stringify(whole.files))).toHaveLength(1);
  });

  test('nothing of a variant that was not applied goes into a link or a hand-in', async () => {
    const sender = await opened('secret-of-an-unused-variant', 'kubectl apply -f FOLDER/k8s/dev/');
    const { session, files } = await share(sender);
    const { project } = await packProject(tabsOf(sender), false, hostDriver());

    expect(JSON.stringify([session, files, project])).not.toMatch(/k8s\/prod|bank/);
    for (const sent of [files, project.files]) expect(sent[0]?.name).toMatch(/README\.md$|k8s\/dev\/shop\.yaml$/);
    expect(project.files).toHaveLength(2);
  });
});

test('a saved link with stand-ins opens whole, and says that it has them', async () => {
  const session = sessionInLink(readFileSync('src/testing/saved-work/stand-ins.link', 'utf8'));
  const recipient = recipientOf(session);

  expect(session.hasStandIns).toBe(true);
  expect(await podsIn(recipient)).toEqual([expect.stringMatching(/^db +Running +true$/)]);
  expect(await recipient.type('kubectl exec deploy/db -- printenv POSTGRES_PASSWORD')).toMatch(/^Standin1/);
});

test('the pods are on the sender’s nodes, so that a lost node takes the same ones', async () => {
  const sender = await terminalAfter({}, [
    'kubectl create deployment db --image=postgres:16',
    'kubectl set env deployment/db POSTGRES_PASSWORD=walnut',
    'sleep 30',
  ]);
  const node = (await sender.type('kubectl get pods -o jsonpath={.items[0].spec.nodeName}')).trim();
  sender.cluster.host.handle({ type: 'input', input: { type: 'nodeStop', node } });
  await sender.type('sleep 70');

  const command = `${PODS},N:.spec.nodeName,C:.status.conditions[*].status`;
  expect(await podsIn(recipientOf((await share(sender)).session), command)).toEqual(await podsIn(sender, command));
});

test('a token that the cluster has made is not the user’s, and keeps working', async () => {
  const commands = [
    'kubectl create serviceaccount ada',
    'kubectl config set-credentials ada --token=$(kubectl create token ada)',
    'kubectl --user=ada auth whoami',
  ];
  const link = await share(await terminalAfter({}, commands));

  expect(link.report.secretNames).toEqual([]);
  expect(await recipientOf(link.session).type('kubectl --user=ada auth whoami')).toContain('system:serviceaccount:default:ada');
});

test('the sender is told if a file that stays changes what a pod does', async () => {
  const pod = `kubectl run a --image=busybox --restart=Never --overrides='${JSON.stringify({
    spec: {
      containers: [
        { name: 'a', image: 'busybox', command: ['grep', 'tea', '/a/menu.txt'], volumeMounts: [{ name: 'a', mountPath: '/a' }] },
      ],
      volumes: [{ name: 'a', configMap: { name: 'a' } }],
    },
  })}'`;
  const sender = await terminalAfter({ 'menu.txt': 'green tea\n' }, ['kubectl create configmap a --from-file=menu.txt', pod, 'sleep 20']);

  expect(await share(sender)).toMatchObject({ isDifferent: true, report: { otherNames: ['menu.txt'] } });
  expect(await share(sender, { ...DEFAULT_CHOICES, hasOtherFiles: true })).toMatchObject({ isDifferent: false });
});

test('a copy of a real cluster loses its literal passwords, and keeps its pods', async () => {
  const { files, commands } = privateProject(8);
  const real = await terminalAfter(files, [commands[0]!, 'kubectl create configmap a --from-literal=apiKey=PRIVATE-key', 'sleep 30']);
  const text = await real.type('kubectl get nodes,namespaces,deployments,replicasets,pods,configmaps -o json');
  const { result } = real.cluster.query({ type: 'snapshot', text });
  if ('code' in result) throw new Error(result.code);
  const sender = new PageTerminal({ ...DEFAULT_CONFIG, nodes: result.nodes, addons: ['kube-proxy'], snapshot: result.snapshot });
  const link = await share(sender);

  expect(marksIn(JSON.stringify(result.snapshot))).not.toEqual([]);
  expect(marksIn(JSON.stringify(link))).toEqual([]);
  expect(await podsIn(recipientOf(link.session), 'kubectl get pods --no-headers')).toEqual([
    expect.stringMatching(/^db-\S+ +1\/1 +Running/),
  ]);
});

describe('a lesson’s hand-in', () => {
  test('loses the student’s own passwords and tabs, and keeps its marks', { timeout: 120_000 }, async () => {
    const lesson = (await loadBuiltInLesson('secrets'))!;
    const terminal = await terminalAfter({ 'notes.txt': 'PRIVATE-notes', Dockerfile: 'FROM nginx\nCOPY . /app\n' }, [], lesson.config);
    for (const act of lesson.before) {
      terminal.cluster.host.handle({ type: 'input', input: inputOf(act, lesson.files) });
      terminal.cluster.host.handle({ type: 'step', granularity: 'quiet', background: false, horizonUs: 600_000_000 });
    }
    await terminal.type(
      'kubectl create secret generic db --from-literal=user=shop --from-literal=password=tulip --from-literal=own=PRIVATE-own',
    );
    await terminal.type('docker build -t mine . && sleep 60');

    const attempt = { student: 'Ada', progress: progressAt(lesson, 1), session: terminal.cluster.host.save() };
    const [whole, handIn] = [formatAttempt(attempt), formatAttempt(await filterAttempt(attempt, openDriver))];

    expect(marksIn(whole)).toHaveLength(2);
    expect(marksIn(handIn)).toEqual([]);
    expect(handIn).toContain('password=tulip');
    expect(await marksOf(handIn, loadLessonFor)).toEqual({ ...(await marksOf(whole, loadLessonFor)), solved: 1 });
  });

  test.each(LESSONS)('of %s keeps its marks although the student’s own password renames its pods', { timeout: 300_000 }, async (id) => {
    const lesson = (await loadBuiltInLesson(id))!;
    const own = { command: 'kubectl set env deployment --all MAIL_PASSWORD=PRIVATE-own' };
    const { progress, session } = await solveLesson({ ...lesson, before: [...lesson.before, own] }, hostDriver());

    const attempt = { student: 'Ada', progress, session };
    const handIn = await filterAttempt(attempt, openDriver);
    const marker = new Marker(lesson, openDriver);
    const marks = accepted(await marker.mark(attempt));

    expect(marks.solved).toBeGreaterThan(0);
    expect(handIn.session.savedAt?.digest).not.toEqual(session.savedAt?.digest);
    expect(marksIn(formatAttempt(handIn))).toEqual([]);
    expect(await marker.mark(handIn)).toEqual(marks);
  });

  test('is unchanged if it has only what the lesson brings', { timeout: 300_000 }, async () => {
    const attempts = readRecordings(LATEST_RELEASE).flatMap(({ attempt }) => attempt ?? []);
    expect(attempts.length).toBeGreaterThan(100);

    for (const text of attempts) {
      const attempt = await attemptIn(text);
      expect.soft((await filterAttempt(attempt, openDriver)).session, attempt.progress.id).toEqual(attempt.session);
    }
  });
});
