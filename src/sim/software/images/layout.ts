// The file system of a base image: which paths exist, and the files that describe its users and its release.
import { memoize } from '#lib/base/memoize.ts';
import { nearest } from '#lib/base/spelling.ts';
import { pulledImage } from '#lib/catalog/images/registry.ts';
import type { FileEvent, ImageLayout } from '../../wire/files.ts';
import { fileFromStart } from '../../linux/files.ts';
import { LISTED_PROGRAMS, baseImageOf } from './base-images.ts';
import type { BaseImage } from './base-images.ts';
import { NEVER_DEPENDENCIES } from './locate.ts';
import { releaseOf } from './releases.ts';

/** A `tree` is a directory whose entries are not listed. */
type Kind = 'file' | 'folder' | 'tree';

const PROGRAM_FOLDER = /^(?:usr\/(?:local\/)?)?s?bin$/;

const parentOf = (path: string): string => path.slice(0, Math.max(0, path.lastIndexOf('/')));

function kindsOf({ paths }: BaseImage): ReadonlyMap<string, Kind> {
  const kinds = new Map<string, Kind>([['', 'folder']]);
  for (const word of paths) {
    const path = word.replace(/\/\*?$/, '');
    kinds.set(path, word.endsWith('*') ? 'tree' : word.endsWith('/') ? 'folder' : 'file');
    for (let parent = parentOf(path); !kinds.has(parent); parent = parentOf(parent)) kinds.set(parent, 'folder');
  }
  return kinds;
}

function releaseFiles(base: BaseImage): readonly FileEvent[] {
  const [id, name, version = ''] = releaseOf(base) ?? [];
  if (id === undefined) return [{ ...fileFromStart('etc/os-release', undefined), is: undefined }];
  const title = `${name} ${id === 'alpine' ? 'v' : ''}${version}`.trim();
  return [fileFromStart('etc/os-release', `PRETTY_NAME="${title}"\nNAME="${name}"\nVERSION_ID="${version.split(' ')[0]}"\nID=${id}\n`)];
}

function userFiles({ name: image, users, family }: BaseImage): readonly FileEvent[] {
  if (image === 'scratch') return [];
  const all = [...new Set(['root:0:/root', ...users])].map((word) => word.split(':'));
  const shell = (id = ''): string => (id === '0' ? '/bin/sh' : '/sbin/nologin');
  const groups = [...all, ['nogroup', '65534'], ['users', '100'], ['wheel', '10'], ['staff', '50'], ['sudo', '27']];
  const homes = all.flatMap(([, id, home = '']): readonly FileEvent[] =>
    home.startsWith('/home/')
      ? [{ ...fileFromStart(home.slice(1), ''), is: 'folder', access: { uid: Number(id), gid: Number(id), mode: 0o755 } }]
      : [],
  );
  const passwd = all.map(([name, id, home]) => `${name}:x:${id}:${id}:${name}:${home}:${shell(id)}\n`).join('');
  return [
    // images/files.ts has the users of busybox.
    ...(family === 'busybox' && image === 'busybox' ? [] : [fileFromStart('etc/passwd', passwd)]),
    fileFromStart('etc/group', groups.map(([name, id]) => `${name}:x:${id}:\n`).join('')),
    ...homes,
  ];
}

/** A file at the top, or anything in the system's directories. The others, such as /app or /config, are the user's to fill. */
const IMAGE_PATH = /^(?:(?:bin|etc|lib|opt|sbin|usr|var\/lib)\/.*)?[\w.+-]+$/;

/** Whether a server's image may have a path that is not listed. It has no misspelt program, and none of those that are listed elsewhere. */
function mayServerHave({ programs }: BaseImage, path: string): boolean {
  const name = path.slice(path.lastIndexOf('/') + 1);
  if (!IMAGE_PATH.test(path)) return false;
  if (programs.has(name)) return true;

  const isKnownElsewhere = LISTED_PROGRAMS.has(name) || NEVER_DEPENDENCIES.has(name);
  return !isKnownElsewhere && nearest(name, [...programs]) === undefined;
}

/** The files of a distribution, a language and nginx are listed in full. Of other servers, only the best-known ones are. */
function isListedInPart(image: string): boolean {
  const { kind, isOfficialNginx, isStandIn } = pulledImage(image);
  return kind === 'server' && !isOfficialNginx && !isStandIn;
}

function layoutOfBase(base: BaseImage, isPartial: boolean): ImageLayout {
  const kinds = kindsOf(base);
  const hasProgram = (path: string): boolean =>
    PROGRAM_FOLDER.test(parentOf(path)) && base.programs.has(path.slice(path.lastIndexOf('/') + 1));
  return {
    files: [...releaseFiles(base), ...userFiles(base)],
    kindAt(path) {
      const own = kinds.get(path);
      if (own) return own === 'file' ? 'file' : 'folder';
      if (hasProgram(path)) return 'file';
      let parent = parentOf(path);
      while (!kinds.has(parent)) parent = parentOf(parent);
      return kinds.get(parent) === 'tree' ? 'unknown' : undefined;
    },
    mayHaveUnlisted: (path) => isPartial && mayServerHave(base, path),
    namesIn(folder) {
      if (folder === 'bin' || folder === 'usr/bin') return [...base.programs];
      const paths = [...kinds.keys()].filter((path) => path !== '' && parentOf(path) === folder);
      return paths.map((path) => path.slice(path.lastIndexOf('/') + 1));
    },
  };
}

const layouts = memoize((image: string): { readonly layout?: ImageLayout } => {
  const base = baseImageOf(image);
  return base ? { layout: layoutOfBase(base, isListedInPart(image)) } : {};
});

/** Returns undefined for an image whose contents are not known. */
export function layoutOf(image: string): ImageLayout | undefined {
  return layouts(image).layout;
}
