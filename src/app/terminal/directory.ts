// The terminal's file system. Its files are the editor's tabs: `web.yaml` is in the home directory, and `/tmp/a` where its name says.
// A folder exists if it contains a file or if mkdir has made it.
import { bytesOfText } from '#lib/base/byte-text.ts';
import { DEFAULT_HOSTS, HOSTS_FILE } from '#lib/base/hosts-file.ts';
import type { FileText } from '#protocol/index.ts';
import type { FileSystem } from '#lib/shell/file-system.ts';
import { absolute } from '#lib/shell/paths.ts';
import type { Files } from './files.ts';
import { withinLimit } from './limits.ts';

export const HOME = '/home/student';
export const ROOT_HOME = '/root';
/** kubectl keeps this file itself, so it is not a tab. */
export const KUBECONFIG_FILE = `${HOME}/.kube/config`;

/** File system state that the tabs cannot hold. All paths are absolute. */
export class FileAttributes {
  readonly folders = new Set([HOME, '/tmp']);
  /** Whether a file may be executed, for those whose mode has been set. */
  readonly executables = new Map<string, boolean>();
  /** `/root` is another name of the home directory, for instructions that were written for the user root. */
  isRootAtHome = false;
}

/** A file cannot be written. */
export class FileError extends Error {
  readonly reason: 'isFolder' | 'kubeconfig';

  constructor(path: string, reason: FileError['reason']) {
    super(path);
    this.reason = reason;
  }
}

const resolve = (from: string, path: string): string => absolute(path.replace(/^~(?=\/|$)/, HOME), from);

/** Returns the rest of an absolute path that lies below a folder. */
export function pathBelow(folder: string, path: string): string | undefined {
  const start = folder === '/' ? folder : `${folder}/`;
  return path !== folder && path.startsWith(start) ? path.slice(start.length) : undefined;
}

/** The tabs as seen from one directory. Paths may be relative to it, absolute, or begin with `~`. */
export class Directory implements Files, FileSystem {
  readonly path: string;
  readonly attributes: FileAttributes;
  private readonly tabs: Files;
  /** The text of the default kubeconfig, for a command that reads it. */
  private readonly kubeconfig: string | undefined;

  constructor(tabs: Files, path: string, attributes: FileAttributes, kubeconfig?: string) {
    this.tabs = tabs;
    this.path = path;
    this.attributes = attributes;
    this.kubeconfig = kubeconfig;
  }

  get home(): Directory {
    return new Directory(this.tabs, HOME, this.attributes);
  }

  withKubeconfig(text: string): Directory {
    return new Directory(this.tabs, this.path, this.attributes, text);
  }

  absolute(path: string): string {
    const place = resolve(this.path, path);
    const isInRootHome = place === ROOT_HOME || pathBelow(ROOT_HOME, place) !== undefined;
    return this.attributes.isRootAtHome && isInRootHome ? HOME + place.slice(ROOT_HOME.length) : place;
  }

  /** The name of the tab that has, or would have, this path. The home directory itself is `.`. */
  tabName(path: string): string {
    const place = this.absolute(path);
    return this.tabAt(place)?.name ?? (place === HOME ? '.' : (pathBelow(HOME, place) ?? place));
  }

  /** Every file. Those below this directory have relative names, the others absolute ones. */
  all(): readonly FileText[] {
    return this.placed().map(({ name, text }) => ({ name: pathBelow(this.path, name) ?? name, text }));
  }

  /** The files below a folder, named relative to it. */
  filesBelow(path: string): readonly FileText[] {
    const folder = this.absolute(path);
    return this.placed().flatMap(({ name, text }) => {
      const rest = pathBelow(folder, name);
      return rest === undefined ? [] : [{ name: rest, text }];
    });
  }

  namesIn(path: string): readonly string[] {
    const folder = this.absolute(path);
    const paths = [...this.placed().map(({ name }) => name), ...this.attributes.folders];
    return [...new Set(paths.flatMap((each) => pathBelow(folder, each)?.split('/', 1) ?? []))].toSorted();
  }

  below(path: string): readonly string[] {
    return this.namesIn(path).flatMap((name) => {
      const inner = absolute(name, this.absolute(path));
      return [inner, ...this.below(inner)];
    });
  }

