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
