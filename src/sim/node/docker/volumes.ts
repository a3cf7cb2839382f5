// Files that cross a container's boundary: bind mounts, named volumes, `docker cp`, and the editor's files on the node.
import type { Context } from '../../kernel/actor.ts';
import type { ContainerConfig } from '../../wire/cri.ts';
import type { CopySource, VolumeBinding } from '../../wire/docker.ts';
import type { Mount } from '../../wire/files.ts';
import type { Login } from '../../wire/streams.ts';
import { machineFiles } from '../machine/files.ts';
import { environmentAt, recordAt } from '../runtime/host.ts';
import type { ContainerRecord, RuntimeState } from '../runtime/state.ts';
import { storeFileEvents } from '../runtime/volumes.ts';
import { ROOT_FILE, ROOT_PROGRAM } from '../shell/access.ts';
import { Files, HOST, absolute } from '../shell/files.ts';
import { HostedProcess } from '../shell/host.ts';
import { baseName, copyTo, packFiles, unpackFiles } from './files.ts';
import { isolatedHost } from './image-config.ts';
import { daemonError, updateDocker } from './state.ts';

/** The directory that holds the editor's files, in which the terminal's docker commands run. */
export const WORKSPACE = '/root/workspace';
const DAEMON = 'dockerd';

export const hostPathOf = ({ source }: VolumeBinding): string =>
  source.startsWith('/') ? source : `/var/lib/docker/volumes/${source}/_data`;

export function mountsOf({ args }: RuntimeState, volumes: readonly VolumeBinding[]): readonly Mount[] {
  return volumes.map((volume) => ({
    containerPath: volume.target,
    volume: HOST,
    subPath: hostPathOf(volume).slice(1),
    readOnly: volume.readOnly,
    files: machineFiles(args),
  }));
}

/** Calls `act` with the current files of a container or of the node, and stores its changes. */
function withFiles<T>(state: RuntimeState, record: ContainerRecord, ctx: Context, act: (files: Files) => T): T {
  const { mounts = [] } = environmentAt(state, record, false);
  const files = new Files({ mounts, volumes: state.volumes, by: DAEMON, startedUnixUs: ctx.unixUs, sinceUs: 0, nowUs: 0 });
  const result = act(files);
  if (files.made.length > 0) storeFileEvents(state, record, DAEMON, ctx.unixUs, files.made, ctx);
  return result;
}

function withNodeFiles(state: RuntimeState, ctx: Context, act: (files: Files) => void): void {
  const node = recordAt(state, HOST);
  if (node) withFiles(state, node, ctx, act);
}

/** Creates the directories that are missing. A new named volume starts with the files that the image has at its mount point. */
export function prepareVolumes(state: RuntimeState, volumes: readonly VolumeBinding[], config: ContainerConfig, ctx: Context): void {
  withNodeFiles(state, ctx, (files) => {
    for (const volume of volumes) {
      const path = hostPathOf(volume);
      const isNamed = path !== volume.source;
      if (isNamed ? files.isFolder(path, 0) : files.exists(path, 0)) continue;
      files.makeFolder(path, 0);
      const image = new HostedProcess(isolatedHost({ ...config, mounts: [] })).files;
      if (isNamed && image.isFolder(volume.target, 0)) unpackFiles(files, path, packFiles(image, volume.target, 0) ?? [], 0);
    }
  });
}

export function readFromContainer(state: RuntimeState, record: ContainerRecord, path: string, ctx: Context): CopySource {
  const files = withFiles(state, record, ctx, (all) => packFiles(all, absolute(path, '/'), 0));
  if (!files) throw daemonError(`Could not find the file ${path} in container ${record.container.name}`);
  return { name: baseName(path), files };
}

export function writeToContainer(state: RuntimeState, record: ContainerRecord, path: string, source: CopySource, ctx: Context): void {
  const problem = withFiles(state, record, ctx, (files) => copyTo(files, path, '/', source, 0));
  if (problem !== undefined) throw daemonError(problem);
}

/** The editor has no file modes, so scripts and files without an extension count as executable. */
const modeOf = (name: string, text: string): number =>
  text.startsWith('#!') || /(?:^|\/)[^./]+$|\.sh$/.test(name) ? ROOT_PROGRAM.mode : ROOT_FILE.mode;

/** Copies the editor's files to the node, and removes those that the editor no longer has. Files that containers wrote are kept. */
export function syncWorkspace(state: RuntimeState, editorFiles: NonNullable<Login['docker']>['files'], ctx: Context): void {
  withNodeFiles(state, ctx, (files) => {
    files.makeFolder(WORKSPACE, 0);
    if (!editorFiles) return;
    const packed = editorFiles.map(({ name, text }) => ({ path: absolute(name, '/').slice(1), content: text, mode: modeOf(name, text) }));
    const paths = packed.map(({ path }) => path);
    for (const path of state.docker.workspace) if (!paths.includes(path)) files.remove(`${WORKSPACE}/${path}`, 0);
    const changed = packed.filter(({ path, content }) => path !== '' && files.contentOf(`${WORKSPACE}/${path}`, 0) !== content);
    unpackFiles(files, WORKSPACE, changed, 0);
    updateDocker(state, { workspace: paths });
  });
}
