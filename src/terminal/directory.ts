// The terminal's file system. Its files are the editor's tabs: `web.yaml` is in the home directory, and `/tmp/a` where its name says.
// A folder exists if it contains a file or if mkdir has made it.
import type { FileText } from '../protocol/index.ts';
import type { Files } from './files.ts';

export const HOME = '/home/student';
/** kubectl keeps this file itself, so it is not a tab. */
export const KUBECONFIG_FILE = `${HOME}/.kube/config`;

/** File system state that the tabs cannot hold. All paths are absolute. */
export class FileAttributes {
  readonly folders = new Set([HOME, '/tmp']);
  readonly executables = new Set<string>();
}

/** A file cannot be written. */
export class FileError extends Error {
  readonly reason: 'isFolder' | 'kubeconfig';

  constructor(path: string, reason: FileError['reason']) {
    super(path);
    this.reason = reason;
  }
}

function resolve(from: string, path: string): string {
  const expanded = path.replace(/^~(?=\/|$)/, HOME);
  const parts: string[] = [];
  for (const part of (expanded.startsWith('/') ? expanded : `${from}/${expanded}`).split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return `/${parts.join('/')}`;
}

/** Returns the rest of an absolute path that lies below a folder. */
export function pathBelow(folder: string, path: string): string | undefined {
  const start = folder === '/' ? folder : `${folder}/`;
  return path !== folder && path.startsWith(start) ? path.slice(start.length) : undefined;
}

export const baseName = (path: string): string => /([^/]*)\/*$/.exec(path)?.[1] ?? '';

/** The tabs as seen from one directory. Paths may be relative to it, absolute, or begin with `~`. */
export class Directory implements Files {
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
    return resolve(this.path, path);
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

  /** The sorted names of a folder's files and folders. */
  namesIn(path: string): readonly string[] {
    const folder = this.absolute(path);
    const paths = [...this.placed().map(({ name }) => name), ...this.attributes.folders];
    return [...new Set(paths.flatMap((each) => pathBelow(folder, each)?.split('/', 1) ?? []))].toSorted();
  }

  read(path: string): string | undefined {
    const place = this.absolute(path);
    return (place === KUBECONFIG_FILE ? this.kubeconfig : undefined) ?? this.tabAt(place)?.text;
  }

  isFolder(path: string): boolean {
    return path !== '' && (this.attributes.folders.has(this.absolute(path)) || this.namesIn(path).length > 0);
  }

  exists(path: string): boolean {
    return this.read(path) !== undefined || this.isFolder(path);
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
    for (const paths of [folders, executables]) for (const each of paths) if (isGone(each)) paths.delete(each);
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
