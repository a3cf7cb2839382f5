import { expect, test } from 'vitest';
import { adviseOnPreviousLog } from './previous-log.ts';

const REMOVED = { stdout: 'unable to retrieve container logs for containerd://4f2a', stderr: '' };
const NEVER_RESTARTED = {
  stdout: '',
  stderr: 'Error from server (BadRequest): previous terminated container "web" in pod "web" not found',
};

test.each([
  ['kubectl logs deploy/web --previous', REMOVED, 'kubectl logs deploy/web'],
  ['kubectl logs -p web -c main', NEVER_RESTARTED, 'kubectl logs web -c main'],
  ['kubectl logs web --previous', { stdout: 'lost the database', stderr: '' }, undefined],
  ['kubectl logs web', REMOVED, undefined],
])('%s offers the current log only if it has found no earlier one', (typed, printed, fixed) => {
  expect(adviseOnPreviousLog(typed, printed)?.fixed).toBe(fixed);
});
