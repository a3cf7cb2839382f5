// Reads the files that the user picked or dropped, within the limits that docs/en/student/what-is-simulated.md states.
import { hasKeyName } from '#lib/base/binary-file.ts';
import { textOfBytes } from '#lib/base/byte-text.ts';
import type { DecodedText } from '#lib/base/decode-text.ts';
import { fileTypeOf } from '#lib/base/file-type.ts';
import { groupBy } from '#lib/base/group-by.ts';
import { isPackedSubchart, textOfArchive } from '#lib/base/packed-chart.ts';
import type { FileText } from '#protocol/index.ts';
import { type TextProblem, readText } from '#app/state/read-text.ts';
import type { PackedFile } from '#app/state/zip.ts';
import { hasAddresses } from '../images/code-entries.ts';
import { type FileKind, fileKindOf, isSkipped } from '../images/file-kinds.ts';
import { isMarker } from '../images/frameworks.ts';
import { readsAddressVariables } from '../images/variables.ts';
import { baseName } from '#lib/shell/paths.ts';
import { hasPictureName } from '../markdown.ts';
import { filesOfDockerfile, pathsInKustomization } from '../references.ts';
import { chartOf, isKustomization, isYaml, roleOf } from '../roles.ts';
import { type Listing, isClutter } from './list-files.ts';
import { SESSION_FILE_EXTENSION, type SessionFile, isSessionFile, parseSessionFile } from '#app/state/files/session-file.ts';
import { isChoicesFile } from '../plan/choices.ts';

export const MAX_FILE_MB = 8;
/** The total size limit for files opened together, which also limits a session file. */
export const MAX_TOTAL_MB = 64;
export const MAX_FILES = 200;
const MB = 1024 * 1024;
/** The most YAML or JSON files that are read to find the manifests among them. */
const MAX_EXAMINED = 2_000;
/** The most source files that are searched for addresses. */
const MAX_SEARCHED = 3_000;
/** A larger file is not worth the browser's storage, unless another file names it. */
const MAX_OPTIONAL_BYTES = 256 * 1024;

/** A ConfigMap or a Secret holds no more. */
const MAX_BINARY_BYTES = MB;
/** The most pictures and keys of a folder that are opened although no kustomization or chart has them. */
const MAX_OPTIONAL_DATA_FILES = 20;

/** The files that `--from-file` and `--from-env-file` commonly refer to. */
const SETTINGS = /\.(?:ya?ml|json|env|properties|conf|cnf|ini|toml|txt|html|sql|sh|dockerignore)$/i;
/** A README has its reader copy or apply these. */
const EXAMPLE = /\.(?:ya?ml|env)\.(?:example|sample|template|te?mpl|tpl|dist)$/i;
/** `--from-file=folder/` makes a key of each file, and such files often have no extension. `LICENSE` and `Makefile` are not meant. */
const PLAIN_KEY = /\/[a-z][\w-]*$/;
const NEVER_TEXT = /\.(?:mp[34]|woff2?|ttf|eot|pdf|docx?|pptx?|xlsx?|jar|war|class|pyc|exe|zip|t?gz|tar|7z|rar)$/i;
/** A manifest, or a document that is picked by itself. The user expects text, and is told if it is none. */
const DOCUMENT = /\.(?:ya?ml|json)$|^[^/]*\.(?:md|txt|pdf|docx?|pptx?|xlsx?|odt|pages)$/i;

export interface RejectedFile {
  readonly name: string;
  readonly reason:
    | TextProblem
    | 'binaryTooLarge'
    | 'archive'
    | 'notUnpacked'
    | 'otherArchive'
    | 'otherCompression'
    | 'sessionTooLarge'
    | 'damaged'
    | 'newer';
}

type OpenedFile = FileText & Pick<DecodedText, 'guessed'>;
type Contents = DecodedText | SessionFile | RejectedFile['reason'];

export interface ReadFiles {
  readonly files: readonly OpenedFile[];
  readonly sessions: readonly SessionFile[];
  readonly refused: readonly RejectedFile[];
  /** How many files in folders were left out, such as pictures and source code. */
  readonly skipped: number;
}

const isInFolder = ({ path }: PackedFile): boolean => path.includes('/');
/** Entry points such as app.py are near the top. */
const byDepth = (a: PackedFile, b: PackedFile): number => a.path.split('/').length - b.path.split('/').length;
const isJson = ({ path }: PackedFile): boolean => /\.json$/i.test(path);
/** A key or a picture is never decoded. */
const isData = ({ path }: PackedFile): boolean => hasKeyName(path) || hasPictureName(path) || /\.ico$/i.test(path);
/** A browser renames a second download to `name.wheelhouse (1).json`, so any JSON file may be a session. */
const maxBytesOf = (file: PackedFile): number => (isJson(file) ? MAX_TOTAL_MB : MAX_FILE_MB) * MB;
/** A file above its own limit is refused without being read. */
const bytesToRead = (files: readonly PackedFile[]): number =>
  files.reduce((sum, file) => sum + (file.size <= maxBytesOf(file) ? file.size : 0), 0);

