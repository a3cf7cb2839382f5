// Walks the folders that the user dropped.
import { MAX_FILES, type PickedFile, isSkippedFolder, isWanted } from './read-files.ts';

/** Bounds the walk through a huge folder that was dropped by mistake. */
const MAX_ENTRIES = 20_000;

const isFolder = (entry: FileSystemEntry): entry is FileSystemDirectoryEntry => entry.isDirectory;

async function childrenOf(folder: FileSystemDirectoryEntry): Promise<readonly FileSystemEntry[]> {
  const reader = folder.createReader();
  const children: FileSystemEntry[] = [];
  while (children.length <= MAX_ENTRIES) {
    // Each call returns one batch.
    const batch = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
    if (batch.length === 0) break;
    children.push(...batch);
  }
  return children;
}

/** Lists the files in dropped folders, at any depth. */
export async function filesInFolders(
  folders: readonly FileSystemEntry[],
  maxFiles = MAX_FILES,
): Promise<readonly PickedFile[] | 'tooMany'> {
  const queue = [...folders];
  const files: PickedFile[] = [];
  let wanted = 0;
  for (const entry of queue) {
    if (queue.length > MAX_ENTRIES || wanted > maxFiles) return 'tooMany';
    const path = entry.fullPath.slice(1);
    if (isFolder(entry)) {
      if (folders.includes(entry) || !isSkippedFolder(entry.name)) queue.push(...(await childrenOf(entry)));
      continue;
    }
    files.push({ path, blob: await new Promise<File>((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject)) });
    if (isWanted(path)) wanted++;
  }
  return files;
}
