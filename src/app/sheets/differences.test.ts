import { expect, test } from 'vitest';
import { differenceOf } from './differences.ts';

const table = (...rows: readonly string[]): string => ['NAME   READY   STATUS   AGE', ...rows].join('\n');
const RUNNING = 'web-1   1/1   Running   2m';

test.each([
  [table(RUNNING, RUNNING), table(RUNNING), { code: 'rows', author: 2, ours: 1 }],
  [table(RUNNING), 'No resources found in default namespace.', { code: 'rows', author: 1, ours: 0 }],
  [table(RUNNING), table('web-1   0/1   Pending   2m'), { code: 'status', author: 'Running', ours: 'Pending' }],
  [table(RUNNING), table('web-1   0/1   Running   2m'), { code: 'ready', author: '1/1', ours: '0/1' }],
  ['Error from server (Forbidden): no', table(RUNNING), { code: 'error', author: 'Error from server (Forbidden): no' }],
])('a clear disagreement is noted: %j', (printed, output, difference) => {
  expect(differenceOf('kubectl get pods', printed, output)).toEqual(difference);
});

test.each([
  ['other names and ages', 'kubectl get pods', table('api-9   1/1   Running   7d')],
  ['an abridged table', 'kubectl get pods', table(RUNNING, RUNNING, '...')],
  ['the author’s own nodes', 'kubectl get nodes', table(RUNNING, RUNNING)],
  ['a watch', 'kubectl get pods -w', table(RUNNING, RUNNING)],
])('%s are no disagreement', (_, command, printed) => {
  expect(differenceOf(command, printed, table(RUNNING))).toBeUndefined();
});

const WARNING = 'Warning: v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice';

test.each([
  ['here', table(RUNNING), table(RUNNING, WARNING)],
  ['of the author', table(RUNNING, WARNING), table(RUNNING)],
  ['in kubectl’s log', table('W0102 15:04:05.000000 1 warnings.go:70] old', RUNNING), table(RUNNING)],
])('a warning %s is no row', (_, printed, output) => {
  expect(differenceOf('kubectl get pods', printed, output)).toBeUndefined();
});

test.each([
  'Error: unknown flag: --show-labels',
  'The Pod "web" is invalid: spec: Forbidden',
  'curl: (7) Failed to connect to localhost port 80',
  "touch: cannot touch 'a': Read-only file system",
])('a command that works here is noted if the author shows "%s"', (author) => {
  expect(differenceOf('kubectl exec web -- run', author, '')).toEqual({ code: 'error', author });
});

test('an error in a log is no refusal', () => {
  expect(differenceOf('kubectl logs web', 'Error: no database', 'started')).toBeUndefined();
});
