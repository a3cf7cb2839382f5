// A server that is asked for its version or its help prints that and exits. Its entrypoint checks nothing first.
import { ASSUMES_SUCCESS, DOES_NOT_SIMULATE } from '#lib/kubernetes/messages/phrases.ts';
import type { CatalogueImage } from '#lib/catalog/images/entry.ts';
import { lastPartOf, versionNumberOf } from '#lib/catalog/images/reference.ts';

const QUERY_FLAGS: ReadonlySet<string> = new Set(['--version', '-V', '--help']);

/** The text before the version number, by program. */
const VERSION_TITLES: ReadonlyMap<string, string> = new Map([
  ['postgres', 'postgres (PostgreSQL) '],
  ['mysqld', 'mysqld  Ver '],
  ['mariadbd', 'mariadbd  Ver '],
  ['mongod', 'db version v'],
  ['redis-server', 'Redis server v='],
  ['nginx', 'nginx version: nginx/'],
  ['memcached', 'memcached '],
]);

/** Returns the line that a server prints in place of starting, or undefined if it starts. The version is that of the tag in `name`. */
export function queryOutput(image: CatalogueImage, name: string, words: readonly string[]): string | undefined {
  const flag = words.find((word) => QUERY_FLAGS.has(word) || (word === '-v' && image.isOfficialNginx));
  if (flag === undefined || image.isStandIn) return undefined;

  const program = image.serverCommands?.[0] ?? lastPartOf(image.repository);
  const title = VERSION_TITLES.get(program);
  const version = versionNumberOf(name);
  if (flag !== '--help' && title !== undefined && version !== undefined) return `${title}${version}\n`;
  return `${program} ${flag}: ${DOES_NOT_SIMULATE} ${ASSUMES_SUCCESS}.\n`;
}