async function readBytes(blob: Blob): Promise<Contents> {
  if (blob.size > MAX_BINARY_BYTES) return 'binaryTooLarge';
  const buffer = await blob.arrayBuffer().catch(() => undefined);
  return buffer ? { text: textOfBytes(new Uint8Array(buffer)) } : 'unreadable';
}

/** Reads a text file as its text, and any other file as its bytes. */
export async function readFile(file: PackedFile): Promise<Contents> {
  const { path, size } = file;
  if (/\.(zip|t?gz|tar|7z|rar)$/i.test(path) && !isInFolder(file)) return 'archive';
  if (size > maxBytesOf(file)) return path.endsWith(SESSION_FILE_EXTENSION) ? 'sessionTooLarge' : 'tooLarge';

  const blob = await file.read().catch(() => undefined);
  if (!blob) return file.hasOtherCompression ? 'otherCompression' : 'notUnpacked';
  if (isPackedSubchart(path)) return { text: textOfArchive(new Uint8Array(await blob.arrayBuffer())) };

  const decoded = isData(file) ? 'binary' : await readText(blob, maxBytesOf(file));
  if (decoded === 'binary' && !DOCUMENT.test(path)) return readBytes(blob);
  if (typeof decoded === 'string') return decoded;
  if (isSessionFile(path, decoded.text)) return parseSessionFile(decoded.text);
  return size > MAX_FILE_MB * MB ? 'tooLarge' : decoded;
}

/** The files that have been read, and those among them that will be opened or reported. */
class Selection {
  readonly chosen = new Map<PackedFile, Contents>();
  private readonly contents = new Map<PackedFile, Contents>();
  private readBytes = 0;

  mayRead(files: readonly PackedFile[]): boolean {
    return this.readBytes + bytesToRead(files.filter((file) => !this.contents.has(file))) <= MAX_TOTAL_MB * MB;
  }

  hasReadLessThan(megabytes: number): boolean {
    return this.readBytes < megabytes * MB;
  }

  async read(file: PackedFile): Promise<Contents> {
    const known = this.contents.get(file);
    if (known !== undefined) return known;
    const contents = await readFile(file);
    this.readBytes += bytesToRead([file]);
    this.contents.set(file, contents);
    return contents;
  }

  /** Adds all the files, or returns false if they exceed a limit. */
  async require(files: readonly PackedFile[]): Promise<boolean> {
    if (new Set([...this.chosen.keys(), ...files]).size > MAX_FILES || !this.mayRead(files)) return false;
    for (const file of files) this.chosen.set(file, await this.read(file));
    return true;
  }

  /** Adds those of the files that can be read, for as long as there is room. */
  async fillWith(files: readonly PackedFile[]): Promise<void> {
    for (const file of files) {
      if (this.chosen.size >= MAX_FILES) return;
      if (NEVER_TEXT.test(file.path) || !this.mayRead([file])) continue;
      const contents = await this.read(file);
      if (typeof contents !== 'string') this.chosen.set(file, contents);
    }
  }

  texts(): readonly OpenedFile[] {
    return [...this.chosen].flatMap(([{ path }, contents]) =>
      typeof contents !== 'string' && 'text' in contents ? [{ name: path, ...contents }] : [],
    );
  }
}

/** Whether a YAML or JSON file in a folder must be opened, or reported if it cannot be. */
function isEssential(file: PackedFile, contents: Contents): boolean {
  if (typeof contents === 'string') return !isJson(file) || ['damaged', 'newer', 'sessionTooLarge'].includes(contents);
  if ('clusters' in contents) return true;
  const role = roleOf({ name: file.path, text: contents.text }, []);
  return role !== 'settings' && role !== 'other';
}

/** Chooses the files that were picked one by one, and the manifests, charts and Dockerfiles in folders. False if they exceed a limit. */
async function chooseEssentials(files: readonly PackedFile[], selection: Selection): Promise<boolean> {
  const charts = files.filter(({ path }) => path.endsWith('/Chart.yaml')).map(({ path }) => ({ name: path }));
  // A template may read any file below `files`.
  const isOfChart = ({ path }: PackedFile): boolean =>
    chartOf(path, charts) !== undefined && (!NEVER_TEXT.test(path) || path.endsWith('.tgz') || path.includes('/files/'));
  const byName = files.filter(
    (file) =>
      !isInFolder(file) ||
      isKustomization(file.path) ||
      isChoicesFile(file.path) ||
      fileTypeOf(file.path) === 'dockerfile' ||
      isOfChart(file),
  );
  if (!(await selection.require(byName))) return false;

  const yaml = files.filter(({ path }) => isYaml(path));
  if (yaml.length > MAX_EXAMINED || !selection.mayRead(yaml)) return false;
  // JSON is mostly data, so a folder is not refused for having much of it.
  const json = files.filter(isJson).toSorted((a, b) => a.size - b.size);
  for (const file of [...yaml, ...json.slice(0, MAX_EXAMINED)]) {
    const isNeeded = selection.mayRead([file]) && isEssential(file, await selection.read(file));
    if (isNeeded && !(await selection.require([file]))) return false;
  }

  const kustomizations = selection.texts().filter(({ name }) => isKustomization(name));
  const referenced = new Set(kustomizations.flatMap((file) => [...pathsInKustomization(file)]));
  return selection.require(files.filter(({ path }) => referenced.has(path)));
}

