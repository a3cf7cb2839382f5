import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

interface Manifest {
  readonly engines?: { readonly node?: string };
  readonly dependencies?: object;
  readonly optionalDependencies?: object;
  readonly integrity?: string;
}

const manifest = JSON.parse(readFileSync('package.json', 'utf8')) as Manifest;
const { packages } = JSON.parse(readFileSync('package-lock.json', 'utf8')) as { packages: Record<string, Manifest> };
const readme = readFileSync('README.md', 'utf8');

const OLDEST_NODE = '26.0.0';

/** Whether a version of Node is in a range such as `^20.19.0 || >=22.12`. */
function allows(range: string, node: string): boolean {
  const parts = node.split('.').map(Number);
  return range.split('||').some((alternative) =>
    [...alternative.matchAll(/([<>]=?|\^|~)?\s*v?(\d+(?:\.\d+)*)/g)].every(([, operator = '', version = '']) => {
      const differences = version.split('.').map((part, i) => (parts[i] ?? 0) - Number(part));
      const order = differences.find((difference) => difference !== 0) ?? 0;
      if (operator === '^') return differences[0] === 0 && order >= 0;
      if (order === 0) return operator !== '<' && operator !== '>';
      return operator.startsWith(order > 0 ? '>' : '<');
    }),
  );
}

it('admits the versions of Node that the README names, and no others', () => {
  const admitted = ['24.13.0', '25.9.0', OLDEST_NODE, '27.0.0'].filter((node) => allows(manifest.engines?.node ?? '*', node));

  expect(admitted).toEqual([OLDEST_NODE, '27.0.0']);
  expect(readme).toContain('26 or newer');
});

it('has no dependency that warns on the oldest supported Node', () => {
  expect(Object.keys(packages).filter((path) => !allows(packages[path]?.engines?.node ?? '*', OLDEST_NODE))).toEqual([]);
});

// npm leaves out the optional packages that its registry lacks, and `npm ci` then rejects the lock file on every machine.
it("locks every platform's packages", () => {
  const missing = Object.entries(packages).flatMap(([path, { optionalDependencies = {} }]) =>
    Object.keys(optionalDependencies).filter((name) => !packages[`node_modules/${name}`] && !packages[`${path}/node_modules/${name}`]),
  );
  expect(missing).toEqual([]);
});

it('has an integrity hash for every locked package', () => {
  expect(Object.keys(packages).filter((path) => path !== '' && !packages[path]?.integrity)).toEqual([]);
});

it('has no runtime dependencies, because the package ships bundled', () => {
  expect(manifest.dependencies).toBeUndefined();
});

it('says what the tests may download or install', () => {
  const contributing = readFileSync('CONTRIBUTING.md', 'utf8');

  expect(readme).toContain('installs Chromium');
  for (const name of ['Chromium', 'apt-get', 'kubectl', 'CHROMIUM_PATH', 'KUBECTL_PATH']) expect(contributing).toContain(name);
});
