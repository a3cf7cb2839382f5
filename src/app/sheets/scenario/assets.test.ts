import { expect, test } from 'vitest';
import { placedAssets } from './assets.ts';

const FILES = ['assets/a.yaml', 'assets/run.sh', 'assets/app/b.yaml', 'step1.md'].map((path) => ({ name: `lab/${path}`, text: path }));

test.each([
  ['a.yaml', '~/', ['a.yaml']],
  ['app/b.yaml', '/root/k8s', ['k8s/b.yaml']],
  ['*.sh', '/usr/local/bin/', ['/usr/local/bin/run.sh']],
  ['app/**', '~', ['app/b.yaml']],
  ['**/*.yaml', '/tmp', ['/tmp/a.yaml', '/tmp/app/b.yaml']],
  ['(a.yaml', '~', []],
])('the asset %s with the target %s becomes %j', (file, target, names) => {
  expect(placedAssets([{ file, target }], 'lab', FILES).map(({ name }) => name)).toEqual(names);
});
