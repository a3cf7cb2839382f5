// Opens a folder, a ZIP archive or a single file for the page, the command line and the marking.
import type { FileText } from '#protocol/index.ts';
import { folderOf, projectOf } from '../paths.ts';
import { hasManifestName, isYaml, roleOf } from '../roles.ts';
import { baseName } from '#lib/shell/paths.ts';
import { type Listing, MAX_ENTRIES, isClutter, listFiles } from './list-files.ts';
import { MAX_TOTAL_MB, type ReadFiles, readFile, readFiles } from './read-files.ts';
import { readText } from '#app/state/read-text.ts';
import type { PackedFile } from '#app/state/zip.ts';
import { isGuide } from '../plan/guides.ts';
import { PROJECT_LIMITS, type Project, type ProjectProblem } from '../project.ts';

const MB = 1024 * 1024;
/** A platform may pack the archive that a student uploaded, and that may hold another. */
const ARCHIVE_DEPTH_MAX = 3;
const ARCHIVES_MAX = 20;
const GUIDES_MAX = 20;
const GUIDE_BYTES_MAX = 256 * 1024;

/** Whether a folder has a usual name of a folder inside a project. */
export const isPartOfProject = (folder: string): boolean =>
  /^(?:k8s|kubernetes|kube|manifests?|deploy(?:ments?)?|helm|charts?|templates|base|overlays|src|backend|frontend)$/i.test(folder);

const isZip = ({ path }: PackedFile): boolean => /\.zip$/i.test(path);
const isOtherArchive = ({ path }: PackedFile): boolean => /\.(?:rar|7z|tar|t?gz|xz|bz2)$/i.test(path);

/** kubectl would read a folder such as `-v2` or `shop [final]` as a flag or a pattern. */
function withPlainFolder(file: PackedFile): PackedFile {
  const slash = file.path.indexOf('/');
  const folder = file.path.slice(0, slash).replaceAll(/[^\p{L}\p{N}._-]+/gu, '-');
  return slash < 0 ? file : { ...file, path: (folder.replace(/^[.-]+/, '') || 'project') + file.path.slice(slash) };
}

async function unpack(archive: PackedFile): Promise<readonly PackedFile[] | ProjectProblem> {
  const blob = await archive.read().catch(() => undefined);
  const listing = blob && (await listFiles([{ path: baseName(archive.path), blob }]));
  if (!listing) return archive.hasOtherCompression ? 'otherCompression' : 'notUnpacked';
  if (listing.unopened[0]) return listing.unopened[0].reason;

  // An archive that has only `k8s/` is the project's folder itself.
  const isBare = isPartOfProject(projectOf(listing.files[0]?.path ?? '') ?? '') && !isPartOfProject(baseName(archive.path).slice(0, -4));
  const folder = isBare ? archive.path.slice(0, -4) : folderOf(archive.path);
  return listing.files.map((file) => (folder === '' ? file : { ...file, path: `${folder}/${file.path}` }));
}

/** Reads the instructions that are not open yet, such as a README. */
async function readGuides(listed: readonly PackedFile[], opened: readonly FileText[]): Promise<readonly FileText[]> {
  const names = new Set(opened.map(({ name }) => name));
  const guides = listed.filter(
    ({ path, size }) => isGuide(path) && projectOf(path) !== undefined && !isClutter(path) && size <= GUIDE_BYTES_MAX && !names.has(path),
  );

  const texts: FileText[] = [];
  for (const file of guides.toSorted((a, b) => a.path.length - b.path.length).slice(0, GUIDES_MAX)) {
    const contents = await readFile(file);
    if (typeof contents === 'object' && 'text' in contents) texts.push({ name: file.path, text: contents.text });
  }
  return texts;
}

