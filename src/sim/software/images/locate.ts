// Finds the program that a command names in a container: a file, a program of the base image, or one that may have been installed.
import { absolute } from '../../linux/files.ts';
import type { Files } from '../../linux/files.ts';
import type { Userland } from '../../linux/host.ts';
import { DEFAULT_PATH, baseImageOf } from './base-images.ts';
import type { BaseImage } from './base-images.ts';
import { wordsOf } from './systems.ts';

/** A process's file system, working directory and time. */
export interface Place {
  readonly files: Files;
  readonly folder: string;
  readonly nowUs: number;
}

/** `assumed`: the simulator cannot tell whether the program exists. */
export type Location =
  | { readonly is: 'missing' | 'denied' | 'folder' | 'image' | 'assumed' }
  | { readonly is: 'file'; readonly path: string };

/** This file in a directory of PATH says that packages were installed there, whose dependencies may have added other programs. */
export const PACKAGES_MARK = '.packages';

const SYSTEM_FOLDER = /^\/(?:usr\/(?:local\/)?)?s?bin$/;
const PACKAGE_MANAGERS = new Set(wordsOf('apk apt apt-get apt-cache yum dnf microdnf'));
/** Programs that are asked for by name, and seldom arrive as a dependency. */
export const NEVER_DEPENDENCIES = new Set(
  wordsOf(`bash zsh sudo curl wget git gcc g++ make python python3 pip pip3 node npm npx yarn java javac mvn gradle go cargo ruby php composer nginx
    vi vim nano ping ps top ip ifconfig netstat nslookup dig nc telnet jq unzip useradd groupadd systemctl docker kubectl source [[
    flask gunicorn uvicorn streamlit poetry pipenv vite tsc nodemon ng next react-scripts`),
);

export const baseOf = ({ base, name }: Userland): BaseImage | undefined => baseImageOf(base ?? name);

/** Removes a minor version, as in `python3.12`. */
export const plainName = (program: string): string =>
  program.slice(program.lastIndexOf('/') + 1).replace(/^(python|pip)([23])(?:\.\d+)?$/, '$13');

/** Whether something that is not simulated has written to a directory, so that it may hold any file. */
export function hasUnknownEntries({ files, nowUs }: Pick<Place, 'files' | 'nowUs'>, folder: string): boolean {
  const path = absolute('any file', folder);
  return files.exists(path, nowUs) && (files.isMounted(path) || files.layout?.kindAt(path.slice(1)) === undefined);
}

/** Lists a directory and those above it, nearest first. */
export const foldersUpFrom = (folder: string): readonly string[] =>
  folder === '/' ? [folder] : [folder, ...foldersUpFrom(absolute('..', folder))];

function mayBeInstalled(name: string, folders: readonly string[], place: Place): boolean {
  if (PACKAGE_MANAGERS.has(name) || name.startsWith('-')) return false;
  const hasPackages = (folder: string): boolean => place.files.isKnown(`${folder}/${PACKAGES_MARK}`, place.nowUs);
  return folders.some((folder) => hasUnknownEntries(place, folder) || (!NEVER_DEPENDENCIES.has(name) && hasPackages(folder)));
}

function fileAt(path: string, { files, nowUs }: Place): Location | undefined {
  if (!files.isUserProvided(path, nowUs) || files.isFolder(path, nowUs)) return undefined;
  return files.isExecutable(path, nowUs) ? { is: 'file', path } : { is: 'denied' };
}

/** Tells whether the base image has a program. Undefined if the image's contents are not known. */
type HasProgram = ((name: string) => boolean) | undefined;

function locatePath(path: string, has: HasProgram, place: Place): Location {
  const { files, nowUs } = place;
  if (files.isFolder(path, nowUs)) return { is: 'folder' };
  const file = fileAt(path, place);
  if (file || files.isMounted(path)) return file ?? { is: 'missing' };
  if (!has) return { is: 'assumed' };
  if (!SYSTEM_FOLDER.test(absolute('..', path))) return { is: files.exists(path, nowUs) ? 'assumed' : 'missing' };
  // Packages put their programs in /usr/bin here, wherever the real ones go.
  return locateName(path.slice(path.lastIndexOf('/') + 1), DEFAULT_PATH.split(':'), has, place);
}

function locateName(name: string, folders: readonly string[], has: HasProgram, place: Place): Location {
  const files = folders.flatMap((folder) => fileAt(`${folder}/${name}`, place) ?? []);
  const file = files.find(({ is }) => is === 'file');
  if (file) return file;
  if (has?.(plainName(name)) && folders.some((folder) => SYSTEM_FOLDER.test(folder))) return { is: 'image' };
  return files[0] ?? { is: !has || mayBeInstalled(plainName(name), folders, place) ? 'assumed' : 'missing' };
}

/** `isRegistered` tells whether the registry installs a program in a base image. */
export function locate(
  program: string,
  userland: Userland,
  place: Place,
  searchPath: string | undefined,
  isRegistered?: (name: string, base: BaseImage) => boolean,
): Location {
  const base = baseOf(userland);
  const has: HasProgram = base && ((name) => base.programs.has(name) || isRegistered?.(name, base) === true);
  if (program.includes('/')) return locatePath(absolute(program, place.folder), has, place);
  // Loops run many commands, so skip the search if it can hardly find anything else.
  if (userland.base === undefined && (searchPath ?? DEFAULT_PATH) === DEFAULT_PATH && has?.(program)) return { is: 'image' };
  const folders = (searchPath ?? DEFAULT_PATH).split(':').map((folder) => absolute(folder, place.folder));
  return locateName(program, folders, has, place);
}
