// Downloads files and sessions. Works even if browser storage is unavailable.
import { zipSync } from 'fflate';
import i18next from 'i18next';
import { bytesOfText } from '#lib/base/byte-text.ts';
import { bytesOfArchive, isPackedSubchart } from '#lib/base/packed-chart.ts';
import { currentCluster, library } from '#app/state/clusters/open.ts';
import type { Cluster } from '#app/state/clusters/library.ts';
import { noteInFile, noteTextsInFile, stampOfCluster } from '#app/state/on-disk.ts';
import { world } from '#app/state/store.ts';
import { useWorld } from '#app/state/world.ts';
import { activeFile, allFiles, type EditorFile, flushEdits, freeName, useFiles } from './files.ts';
import { type ExportedCluster, SESSION_FILE_EXTENSION, formatSessionFile } from '#app/state/files/session-file.ts';

/** Gives the browser time to start the download before the URL is revoked. */
const REVOKE_MS = 60_000;

export function save(name: string, contents: BlobPart): void {
  const link = document.createElement('a');
  // With a text type, some browsers append `.txt`.
  link.href = URL.createObjectURL(new Blob([contents], { type: 'application/octet-stream' }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), REVOKE_MS);
}

/** Splits a file's name into folders and a base name that are valid on every system and stay inside the archive. */
function pathParts(name: string): readonly string[] {
  const parts = name.split(/[/\\]/).filter((part) => !/^\.{0,2}$/.test(part));
  return parts.length > 0 ? parts.map((part) => part.replaceAll(/[<>:"|?*\p{Cc}]/gu, '_')) : ['file'];
}

export function downloadText(name: string, text: string): void {
  save(pathParts(name).join('-'), text);
}

export function downloadPieces(name: string, pieces: readonly string[]): void {
  save(pathParts(name).join('-'), new Blob([...pieces]));
}

/** Returns all files, for a download. */
function editorFiles(): readonly EditorFile[] {
  flushEdits();
  noteTextsInFile(allFiles());
  return allFiles();
}

const bytesOfFile = ({ name, text }: EditorFile): Uint8Array<ArrayBuffer> =>
  new Uint8Array(isPackedSubchart(name) ? bytesOfArchive(text) : bytesOfText(text));

export function downloadActiveFile(): void {
  flushEdits();
  const file = activeFile(useFiles.getState());
  if (!file) return;

  save(pathParts(file.name).at(-1) ?? file.name, bytesOfFile(file));
  noteTextsInFile([file]);
}

export function zipFiles(files: readonly EditorFile[]): Uint8Array<ArrayBuffer> {
  const entries: EditorFile[] = [];
  for (const file of files) entries.push({ ...file, name: freeName(entries, pathParts(file.name).join('/')) });
  return new Uint8Array(zipSync(Object.fromEntries(entries.map((file) => [file.name, bytesOfFile(file)]))));
}

/** Downloads the editor's files. The stored files of other lessons, and in a lesson the user's own, are in folders beside them. */
export function downloadAllFiles(): void {
  const files = editorFiles().map((file) => {
    const folder = file.lesson === undefined ? 'my-files' : `lessons/${file.lesson}`;
    return useFiles.getState().files.includes(file) ? file : { ...file, name: `${folder}/${file.name}` };
  });
  save('wheelhouse-files.zip', zipFiles(files));
}

async function downloadClusters(clusters: readonly Cluster[], name: string): Promise<void> {
  const exported: ExportedCluster[] = [];
  for (const cluster of clusters) {
    // Get the open cluster from the worker, which has a newer playhead, unless the worker is too busy to respond.
    const session = cluster === currentCluster() && !useWorld.getState().slow ? await world.save() : cluster.session;
    const { name: given, lesson } = cluster.info;
    if (session) exported.push({ session, ...(given !== undefined && { name: given }), ...(lesson && { lesson }) });
  }
  save(pathParts(name).join('-') + SESSION_FILE_EXTENSION, formatSessionFile({ clusters: exported, files: editorFiles() }));
  noteInFile(clusters, ({ info }) => stampOfCluster(info));
}

/** Downloads a cluster, by default the open one, with the editor's files. */
export async function downloadSession(id = currentCluster()?.info.id, name?: string): Promise<void> {
  const cluster = id === currentCluster()?.info.id ? currentCluster() : await library.find(id);
  if (!cluster) throw new Error(i18next.t('clusters.missing', { ns: 'work' }));
  await downloadClusters([cluster], name ?? cluster.info.name ?? 'session');
}

/** Downloads the editor's files, the open cluster, and every other cluster that could not be stored. */
export async function downloadUnsavedWork(): Promise<void> {
  const open = currentCluster();
  await downloadClusters([...new Set([...(open ? [open] : []), ...library.unsaved()])], 'unsaved-work');
}
