// Makes discovery.json: the served groups and resources, and the names of the health checks.
import { apiVersionOf } from '#sim/api/meta.ts';
import type { Group, ResourceEntry } from '#sim/apiserver/catalog.ts';
import { differingFields } from '../differing-fields.ts';
import { type DataDifference, type DataFile, type ReadPath, block, jsonLines, listDifferences, pairBy, readJson } from './data-file.ts';

interface DiscoveryData {
  readonly groups: readonly Group[];
  readonly checks: readonly string[];
  readonly resources: Readonly<Record<string, readonly ResourceEntry[]>>;
}

interface ApiGroup {
  readonly name: string;
  readonly versions: readonly { readonly version: string }[];
}

/** `healthChecks` in the simulator's discovery.ts adds these, because not every endpoint has them. */
const ENDPOINT_CHECKS: ReadonlySet<string> = new Set(['etcd', 'loopback-serving-certificate']);

async function readGroups(get: ReadPath): Promise<readonly Group[]> {
  const core = await readJson<Pick<Group, 'versions'>>(get, '/api');
  const { groups } = await readJson<{ readonly groups: readonly ApiGroup[] }>(get, '/apis');
  const named = groups.map(({ name, versions }) => ({ name, versions: versions.map(({ version }) => version) }));
  return [{ name: '', versions: core.versions }, ...named];
}

/** Reads lines such as `[+]ping ok`. */
async function readChecks(get: ReadPath): Promise<readonly string[]> {
  const lines = (await get('/livez?verbose')).matchAll(/^\[\+\](\S+) ok$/gm);
  return [...lines].map(([, name = '']) => name).filter((name) => !ENDPOINT_CHECKS.has(name));
}

const groupVersionsOf = (groups: readonly Group[]): readonly string[] =>
  groups.flatMap(({ name, versions }) => versions.map((version) => apiVersionOf(name, version)));

function formatGroup({ name, versions }: Group): string {
  return `{"name": "${name}", "versions": [${versions.map((version) => `"${version}"`).join(', ')}]}`;
}

function resourceDifferences(committed: DiscoveryData, fresh: DiscoveryData): readonly DataDifference[] {
  const entriesOf = ({ resources }: DiscoveryData): readonly (ResourceEntry & { readonly groupVersion: string })[] =>
    Object.entries(resources).flatMap(([groupVersion, entries]) => entries.map((entry) => ({ ...entry, groupVersion })));

  return pairBy(entriesOf(committed), entriesOf(fresh), ({ groupVersion, name }) => `${groupVersion} ${name}`).flatMap((pair) => {
    const place = { kind: (pair.committed ?? pair.fresh)?.kind ?? '', step: pair.key };
    if (!pair.committed || !pair.fresh)
      return { ...place, field: '(resource)', recorded: pair.committed && 'served', new: pair.fresh && 'served' };
    return differingFields(pair.committed, pair.fresh).map((each) => ({ ...each, ...place, field: `(${each.field})` }));
  });
}

export const discoveryFile: DataFile<DiscoveryData> = {
  path: 'src/sim/apiserver/data/discovery.json',

  async read(get) {
    const groups = await readGroups(get);
    const [core = '', ...named] = groupVersionsOf(groups);

    const resources: Record<string, readonly ResourceEntry[]> = {};
    for (const groupVersion of [core, ...named.sort()]) {
      const path = `${groupVersion === core ? '/api' : '/apis'}/${groupVersion}`;
      resources[groupVersion] = (await readJson<{ readonly resources: readonly ResourceEntry[] }>(get, path)).resources;
    }
    return { groups, checks: await readChecks(get), resources };
  },

  format({ groups, checks, resources }) {
    const lists = Object.entries(resources).map(([groupVersion, entries]) => `"${groupVersion}": ${jsonLines(entries, 2)}`);
    const members = [
      `"groups": ${block(['[', ']'], groups.map(formatGroup), 1)}`,
      `"checks": ${jsonLines(checks, 1)}`,
      `"resources": ${block(['{', '}'], lists, 1)}`,
    ];
    return `${block(['{', '}'], members, 0)}\n`;
  },

  compare: (committed, fresh) => [
    ...listDifferences({ kind: 'APIGroupList', field: 'groups' }, groupVersionsOf(committed.groups), groupVersionsOf(fresh.groups)),
    ...listDifferences({ kind: '/livez', field: 'checks' }, committed.checks, fresh.checks),
    ...resourceDifferences(committed, fresh),
  ],
};
