import { expect, test } from 'vitest';
import { withFieldValue } from './fields.ts';

const HEADER = 'kind: Pod\nmetadata: {name: web}\n';
const POLICY = 'spec.containers[name="main"].imagePullPolicy';

const withValue = (spec: string, path: string): string | undefined =>
  withFieldValue(HEADER + spec, { key: '', kind: 'Pod', namespace: 'default', name: 'web', path }, 'Never')?.slice(HEADER.length);

test('a missing field is added below the key of its parent', () => {
  expect(withValue('spec: # mine\r\n\r\n    nodeName: a\r\n', 'spec.restartPolicy')).toBe(
    'spec: # mine\r\n    restartPolicy: Never\r\n\r\n    nodeName: a\r\n',
  );
});

test('a missing field is added below the first line of a list entry', () => {
  expect(withValue('spec:\n  containers:\n  - name: main\n    image: a\n', POLICY)).toBe(
    'spec:\n  containers:\n  - name: main\n    imagePullPolicy: Never\n    image: a\n',
  );
});

test.each([
  ['in flow style', 'spec: {nodeName: a}\n', 'spec.restartPolicy'],
  ['missing', 'spec:\n  nodeName: a\n', POLICY],
  ['an entry that begins with a block', 'spec:\n  containers:\n  - args:\n    - a\n    name: main\n', POLICY],
])('nothing is added if the parent is %s', (_, spec, path) => {
  expect(withValue(spec, path)).toBeUndefined();
});

test.each([
  ['data:\n  pin: abcd # mine\n', 'stringData:\n  pin: abcd # mine\n'],
  ['data: {pin: abcd}\n', 'stringData: {pin: abcd}\n'],
  ['data:\n  user: YQ==\n  pin: abcd\n', 'stringData:\n  pin: abcd\ndata:\n  user: YQ==\n'],
  ['data:\n  pin: abcd\nstringData:\n    user: a\n', 'stringData:\n    pin: abcd\n    user: a\n'],
  ['stringData:\n  pin: abcd\n', 'stringData:\n  pin: abcd\n'],
  ['data: {user: YQ==, pin: abcd}\n', undefined],
])('an entry of a Secret moves to stringData: %j', (before, after) => {
  const header = 'apiVersion: v1\nkind: Secret\nmetadata:\n  name: login\n';
  const field = { key: '', kind: 'Secret', namespace: 'default', name: 'login', path: 'data["pin"]', movesToStringData: true };

  expect(withFieldValue(header + before, field, 'abcd')?.replace(header, '')).toBe(after);
});