  longListing(folder: string | undefined, names: readonly string[]): string {
    const lineOf = (name: string): string => {
      const path = folder === undefined ? name : `${folder}/${name}`;
      const text = this.read(path);
      const mode = text === undefined ? 'drwxr-xr-x' : this.isExecutable(path) ? '-rwxr-xr-x' : '-rw-r--r--';
      return `${mode} 1 student student ${String(text === undefined ? 4096 : bytesOfText(text).length).padStart(5)} ${name}\n`;
    };
    return names.map(lineOf).join('');
  }

  read(path: string): string | undefined {
    const place = this.absolute(path);
    const text = (place === KUBECONFIG_FILE ? this.kubeconfig : undefined) ?? this.tabAt(place)?.text;
    return text ?? (place === HOSTS_FILE ? DEFAULT_HOSTS : undefined);
  }

  isFolder(path: string): boolean {
    return path !== '' && (this.attributes.folders.has(this.absolute(path)) || this.namesIn(path).length > 0);
  }

  exists(path: string): boolean {
    return this.read(path) !== undefined || this.isFolder(path);
  }

  isEmpty(path: string): boolean {
    return this.namesIn(path).length === 0;
  }

  /** A browser does not pass on a file's mode, so a first line such as `#!/bin/sh` stands for the permission. */
  isExecutable(path: string): boolean {
    return this.isFolder(path) || (this.attributes.executables.get(this.absolute(path)) ?? this.read(path)?.startsWith('#!') ?? false);
  }

  // Every file is known and belongs to the user, none is a link, and a new file brings its folders with it.
  readonly isKnown = (path: string): boolean => this.exists(path);
  readonly surelyExists = this.isKnown;
  readonly mayBeFolder = (): boolean => true;
  readonly hasParent = (): boolean => true;
  readonly mayRead = (): boolean => true;
  readonly isLink = (): boolean => false;
  readonly hiddenNamesIn = (): readonly string[] => [];
  readonly writeError = (): undefined => undefined;
  readonly renameError = (): undefined => undefined;

  makeFolder(path: string): void {
    this.attributes.folders.add(this.absolute(path));
  }

  /** Keeps only the owner's permission to execute. */
  changeMode(path: string, change: (mode: number) => number): undefined {
    const mode = change(this.isExecutable(path) ? 0o755 : 0o644);
    this.attributes.executables.set(this.absolute(path), (mode & 0o100) !== 0);
    return undefined;
  }

  /** Throws FileError. */
  copy(from: string, to: string): void {
    const text = this.read(from);
    if (text === undefined) this.makeFolder(to);
    else this.write(to, text);
    if (this.attributes.executables.get(this.absolute(from))) this.changeMode(to, () => 0o755);
  }

  /** Throws FileError and LimitError. */
  writeOutput(path: string, text: string, appends: boolean): void {
    if (!path.startsWith('/dev/')) this.write(path, withinLimit((appends ? (this.read(path) ?? '') : '') + text));
  }

  /** Throws FileError. */
  write(path: string, text: string): void {
    this.tabs.write(this.writableName(path), text);
  }

  /** Throws FileError. */
  open(path: string): void {
    this.tabs.open(this.writableName(path));
  }

  /** Removes a file, or a folder with its contents. The folder that contains it stays. */
  remove(path: string): void {
    const place = this.absolute(path);
    const isGone = (each: string): boolean => each === place || pathBelow(place, each) !== undefined;
    for (const { name } of this.tabs.all()) if (isGone(resolve(HOME, name))) this.tabs.remove(name);
    const { folders, executables } = this.attributes;
    for (const paths of [folders, executables]) for (const each of paths.keys()) if (isGone(each)) paths.delete(each);
    folders.add(resolve(place, '..')).add(HOME);
  }

  private placed(): readonly FileText[] {
    return this.tabs.all().map(({ name, text }) => ({ name: resolve(HOME, name), text }));
  }

  private tabAt(place: string): FileText | undefined {
    return this.tabs.all().find(({ name }) => resolve(HOME, name) === place);
  }

  private writableName(path: string): string {
    if (this.absolute(path) === KUBECONFIG_FILE) throw new FileError(path, 'kubeconfig');
    if (this.read(path) === undefined && this.isFolder(path)) throw new FileError(path, 'isFolder');
    return this.tabName(path);
  }
}
