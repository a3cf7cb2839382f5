// The daemon's access to the files of the node and of its containers, and the copy of the editor's files on the node.
import type { Context } from '../../kernel/actor.ts';
import { WORKSPACE } from '../../wire/docker.ts';
import type { Login } from '../../wire/streams.ts';
import { environmentAt, recordAt } from '../../node/runtime/host.ts';
import type { ContainerRecord, RuntimeState } from '../../node/runtime/state.ts';
import { storeFileEvents } from '../../node/runtime/volumes.ts';
import { ROOT_FILE, ROOT_PROGRAM } from '../../linux/access.ts';
import { Files, HOST, absolute } from '../../linux/files.ts';
import { unpackFiles } from './files.ts';
import { updateDocker } from '../../node/runtime/docker-state.ts';

const DAEMON = 'dockerd';
/** The usual names of text files without an extension. */
const DOCUMENT = /(?:^|\/)(?:\w+file|README|LICENSE)$/;

/** Calls `act` with the current files of a container or of the node, and stores its changes. */
export function withFiles<T>(state: RuntimeState, record: ContainerRecord, ctx: Context, act: (files: Files) => T): T {
  const { mounts = [] } = environmentAt(state, record, false);
  const files = new Files({ mounts, volumes: state.volumes, by: DAEMON, startedUnixUs: ctx.unixUs, sinceUs: 0, nowUs: 0 });
  const result = act(files);
  if (files.made.length > 0) storeFileEvents(state, record, DAEMON, ctx.unixUs, files.made, ctx);
  return result;
}

export function withNodeFiles(state: RuntimeState, ctx: Context, act: (files: Files) => void): void {
  const node = recordAt(state, HOST);
  if (node) withFiles(state, node, ctx, act);
}

/** The editor has no file modes, so scripts and files without an extension count as executable. */
function modeOf(name: string, text: string): number {
  const isDocument = DOCUMENT.test(name);
  return text.startsWith('#!') || (/(?:^|\/)[^./]+$|\.sh$/.test(name) && !isDocument) ? ROOT_PROGRAM.mode : ROOT_FILE.mode;
}

/**
 * Copies the editor's files to the node, and removes those that the editor no longer has. Files that containers wrote are kept. A name that
 * ends with a slash is a directory.
 */
export function syncWorkspace(
  state: RuntimeState,
  editorFiles: NonNullable<Login['docker']>['files'] | undefined,
  ctx: Context,
  fileMode = modeOf,
): void {
  withNodeFiles(state, ctx, (files) => {
    files.makeFolder(WORKSPACE, 0);
    if (!editorFiles) return;
    const isFolder = ({ name }: { readonly name: string }): boolean => name.endsWith('/');
    for (const { name } of editorFiles.filter(isFolder)) files.makeFolder(WORKSPACE + absolute(name, '/'), 0);
    const packed = editorFiles
      .filter((file) => !isFolder(file))
      .map(({ name, text }) => ({ path: absolute(name, '/').slice(1), content: text, mode: fileMode(name, text) }));
    const paths = packed.map(({ path }) => path);
    for (const path of state.docker.workspace) if (!paths.includes(path)) files.remove(`${WORKSPACE}/${path}`, 0);
    const changed = packed.filter(({ path, content }) => path !== '' && files.contentOf(`${WORKSPACE}/${path}`, 0) !== content);
    unpackFiles(files, WORKSPACE, changed, 0);
    updateDocker(state, { workspace: paths });
  });
}
