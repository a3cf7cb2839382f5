// Helpers with which the servers read their command lines.
import { ENTRYPOINT } from '#lib/catalog/images/catalogue.ts';
import type { ServerProcess } from '../../linux/process.ts';
import type { StartMode } from '../../node/process/image-software.ts';

/** The options that move a server's port, its address or its data. These have an effect here. */
const SIMULATED_OPTION = /^--(?:port|bind[\w-]*|datadir|dbpath)$/;

const isProgram = (word: string | undefined, name: string): boolean => `/${word}`.endsWith(`/${name}`);

export const usesEntrypoint = ([first]: readonly string[]): boolean => isProgram(first, ENTRYPOINT);

/** Returns the words that reach a server. `docker-entrypoint.sh postgres -N 50` and `docker-entrypoint.sh -N 50` both give `-N 50`. */
export function argumentsOf(server: string, argv: readonly string[]): readonly string[] {
  const hasBothNames = usesEntrypoint(argv) && isProgram(argv[1], server);
  return argv.slice(hasBothNames ? 2 : 1);
}

/** The official images bring no configuration files, but a volume, a build or an earlier program may have. */
export function hasSettingsFile(path: string, { files, nowUs, guessed }: ServerProcess): boolean {
  if (files.isMounted(path) || guessed !== undefined) return files.exists(path, nowUs);
  return files.isKnown(path, nowUs);
}

/** Records a setting that the server is only assumed to accept. */
export function assumeSetting(name: string, { unsimulated }: ServerProcess): void {
  unsimulated.push({ kind: 'configuration', name });
}

/** For a server whose options are not checked. */
export function assumeOptions(argv: readonly string[], process: ServerProcess): StartMode {
  const options = argv.filter((word) => word.startsWith('-')).map((word) => word.replace(/[= ].*/s, ''));
  for (const name of options) if (!SIMULATED_OPTION.test(name)) assumeSetting(name, process);
  return 'foreground';
}
