import i18next from 'i18next';
import { folderOfClosed, restoreClosedFiles } from '#app/ui/actions/files/closed-files.ts';
import { type ClosedFiles, type EditorFile, activateFile, closeFile, fileWithId } from '#app/ui/actions/files/files.ts';
import { notify } from '#app/ui/kit/notices.ts';

/** Returns `web.yaml` for a file, and `shop/` for the files of a folder. */
export function nameOfClosed(record: ClosedFiles): string {
  const folder = folderOfClosed(record);
  if (folder !== '') return `${folder}/`;

  const name = record.files[0]?.name ?? '';
  return record.files.length === 1 ? name : i18next.t('closed.others', { ns: 'work', name });
}

/** Restores files, shows the first, and says so if their name has changed. */
export function restoreAndShow(record: ClosedFiles): void {
  const restored = restoreClosedFiles(record);
  if (!restored) return;

  const first = fileWithId(restored.files[0]?.id ?? '');
  if (first) activateFile(first.id);

  const [name, free] = [nameOfClosed(record), nameOfClosed(restored)];
  if (name !== free) notify(i18next.t('closed.renamed', { ns: 'work', name, free }));
}

/** Closes a file, or the files of a folder, and offers to undo that. */
export function closeWithUndo(files: readonly EditorFile[]): void {
  const record = files.flatMap(({ id }) => closeFile(id) ?? []).at(-1);
  if (!record) return;

  const action = { label: i18next.t('undoAction', { ns: 'shell' }), run: () => restoreAndShow(record) };
  notify(i18next.t('closed', { ns: 'editor', name: nameOfClosed(record) }), { action });
}
