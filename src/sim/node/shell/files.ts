// Files as the processes of a container find them: those of its own layer and of the volumes that are mounted in it. Only what
// somebody made, changed or took away is known. What an image brought is taken to be there, with nothing to be read from it.

import { formatTime } from '../../../base/time.ts';
import type { Access, FileEvent, Mount, UserView } from '../../wire/files.ts';
import { NO_FILES, inOrder, sizeOf } from '../../wire/files.ts';
import { OPEN_FOLDER, ROOT_FILE, ROOT_FOLDER, ROOT_PROGRAM, ROOT_USER, allows, newAccess } from './access.ts';
export const NO_VOLUMES: readonly string[] = [];

/** A file that a mount brings along. */
export function fileFromStart(path: string, content: string | undefined): FileEvent {
  return { volume: '', path, unixUs: 0, is: 'file', content, adds: false, by: '' };
}

/** The volume of the machine's own files, of which hostPath shows a part. */
export const HOST = '/';

/** How a process sees files. */
export interface FileView {
  readonly mounts: readonly Mount[];
  readonly volumes: { get(volume: string): readonly FileEvent[] | undefined };
  readonly by: string;
  /** The times that it names count from then on, in microseconds since 1970. */
  readonly startedUnixUs: number;
  /** Where the container's processes begin: made for them, unless the image has it. */
  readonly folder?: string;
  /** Whose files it makes; absent: root's. */
  readonly user?: UserView;
  /** What it did later than that is worked out anew. */
  readonly sinceUs: number;
  readonly nowUs: number;
}

/** So much is worked out ahead of what a process does to files. */
const EVENTS_MAX = 400;
/** Of an image, and of a machine, these are folders. */
const FOLDERS =
  /^(?:(?:bin|dev|etc|home|lib|lib64|media|mnt|opt|proc|root|run|sbin|srv|sys|tmp|usr|var)?|usr\/(?:bin|lib|local|sbin|share)|usr\/share\/nginx(?:\/html)?|usr\/local\/(?:bin|lib|apache2(?:\/htdocs)?)|var\/(?:cache|lib|log|run|spool|tmp|www(?:\/html)?)|etc\/nginx(?:\/conf\.d)?)$/;
/** Nobody changes these, and `tail -f /dev/null` waits for nothing. */
const OF_KERNEL = /^(?:dev|proc|sys)(?:\/|$)/;
const EMPTY_IN_IMAGE = /^(?:tmp|run|var\/run|root|home|mnt|media|srv|data)\//;
const SYSTEM_FILES = {
  busybox: /^(?:bin|dev|lib\w*|proc|sys|usr\/s?bin)\//,
  public: /^(?:bin|boot|dev|etc|lib\w*|opt|proc|sbin|sys|usr|var)\//,
};
/** What other images have at their top. */
const NOT_IN_BUSYBOX = /^(?:media|mnt|opt|sbin|srv)$/;
const FULL_ON_MACHINE = /^(?:bin|boot|dev|etc|lib|lib64|proc|run|sbin|sys|usr|var)\//;
/** A file system of its own in each container. */
const SHARED_MEMORY = '/dev/shm/';
/** Everybody may write there. */
const OPEN_TO_ALL = /^(?:var\/)?tmp$/;
const ROOT = ['bin', 'dev', 'etc', 'home', 'proc', 'root', 'sys', 'tmp', 'usr', 'var'];

/** The folder that the kubelet publishes, and the link to it. */
const PUBLISHED = /^\.\.(?:data|\d{4}_[\d_.]+)(?:\/|$)/;