/** Outside a folder the page takes any text for a manifest, and a report is none. */
function isDeployable(file: FileText, files: readonly FileText[]): boolean {
  const role = roleOf(file, files);
  const mayBeManifest = isYaml(file.name) || (hasManifestName(file.name, files) && file.text.includes('apiVersion'));
  return role === 'kustomization' || role === 'helmChart' || (role === 'manifest' && mayBeManifest && /^\s*[^\s#]/m.test(file.text));
}

const hasDeployable = ({ files }: ReadFiles): boolean => files.some((file) => isDeployable(file, files));

/** Whether a YAML file that is too large to open is only data, such as a database's fixtures. */
async function isLargeData(file: PackedFile | undefined): Promise<boolean> {
  const blob = file && file.size <= MAX_TOTAL_MB * MB ? await file.read().catch(() => undefined) : undefined;
  const decoded = blob && (await readText(blob, MAX_TOTAL_MB * MB));
  return typeof decoded === 'object' && !decoded.text.slice(0, MB).includes('apiVersion');
}

async function readWithGuides(listing: Listing): Promise<ReadFiles | 'tooManyFiles'> {
  const read = await readFiles(listing);
  if (read === 'tooMany') return 'tooManyFiles';
  if (!hasDeployable(read)) return read;

  const data = new Set<string>();
  for (const { name, reason } of read.refused) {
    const mayBeData = reason === 'tooLarge' && projectOf(name) !== undefined;
    if (mayBeData && (await isLargeData(listing.files.find(({ path }) => path === name)))) data.add(name);
  }

  const guides = await readGuides(listing.files, read.files);
  return {
    ...read,
    files: [...read.files, ...guides],
    refused: read.refused.filter(({ name }) => !data.has(name)),
    skipped: read.skipped + data.size - guides.length,
  };
}

/** Replaces the archives among the files by their contents. */
async function unpackAll(listed: readonly PackedFile[]): Promise<readonly PackedFile[] | ProjectProblem> {
  const archives = listed.filter(isZip);
  if (archives.length > ARCHIVES_MAX) return 'tooManyFiles';
  if (archives.reduce((sum, { size }) => sum + size, 0) > PROJECT_LIMITS.megabytes * MB) return 'tooLarge';

  const lists: (readonly PackedFile[])[] = [listed.filter((file) => !isZip(file) && projectOf(file.path) !== undefined)];
  for (const archive of archives) {
    const files = await unpack(archive);
    if (typeof files === 'string') return files;
    lists.push(files);
  }
  return tidied(lists.flat());
}

function tidied(given: readonly PackedFile[]): readonly PackedFile[] | 'tooManyFiles' {
  const listed = given.map((file) => withPlainFolder({ ...file, path: file.path.normalize('NFC') })).filter(({ path }) => !isClutter(path));
  return listed.length > MAX_ENTRIES ? 'tooManyFiles' : listed;
}

interface OpenedFiles extends ReadFiles {
  /** The reason why the files are no whole project. */
  readonly problem?: ProjectProblem;
}

/** Reads the listed files. Archives among them are unpacked only if the rest has no manifest, because a project may hold a backup of itself. */
export async function openListing(listing: Listing, depth = 0): Promise<OpenedFiles | 'tooManyFiles'> {
  const read = await readWithGuides(listing);
  if (typeof read === 'string') return read;

  // Without one of its manifests, a project would lose marks that it has earned.
  const lost = read.refused.find(({ name }) => isYaml(name))?.reason;
  if (lost) return { ...read, problem: lost === 'notUnpacked' || lost === 'otherCompression' || lost === 'tooLarge' ? lost : 'unreadable' };
  if (hasDeployable(read)) return read;

  if (!listing.files.some(isZip) || depth === ARCHIVE_DEPTH_MAX)
    return { ...read, problem: listing.files.some(isOtherArchive) ? 'otherArchive' : 'noManifests' };

  const files = await unpackAll(listing.files);
  const inner = typeof files === 'string' ? files : await openListing({ ...listing, files }, depth + 1);
  if (typeof inner === 'string') return { ...read, problem: inner };
  return inner.problem ? { ...read, problem: inner.problem } : inner;
}

/** The paths begin with the project's folder, unless there is only one file. */
export async function openProject(given: readonly PackedFile[]): Promise<Project | ProjectProblem> {
  const files = tidied(given);
  const opened = typeof files === 'string' ? files : await openListing({ files, unopened: [] });
  if (typeof opened === 'string') return opened;
  return opened.problem ?? { files: opened.files.map(({ name, text }) => ({ name, text })) };
}