/** Lists the files that say what a program calls: its build file, its settings, and those of its source files that have or read an address. */
async function filesAboutPrograms(files: readonly PackedFile[], selection: Selection): Promise<readonly PackedFile[]> {
  const own = files.filter(({ path, size }) => size <= MAX_OPTIONAL_BYTES && !isSkipped(path.slice(path.indexOf('/') + 1)));
  const byKind = groupBy(own.toSorted(byDepth), ({ path }) => (isMarker(baseName(path)) ? 'marker' : fileKindOf(path)));
  const ofKind = (kind: 'marker' | FileKind): readonly PackedFile[] => byKind.get(kind) ?? [];

  const sources: PackedFile[] = [];
  const readers: PackedFile[] = [];
  for (const file of ofKind('code').slice(0, MAX_SEARCHED)) {
    // Half of what may be read is left for the files that are opened.
    if (!selection.hasReadLessThan(MAX_TOTAL_MB / 2)) break;
    const contents = await selection.read(file);
    if (typeof contents === 'string' || !('text' in contents)) continue;
    if (hasAddresses(contents.text)) sources.push(file);
    else if (readsAddressVariables(contents.text)) readers.push(file);
  }
  return [
    ...ofKind('framework'),
    ...ofKind('dotenv'),
    ...ofKind('nginx'),
    ...ofKind('marker'),
    ...sources,
    ...ofKind('settings'),
    ...readers,
  ];
}

/** Lists what is useful if there is room: the files that Dockerfiles name and the examples, then settings and the folders that they copy. */
function optionalFiles(files: readonly PackedFile[], opened: readonly FileText[]): Record<'named' | 'others', readonly PackedFile[]> {
  const paths = files.map(({ path }) => path);
  const copied = opened.filter(({ name }) => fileTypeOf(name) === 'dockerfile').map((file) => filesOfDockerfile(file, paths));
  const named = new Set(copied.flatMap((each) => each.named));
  const inFolders = new Set(copied.flatMap((each) => each.inFolders));

  const small = files.filter(({ size }) => size <= MAX_OPTIONAL_BYTES).toSorted(byDepth);
  return {
    named: [...files.filter(({ path }) => named.has(path)), ...small.filter(({ path }) => EXAMPLE.test(path))],
    others: small.filter((file) => SETTINGS.test(file.path) || PLAIN_KEY.test(file.path) || (inFolders.has(file.path) && !isData(file))),
  };
}

/** Lists the keys and pictures that a command may give to `--from-file`, the keys and the topmost first. */
function dataFiles(files: readonly PackedFile[], hasOtherFiles: boolean): readonly PackedFile[] {
  const small = files.filter((file) => isData(file) && file.size <= MAX_OPTIONAL_BYTES).toSorted(byDepth);
  const keys = small.filter(({ path }) => hasKeyName(path));
  // A folder that has only pictures is no project.
  const pictures = hasOtherFiles ? small.filter(({ path }) => !hasKeyName(path)) : [];
  return [...keys, ...pictures].slice(0, MAX_OPTIONAL_DATA_FILES);
}

/** Reads each file or reports why it cannot. Returns `tooMany` if the files that matter exceed a limit, judged by their unpacked sizes. */
export async function readFiles({ files: listed, unopened }: Listing): Promise<ReadFiles | 'tooMany'> {
  const candidates = listed.filter(({ path }) => !isClutter(path));
  const selection = new Selection();
  if (!(await chooseEssentials(candidates, selection))) return 'tooMany';
  const { named, others } = optionalFiles(candidates, selection.texts());
  await selection.fillWith([...named, ...(await filesAboutPrograms(candidates, selection)), ...others]);
  await selection.fillWith(dataFiles(candidates, selection.chosen.size > 0));

  const sessions: SessionFile[] = [];
  const refused: RejectedFile[] = [...unopened];
  for (const [{ path }, contents] of [...selection.chosen].toSorted(([a], [b]) => (a.path < b.path ? -1 : 1))) {
    if (typeof contents === 'string') refused.push({ name: path, reason: contents });
    else if ('clusters' in contents) sessions.push(contents);
  }
  const files = selection.texts().toSorted((a, b) => (a.name < b.name ? -1 : 1));
  return { files, sessions, refused, skipped: candidates.length - selection.chosen.size };
}
