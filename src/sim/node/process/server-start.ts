// Starts the server of a catalogue image: it writes its files and binds its ports, or fails as the real program does.
import type { CatalogueImage } from '../../../catalog/images/catalogue.ts';
import type { ServerProcess } from '../../linux/process.ts';
import { isDemoApp } from './demo-apps.ts';
import { renderTemplates, runNginx } from './nginx/command.ts';
import { boundPorts, isConfigurationPath, loopbackOf, portFlag } from './server-ports.ts';
import { programOf } from './server-programs.ts';
import { bindPorts, hasKnownFiles, writeServerFiles } from './start-errors.ts';
import { installedShell } from '../software.ts';

/** Whether the catalogue knows the image, but its server only listens. */
export function onlyListens(image: CatalogueImage): boolean {
  if (image.actor || image.isStandIn) return false;
  const program = programOf(image);
  return image.isPlaceholder || program === 'kubernetes-zookeeper' || (image.bringsPrograms === true && !isDemoApp(image));
}

export const isOfficialNginx = (image: CatalogueImage): boolean => image.isOfficialNginx === true;

/** Runs the nginx image's entrypoint, or the command that replaces it. */
export function startNginx(words: readonly string[], process: ServerProcess, usesEntrypoint: boolean): number {
  const at = words.findIndex((word) => /(?:^|\/)nginx(?:-debug)?$/.test(word));
  if (usesEntrypoint) renderTemplates(process);
  return runNginx(at < 0 || words[at - 1] === '-p' ? ['-g', 'daemon off;', ...words] : words.slice(at + 1), process);
}

function noteUnsimulated(image: CatalogueImage, words: readonly string[], process: ServerProcess): void {
  if (image.actor || image.isStandIn) return;
  const { files, user, unsimulated, image: name } = process;
  const program = programOf(image);
  for (const { containerPath: path, accesses } of files.mounted) {
    const isNamed = words.some((word) => word.includes(path)) || path.endsWith('initdb.d');
    // Only the kubelet's volumes, such as ConfigMaps, have `accesses`.
    if (accesses && (isNamed || isConfigurationPath(path))) unsimulated.push({ kind: 'configuration', name: path });
  }
  const isRestricted = user.uid !== 0 || files.isReadOnly('/');
  if (image.isPlaceholder || program === 'gb-frontend' || (image.bringsPrograms && !isDemoApp(image)))
    unsimulated.push({ kind: 'program', name });
  else if (isRestricted && /nginx|echoserver|hpa-example|frontend/.test(program) && !hasKnownFiles(program) && image.ports.length > 0)
    unsimulated.push({ kind: 'restrictions', name });
}

/** Returns the exit code. A server that has started keeps its process running. */
export function startServer(image: CatalogueImage, words: readonly string[], process: ServerProcess): number {
  noteUnsimulated(image, words, process);
  const program = image.bringsPrograms && !isDemoApp(image) ? '' : programOf(image);
  const setup = { bound: boundPorts(image, words, process), loopback: loopbackOf(words) };
  // Before version 4 it starts without its database.
  const unconnected = program === 'mongo-express' && process.hasImageContents ? installedShell.get().connectToMongo(process) : undefined;
  const failure = unconnected ?? bindPorts(process, program, setup) ?? writeServerFiles(process, program);
  const port = image.bringsPrograms ? undefined : portFlag(words);
  if (failure === undefined) process.serve(port === undefined ? [] : [port], undefined, false, setup);
  return failure ?? 0;
}
