// Entry points for opening and downloading files. The code behind them loads on demand.
import i18next from 'i18next';
import { lazyModule } from '../shared/lazy.tsx';
import { notify, reasonOf } from '../shared/notices.ts';
import type * as downloadModule from './download.ts';

const opening = lazyModule(() => import('./open-files.ts'));
const downloading = lazyModule(() => import('./download.ts'));

export function reportFailure(error: unknown): void {
  notify(i18next.t('failed', { ns: 'work', reason: reasonOf(error) }), { kind: 'problem' });
}

export function openFiles(files: readonly File[], folders: readonly FileSystemEntry[] = []): void {
  opening
    .load()
    .then(() => opening.value?.openFiles(files, folders))
    .catch(reportFailure);
}

/** Shows the browser's picker and opens what the user chooses. */
export function pickFiles(kind: 'files' | 'folder' | 'session', onPicked?: () => void): void {
  const input = document.createElement('input');
  input.type = 'file';
  input.multiple = true;
  input.webkitdirectory = kind === 'folder';
  if (kind === 'session') input.accept = '.json';
  // Safari sends no `change` to an input that is not in the document.
  input.hidden = true;
  document.body.append(input);
  input.addEventListener('cancel', () => input.remove());
  input.addEventListener('change', () => {
    input.remove();
    onPicked?.();
    openFiles([...(input.files ?? [])]);
  });
  input.click();
}

export function download(run: (downloads: typeof downloadModule) => void | Promise<void>): void {
  downloading
    .load()
    .then(() => downloading.value && run(downloading.value))
    .catch(reportFailure);
}
