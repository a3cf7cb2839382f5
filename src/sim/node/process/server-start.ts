// Starts the server of a catalogue image: it writes its files and binds its ports, or fails as the real program does.
import type { CatalogueImage } from '#lib/catalog/images/entry.ts';
import type { ServerProcess } from '../../linux/process.ts';
import { isApproximate, serverOf } from './image-software.ts';
import { boundPorts, isConfigurationPath, loopbackOf, portFlag } from './server-ports.ts';
import { bindPorts, writeServerFiles } from './start-errors.ts';

const isPlaceholder = (image: CatalogueImage): boolean => image.isPlaceholder === true || isApproximate(image);

/** Whether none of the work of an image's own program is simulated. */
export const hasUnknownProgram = (image: CatalogueImage): boolean => !image.actor && isPlaceholder(image);

/** Whether the catalogue knows the image, but its server only listens. */
export function onlyListens(image: CatalogueImage): boolean {
  if (image.actor || image.isStandIn) return false;
  return isPlaceholder(image) || serverOf(image).onlyListens === true;
}

function noteUnsimulated(image: CatalogueImage, words: readonly string[], process: ServerProcess): void {
  if (image.actor || image.isStandIn) return;
  const { files, user, unsimulated, image: name } = process;
  for (const { containerPath: path, accesses } of files.mounted) {
    const isNamed = words.some((word) => word.includes(path)) || path.endsWith('initdb.d');
    // Only the kubelet's volumes, such as ConfigMaps, have `accesses`.
    if (accesses && (isNamed || isConfigurationPath(path))) unsimulated.push({ kind: 'configuration', name: path });
  }
  const isRestricted = user.uid !== 0 || files.isReadOnly('/');
  if (isPlaceholder(image)) unsimulated.push({ kind: 'program', name });
  else if (isRestricted && image.writesUnknownFiles) unsimulated.push({ kind: 'restrictions', name });
}

/** Returns the exit code. A server that has started keeps its process running. `argv` also has the program that has received the `words`. */
export function startServer(image: CatalogueImage, words: readonly string[], process: ServerProcess, argv: readonly string[]): number {
  noteUnsimulated(image, words, process);
  if (hasUnknownProgram(image)) process.files.markUnknownWriter(process.image, process.nowUs);
  const server = isApproximate(image) ? undefined : serverOf(image);

  const start = process.checksServers ? server?.readSettings?.(argv, process) : undefined;
  if (typeof start === 'object') {
    process.emit(`${start.lines.join('\n')}\n`, 'err');
    return start.exitCode;
  }

  const setup = { bound: boundPorts(image, words, process), loopback: loopbackOf(words) };
  const failure = server?.prepare?.(process) ?? bindPorts(process, setup, server?.bindError) ?? writeServerFiles(process, server?.writes);
  const port = image.bringsPrograms ? undefined : portFlag(words);
  if (failure === undefined) process.serve(port === undefined ? [] : [port], undefined, start === 'background', setup);
  return failure ?? 0;
}
