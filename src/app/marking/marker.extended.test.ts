import { afterEach, beforeAll, expect, test, vi } from 'vitest';
import { hostDriver } from '#server/host-driver.ts';
import { parseLesson } from '#app/lessons/format/parse.ts';
import { solveLesson } from '#app/lessons/run/solve.ts';
import { type Attempt, formatAttempt, isAttempt, readAttempt } from '#app/lessons/homework/attempt.ts';
import { type ClosableDriver, Marker, TIME_LIMIT_S } from './marker.ts';
import { WorldFailure } from '#app/state/worker-client.ts';
import { anchorProgress } from '#app/state/clusters/solved-moments.ts';
import { changeSimulator } from '#testing/compat/change-simulator.ts';

const lesson = parseLesson(`
id: scale
title: Scale
cluster: {nodes: 1, addons: []}
setup:
  - run: kubectl create deployment web --image=nginx:1.27
tasks:
  - {ask: Look back., look: past}
  - ask: Scale up.
    goal: {objects: {kind: deployments, name: web, where: {status.readyReplicas: 3}}}
    solution: {run: kubectl scale deployment web --replicas=3}
  - ask: Scale down.
    goal: {objects: {kind: deployments, name: web, where: {status.readyReplicas: 2}}}
    solution: {run: kubectl scale deployment web --replicas=2}
`);

const newDriver = (): ClosableDriver => ({ ...hostDriver(), close: () => undefined });
const marker = new Marker(lesson, newDriver);
let honest: Attempt;

beforeAll(async () => {
  const { session, progress } = await solveLesson(lesson, hostDriver());
  honest = { student: 'Ada', session, progress };
});
afterEach(() => void vi.useRealTimers());

const withSession = (change: Partial<Attempt['session']>): Attempt => ({ ...honest, session: { ...honest.session, ...change } });

test('confirms each goal at its own moment, and counts the help', async () => {
  const records = honest.progress.records?.map((record) => ({ ...record, hints: 1 }));
  const read = await readAttempt(new Blob([formatAttempt({ ...honest, progress: { ...honest.progress, records } })]));
  expect(await marker.mark(read as Attempt)).toMatchObject({ tasks: ['unmarked', 'solved', 'solved'], solved: 2, hints: 3 });
});

test('an attempt that only claims success fails', async () => {
  const claimed = withSession({ inputs: honest.session.inputs.slice(0, 1) });
  expect(await marker.mark(claimed)).toMatchObject({ tasks: ['unmarked', 'unconfirmed', 'unconfirmed'], solved: 0 });
  const shortened = withSession({ inputs: honest.session.inputs.slice(0, -1) });
  expect(await marker.mark(shortened)).toMatchObject({ tasks: ['unmarked', 'solved', 'unconfirmed'] });
});

test('a task whose replay differs from the student’s run is reported as not verified', async () => {
  const input = { type: 'kubectl', args: ['scale', 'deployment', 'renamed', '--replicas=2'], files: [] } as const;
  const inputs = honest.session.inputs.map((each, index) => (index === 2 ? { ...each, input } : each));
  expect(await marker.mark(withSession({ inputs }))).toMatchObject({ tasks: ['unmarked', 'solved', 'unverified'] });
});

test('an attempt keeps its marks after a changed simulator has opened and saved it', async () => {
  const progress = anchorProgress(honest.progress, honest.session.inputs);
  changeSimulator();
  const driver = hostDriver();
  await driver.open(honest.session.config, honest.session);
  const handedIn = await readAttempt(new Blob([formatAttempt({ ...honest, progress, session: await driver.save() })]));
  expect(handedIn).toMatchObject({ progress: { records: [{}, { solvedAt: { after: { input: 1, us: 15_000_000 } } }, {}] } });
  expect(await new Marker(lesson, newDriver).mark(handedIn as Attempt)).toMatchObject({ solved: 2 });
});

test('a task that a link skipped is not reported as a false claim', async () => {
  const records = honest.progress.records?.with(1, {});
  const marks = await marker.mark({ ...honest, progress: { ...honest.progress, records } });
  expect(marks).toMatchObject({ tasks: ['unmarked', 'unrecorded', 'unrecorded'], solved: 0 });
});

test('a failed download is not blamed on the attempt', async () => {
  const failure = new WorldFailure({ type: 'failure', what: 'notDownloaded', detail: '' });
  expect(await new Marker(lesson, () => ({ ...newDriver(), open: () => Promise.reject(failure) })).mark(honest)).toBe('notDownloaded');
});

test('reads an attempt that an editor has saved as UTF-16', async () => {
  const file = new Blob([Buffer.from(`\uFEFF${formatAttempt({ ...honest, student: '王芳' })}`, 'utf16le')]);
  expect(await isAttempt(file)).toBe(true);
  expect(await readAttempt(file)).toMatchObject({ student: '王芳' });
});

test('refuses another lesson, cluster or set-up', async () => {
  const { config, inputs } = honest.session;
  expect(await marker.mark({ ...honest, progress: { ...honest.progress, id: 'scale.0000000000' } })).toBe('otherLesson');
  expect(await marker.mark(withSession({ config: { ...config, seed: 2 } }))).toBe('otherCluster');
  expect(await marker.mark(withSession({ config: { ...config, nodes: [] } }))).toBe('otherCluster');
  expect(await marker.mark(withSession({ inputs: inputs.slice(1) }))).toBe('otherCluster');
  expect(await marker.mark(withSession({ inputs: inputs.map((input) => ({ ...input, atUs: 0 })) }))).toBe('otherCluster');
});

test('an endless or failing replay costs only its own attempt', async () => {
  expect(await marker.mark(withSession({ nowUs: 1e18 }))).toBe('tooLong');
  vi.useFakeTimers();
  const close = vi.fn<() => void>();
  const drivers: ClosableDriver[] = [
    { ...newDriver(), open: () => new Promise(() => undefined), close },
    { ...newDriver(), open: () => Promise.reject(new Error('the worker ended')), close },
  ];
  const unlucky = new Marker(lesson, () => drivers.shift() ?? newDriver());
  const endless = unlucky.mark(honest);
  await vi.advanceTimersByTimeAsync(TIME_LIMIT_S * 1000);
  expect(await endless).toBe('tooLong');
  expect(await unlucky.mark(honest)).toBe('notReplayed');
  expect(close).toHaveBeenCalledTimes(2);
  expect(await unlucky.mark(honest)).toMatchObject({ solved: 2 });
});

test('says why a file cannot be read', async () => {
  const text = formatAttempt(honest);
  const files = ['My essay', 'null', text.slice(0, 200), text.replace('"version":1', '"version":99'), text + ' '.repeat(9_000_000)];
  const results = await Promise.all(files.map((each) => readAttempt(new Blob([each]))));
  expect(results).toEqual(['notAnAttempt', 'notAnAttempt', 'damaged', 'newer', 'tooLarge']);
});
