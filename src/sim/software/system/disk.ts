// The files of a machine or a container, read by its runtime or by a program on it.
import type { Context } from '../../kernel/actor.ts';
import type { RuntimeState } from '../../node/runtime/state.ts';
import { filesOfMachine } from '../../node/runtime/volumes.ts';
import { absolute } from '../../linux/files.ts';
import type { Files } from '../../linux/files.ts';
import type { ProgramProcess } from '../../linux/process.ts';

export interface Disk {
  /** Whether a path is tracked. Other paths in system directories only may exist. */
  has(path: string): boolean;
  read(path: string): string | undefined;
  /** Returns the paths of the `.conf` files in these directories, ordered by name. A later directory overrides an earlier one. */
  configsIn(...folders: readonly string[]): readonly string[];
}

export function diskOf(files: Files, atUs: number, resolve: (path: string) => string = (path) => path): Disk {
  return {
    has: (path) => files.isKnown(resolve(path), atUs),
    read: (path) => files.contentOf(resolve(path), atUs),
    configsIn(...folders) {
      const paths = new Map(
        folders.flatMap((folder) => files.list(resolve(folder), atUs).map((name) => [name, `${folder}/${name}`] as const)),
      );
      const names = [...paths.keys()].filter((name) => name.endsWith('.conf'));
      return names.sort().flatMap((name) => paths.get(name) ?? []);
    },
  };
}

export const machineDisk = (state: RuntimeState, ctx: Context): Disk =>
  diskOf(filesOfMachine(state, ctx), 0, (path) => `/host${absolute(path, '/')}`);

export const processDisk = ({ files, nowUs, folder }: ProgramProcess): Disk => diskOf(files, nowUs, (path) => absolute(path, folder));

/** Returns the trimmed lines of a configuration file that are neither empty nor comments. */
export const settingLines = (text = ''): readonly string[] =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => /^[^#;]/.test(line));

/** Looks a name up in /etc/hosts. Returns the name itself if it is not listed. */
export function resolveHost(disk: Disk, host: string): string {
  const entries = settingLines(disk.read('/etc/hosts')).map((line) => line.split(/\s+/));
  return entries.find(([address = '', ...names]) => names.includes(host) && !address.includes(':'))?.[0] ?? host;
}