/** `/a/../b/` as `/b`, from a folder. */
export function absolute(path: string, from: string): string {
  const parts: string[] = [];
  for (const part of (path.startsWith('/') ? path : `${from}/${path}`).split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return `/${parts.join('/')}`;
}

function isWithin(path: string, folder: string): boolean {
  return folder === '' || folder === '/' || path === folder || path.startsWith(`${folder}/`);
}

/** Of events in their order, the index of the last that has happened by then; -1 if none has. */
function lastUntil(events: readonly FileEvent[], untilUnixUs: number): number {
  let [from, to] = [0, events.length];
  while (from < to) {
    const middle = (from + to) >> 1;
    if ((events[middle]?.unixUs ?? 0) <= untilUnixUs) from = middle + 1;
    else to = middle;
  }
  return from - 1;
}

/** Where a path leads. */
interface Place {
  readonly mount: Mount;
  readonly inside: string;
}

const isLayer = ({ containerPath }: Mount): boolean => containerPath === '/';

export class Files {
  /** By the process that asks. */
  readonly made: FileEvent[] = [];
  private readonly view: FileView;
  /** The folders that a container has whatever its image is. */
  private readonly madeFolders: readonly string[];
  private ahead = 0;
  /** What is done until then has been done before, and is known. */
  settledUs = -1;
  private readonly looked = new Set<string>();
  /** The last file that was read, up to one of its events: whoever follows a long log reads it again and again. */
  private read: { readonly history: readonly FileEvent[]; readonly last: number; readonly text: string } | undefined;
  /** By volume and path, each in the order of time. */
  private readonly histories = new Map<string, Map<string, FileEvent[]>>();

  constructor(view: FileView) {
    this.view = view;
    this.madeFolders = [...view.mounts.map(({ containerPath }) => containerPath), absolute(view.folder ?? '', '/')];
  }

  /** Volumes in which it has looked for something. */
  get reads(): readonly string[] {
    return this.looked.size === 0 ? NO_VOLUMES : [...this.looked];
  }

  /** Another process beside this one gets as far. */
  renew(): void {
    this.ahead = 0;
  }

  /** Nobody follows it further. */
  get isFull(): boolean {
    return this.ahead >= EVENTS_MAX;
  }

  private placeOf(path: string): Place {
    let mount = this.view.mounts[0] as Mount;
    for (const each of this.view.mounts)
      if (each.containerPath.length > mount.containerPath.length && isWithin(path, each.containerPath)) mount = each;
    const rest = path.slice(isLayer(mount) ? 1 : mount.containerPath.length + 1).replace(mount.isPublished ? PUBLISHED : /^(?!)/, '');
    return { mount, inside: mount.subPath !== '' && rest !== '' ? `${mount.subPath}/${rest}` : mount.subPath + rest };
  }

  private historiesOf({ volume, files }: Mount): Map<string, FileEvent[]> {
    let paths = this.histories.get(volume);
    if (paths) return paths;
    const { by, startedUnixUs, sinceUs } = this.view;
    this.histories.set(volume, (paths = new Map()));
    const happened = [...files, ...(this.view.volumes.get(volume) ?? NO_FILES)].filter(
      (event) => event.by !== by || event.unixUs <= startedUnixUs + sinceUs,
    );
    for (const event of happened.sort(inOrder)) {
      const history = paths.get(event.path);
      if (history) history.push(event);
      else paths.set(event.path, [event]);
    }
    return paths;
  }

  private historyOf({ mount, inside }: Place): readonly FileEvent[] {
    if (!OF_KERNEL.test(inside)) this.looked.add(mount.volume);
    return this.historiesOf(mount).get(inside) ?? NO_FILES;
  }

  private latest(place: Place, atUs: number): FileEvent | undefined {
    const history = this.historyOf(place);
    return history[lastUntil(history, this.view.startedUnixUs + atUs)];
  }

  /** What nobody made is there if the image or the machine may have brought it. */
  exists(path: string, atUs: number): boolean {
    const latest = this.latest(this.placeOf(path), atUs);
    return latest ? latest.is !== undefined : this.mayHold(path, atUs) || this.isFolder(path, atUs);
  }

  /** Whether there may be something of which nobody knows: the nearest folder that somebody made tells. */
  private mayHold(path: string, atUs: number): boolean {
    const { mount, inside } = this.placeOf(path);
    for (let end = path.lastIndexOf('/'); end > 0 && end >= mount.containerPath.length; end = path.lastIndexOf('/', end - 1)) {
      const folder = this.latest(this.placeOf(path.slice(0, end)), atUs);
      if (folder?.is === 'folder') return folder.content === undefined;
    }
    if (mount.volume === HOST) return FULL_ON_MACHINE.test(inside);
    return isLayer(mount) && !EMPTY_IN_IMAGE.test(inside) && (mount.image === undefined || SYSTEM_FILES[mount.image].test(inside));
  }

  isFolder(path: string, atUs: number): boolean {
    const place = this.placeOf(path);
    if (place.mount.isPublished && place.inside === place.mount.subPath) return true;
    const latest = this.latest(place, atUs);
    if (latest) return latest.is === 'folder';
    const { mount, inside } = place;
    const isUsual = (isLayer(mount) || mount.volume === HOST) && FOLDERS.test(inside);
    return (
      this.madeFolders.some((folder) => isWithin(folder, path)) ||
      (isUsual && !(mount.image === 'busybox' && NOT_IN_BUSYBOX.test(inside))) ||
      this.below(path, atUs).length > 0
    );
  }

  /** Whether somebody made it, or may have done so: it is not the image's. */
  isBrought(path: string, atUs: number): boolean {
    return this.isKnown(path, atUs) || (this.isMounted(path) && this.mayHold(path, atUs));
  }

  /** Whether somebody made it: then it is known what it is. */
  isKnown(path: string, atUs: number): boolean {
    return this.latest(this.placeOf(path), atUs)?.is !== undefined;
  }

  /** Whether it lies in a volume. */
  isMounted(path: string): boolean {
    return !isLayer(this.placeOf(path).mount);
  }

  /** Whether what lies at one path can be renamed to the other. */
  isTogether(path: string, other: string): boolean {
    return this.placeOf(path).mount === this.placeOf(other).mount;
  }

  /** Of what somebody made or brought, its mode says so. */
  isExecutable(path: string, atUs: number): boolean {
    const access = this.accessOf(path, atUs);
    return this.user.uid === 0 ? (access.mode & 0o111) !== 0 : allows(access, this.user, 'execute');
  }

  /** The volumes that it has. */
  get mounted(): readonly Mount[] {
    return this.view.mounts.filter((mount) => !isLayer(mount));
  }

  /** Bytes in files that somebody made below a path, itself included. */
  usedAt(path: string, atUs: number): number {
    return [path, ...this.below(path, atUs)].reduce((sum, each) => sum + this.statOf(each, atUs).sizeBytes, 0);
  }

  /** Whose a path is, and who may do what with it. */
  accessOf(path: string, atUs: number): Access {
    const place = this.placeOf(path);
    const { mount, inside } = place;
    const latest = this.latest(place, atUs);
    if (latest?.is !== undefined && latest.access) return latest.access;
    const { top, accesses } = mount;
    const isFolder = this.isFolder(path, atUs);
    // A part that the kubelet had to make is as open as the whole.
    if (top && isFolder && path === mount.containerPath) return top;
    // What nobody has written may be a program.
    if (!isFolder) return accesses?.[inside] ?? accesses?.[''] ?? (latest ? ROOT_FILE : ROOT_PROGRAM);
    return OPEN_TO_ALL.test(inside) && (isLayer(mount) || mount.volume === HOST) ? OPEN_FOLDER : ROOT_FOLDER;
  }

  private get user(): UserView {
    return this.view.user ?? ROOT_USER;
  }

  /** Why a path cannot be written, made or (`removes`) taken away; undefined if it can. */
  refusal(path: string, atUs: number, removes = false): string | undefined {
    if (this.isReadOnly(path)) return 'Read-only file system';
    if (this.user.uid === 0) return undefined;
    const folder = path.slice(0, path.lastIndexOf('/')) || '/';
    const isThere = !removes && this.isKnown(path, atUs);
    return allows(this.accessOf(isThere ? path : folder, atUs), this.user, 'write') ? undefined : 'Permission denied';
  }

  mayRead(path: string, atUs: number): boolean {
    return this.user.uid === 0 || allows(this.accessOf(path, atUs), this.user, 'read');
  }

  /** chmod and chown. */
  change(path: string, access: Partial<Access>, atUs: number): void {
    const isFolder = this.isFolder(path, atUs);
    // Of an image's own files nobody knows what is in them.
    if (!isFolder && !this.isKnown(path, atUs)) return;
    const isUnknown = isFolder ? this.mayHold(`${path}/file`, atUs) : this.contentOf(path, atUs) === undefined;
    this.put(path, atUs, {
      is: isFolder ? 'folder' : 'file',
      content: isUnknown ? undefined : '',
      adds: !isFolder && !isUnknown,
      ...(isUnknown && !isFolder && { sizeBytes: this.statOf(path, atUs).sizeBytes }),
      access: { ...this.accessOf(path, atUs), ...access },
    });
  }

  /** Whether a volume begins here. */
  isTop(path: string): boolean {
    const { mount } = this.placeOf(path);
    return !isLayer(mount) && mount.containerPath === path;
  }

  /** How much more fits where a path lies; Infinity where nobody has set a limit. */
  roomAt(path: string, atUs: number): number {
    const { containerPath, memory } = this.placeOf(path).mount;
    return memory ? Math.max(0, memory.limitBytes - this.usedAt(containerPath, atUs) + this.statOf(path, atUs).sizeBytes) : Infinity;
  }

  /** Size, and when it was changed last: undefined if nobody has. */
  statOf(path: string, atUs: number): { readonly sizeBytes: number; readonly unixUs: number | undefined } {
    const history = this.historyOf(this.placeOf(path));
    const last = lastUntil(history, this.view.startedUnixUs + atUs);
    let sizeBytes = 0;
    for (let i = last; i >= 0; i--) {
      const event = history[i] as FileEvent;
      sizeBytes += sizeOf(event);
      if (!event.adds) break;
    }
    return { sizeBytes, unixUs: history[last]?.unixUs || undefined };
  }

  /** Where a name leads that the kubelet has published; undefined: it is no link. */
  linkOf(path: string, atUs: number): string | undefined {
    const { mount } = this.placeOf(path);
    const name = path.slice(mount.containerPath.length + 1);
    if (!mount.isPublished || name === '' || name.includes('/')) return undefined;
    if (name === '..data') return this.editionOf(mount, atUs);
    return name.startsWith('..') ? undefined : `..data/${name}`;
  }

  /** What else stands in a folder that the kubelet publishes. */
  publishedIn(folder: string, atUs: number): readonly string[] {
    const { mount } = this.placeOf(folder);
    return mount.isPublished && mount.containerPath === folder ? [this.editionOf(mount, atUs), '..data'] : [];
  }

  /** Where a path ends up when all links are followed. */
  realPath(path: string, atUs: number): string {
    const { mount } = this.placeOf(path);
    if (!mount.isPublished || path === mount.containerPath) return path;
    const rest = path.slice(mount.containerPath.length + 1).replace(PUBLISHED, '');
    return absolute(rest, `${mount.containerPath}/${this.editionOf(mount, atUs)}`);
  }

  /** The folder that the kubelet wrote last, named after the moment. */
  private editionOf(mount: Mount, atUs: number): string {
    const { startedUnixUs } = this.view;
    const times = [...this.historiesOf(mount).values()].flat().map(({ unixUs }) => unixUs);
    const writtenUs = Math.max(0, ...times.filter((unixUs) => unixUs <= startedUnixUs + atUs)) || startedUnixUs;
    return `..${formatTime(writtenUs).replace('Z', '').replaceAll(/[-T:]/g, '_')}.${writtenUs % 10_000_000_000}`;
  }

  isReadOnly(path: string): boolean {
    return this.placeOf(path).mount.readOnly && !path.startsWith(SHARED_MEMORY);
  }

  contentOf(path: string, atUs: number): string | undefined {
    const history = this.historyOf(this.placeOf(path));
    const last = lastUntil(history, this.view.startedUnixUs + atUs);
    if (!history[last]?.adds) return history[last]?.content;
    const known = this.read?.history === history && this.read.last <= last ? this.read : undefined;
    let first = last;
    while (history[first]?.adds && first !== known?.last) first--;
    const before = first === known?.last ? known.text : (history[first]?.content ?? '');
    const text =
      before +
      history
        .slice(first + 1, last + 1)
        .map(({ content = '' }) => content)
        .join('');
    this.read = { history, last, text };
    return text;
  }

  /** What will happen to a path after a moment, as far as that is known by now. */
  changesAfter(path: string, afterUs: number): readonly { readonly atUs: number; readonly change: FileEvent }[] {
    const { startedUnixUs } = this.view;
    const history = this.historyOf(this.placeOf(path));
    return history
      .slice(lastUntil(history, startedUnixUs + afterUs) + 1)
      .map((change) => ({ atUs: change.unixUs - startedUnixUs, change }));
  }

  write(path: string, content: string | undefined, atUs: number, adds = false, sizeBytes?: number): void {
    this.put(path, atUs, { is: 'file', content, adds, ...(sizeBytes !== undefined && { sizeBytes }) });
  }

  makeFolder(path: string, atUs: number): void {
    if (!this.isFolder(path, atUs)) this.put(path, atUs, { is: 'folder', content: '', adds: false });
  }

  /** A program that is not simulated may have put anything into the volume in which a path lies. */
  fill(path: string, atUs: number): void {
    const { containerPath } = this.placeOf(path).mount;
    if (this.isMounted(path) && !this.mayHold(`${containerPath}/file`, atUs))
      this.put(containerPath, atUs, { is: 'folder', content: undefined, adds: false });
  }

  /** Takes a path away, with all below it. */
  remove(path: string, atUs: number): void {
    for (const each of [path, ...this.below(path, atUs)]) this.put(each, atUs, { is: undefined, content: undefined, adds: false });
  }

  private put(path: string, atUs: number, change: Pick<FileEvent, 'is' | 'content' | 'adds' | 'sizeBytes' | 'access'>): void {
    const place = this.placeOf(path);
    const { mount, inside } = place;
    if (this.isFull || this.isReadOnly(path) || atUs <= this.settledUs) return;
    const { by, startedUnixUs } = this.view;
    const access = change.is === undefined ? undefined : (change.access ?? this.accessAfter(path, place, change.is, atUs));
    const event: FileEvent = { volume: mount.volume, path: inside, unixUs: startedUnixUs + atUs, by, ...change, ...(access && { access }) };
    this.made.push(event);
    if (atUs > this.view.nowUs) this.ahead++;
    const paths = this.historiesOf(mount);
    const history = paths.get(inside) ?? [];
    paths.set(inside, history);
    const at = lastUntil(history, event.unixUs) + 1;
    history.splice(at, 0, event);
    if (this.read?.history === history && at <= this.read.last) this.read = undefined;
  }

  /** What is written again stays whose it was; what is new is its maker's. Undefined: root's, as usual. */
  private accessAfter(path: string, place: Place, is: 'file' | 'folder', atUs: number): Access | undefined {
    const paths = this.historiesOf(place.mount).get(place.inside) ?? NO_FILES;
    const before = paths[lastUntil(paths, this.view.startedUnixUs + atUs)];
    if (before?.is !== undefined) return before.access;
    // Most containers run as root, and their volumes have no group.
    if (this.user.uid === 0 && this.user.gid === 0 && !place.mount.top) return undefined;
    return newAccess(this.user, this.accessOf(path.slice(0, path.lastIndexOf('/')) || '/', atUs), is);
  }

  /** All paths below a folder that somebody made. */
  below(folder: string, atUs: number): readonly string[] {
    const paths: string[] = [];
    for (const mount of this.view.mounts) {
      if (!isWithin(mount.containerPath, folder) && !isWithin(folder, mount.containerPath)) continue;
      for (const inside of this.historiesOf(mount).keys()) {
        const path = absolute(inside.slice(mount.subPath.length).replace(/^\//, ''), mount.containerPath);
        const isHere = isWithin(inside, mount.subPath) && path !== folder && isWithin(path, folder) && this.placeOf(path).mount === mount;
        if (isHere && this.isKnown(path, atUs)) paths.push(path);
      }
    }
    return paths.sort();
  }

  /** Names in a folder, as far as they are known. */
  list(path: string, atUs: number): readonly string[] {
    const { mount, inside } = this.placeOf(path);
    const folder = mount.isPublished ? absolute(inside, mount.containerPath) : path;
    const start = folder === '/' ? 1 : folder.length + 1;
    const made = this.madeFolders.filter((path) => path !== folder && isWithin(path, folder));
    return [
      ...new Set([
        ...(folder === '/' || (mount.volume === HOST && inside === '') ? ROOT : []),
        ...[...made, ...this.below(folder, atUs)].map((path) => path.slice(start).split('/')[0] ?? ''),
      ]),
    ].sort();
  }
}
