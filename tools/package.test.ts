import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

interface Manifest {
  readonly engines?: { readonly node?: string };
  readonly dependencies?: object;
}

const manifest = JSON.parse(readFileSync('package.json', 'utf8')) as Manifest;
const { packages } = JSON.parse(readFileSync('package-lock.json', 'utf8')) as { packages: Record<string, Manifest> };
const readme = readFileSync('README.md', 'utf8');
const OLDEST_NODE = [20, 19, 0];

/** Whether the oldest supported Node is in a range such as `^20.19.0 || >=22.12`. */
function allowsOldestNode(range: string): boolean {
  return range.split('||').some((alternative) =>
    [...alternative.matchAll(/([<>]=?|\^|~)?\s*v?(\d+(?:\.\d+)*)/g)].every(([, operator = '', version = '']) => {
      const differences = version.split('.').map((part, i) => (OLDEST_NODE[i] ?? 0) - Number(part));
      const order = differences.find((difference) => difference !== 0) ?? 0;
      if (operator === '^') return differences[0] === 0 && order >= 0;
      if (order === 0) return operator !== '<' && operator !== '>';
      return operator.startsWith(order > 0 ? '>' : '<');
    }),
  );
}

it('has no dependency that warns on the Node version in the README', () => {
  expect(['>=22', '>= 20.20', '^18 || ^22.12.0', '>=18 <20'].filter(allowsOldestNode)).toEqual([]);
  expect(manifest.engines?.node).toBe('>=20.19');
  expect(readme).toContain('20.19');
  expect(Object.keys(packages).filter((path) => !allowsOldestNode(packages[path]?.engines?.node ?? '*'))).toEqual([]);
});

it('has no runtime dependencies, because the package ships bundled', () => {
  expect(manifest.dependencies).toBeUndefined();
});

it('says in the README what the tests may download or install', () => {
  for (const name of ['Chromium', 'apt-get', 'kubectl', 'CHROMIUM_PATH', 'KUBECTL_PATH']) expect(readme).toContain(name);
});
