// Entry points for opening and downloading files. The code behind them loads on demand.
import i18next from 'i18next';
import { CommandAbandonedError } from '#app/state/worker-client.ts';
import { lazyModule } from '../../kit/lazy.tsx';
import { notify, reasonOf } from '../../kit/notices.ts';
import type * as downloadModule from './download.ts';

const downloading = lazyModule(() => import('./download.ts'));

type FileOpener = (files: readonly File[], folders: readonly FileSystemEntry[]) => Promise<void>;
let opener: FileOpener | undefined;

/** Sets what opens the user's files. The app supplies it, because a file may belong to any feature. */
export function setFileOpener(open: FileOpener): void {
  opener = open;
}

let workSaver: (() => Promise<void>) | undefined;

/** Sets what saves all of the user's work to a file. The app supplies it, because the work belongs to several features. */
export function setWorkSaver(save: () => Promise<void>): void {
  workSaver = save;
}

export function saveAllWork(): void {
  workSaver?.().catch(reportFailure);
}

export function reportFailure(error: unknown): void {
  // The user has left the cluster or stopped its worker, so nobody waits for the result.
  if (error instanceof CommandAbandonedError) return;

  notify(i18next.t('failed', { ns: 'work', reason: reasonOf(error) }), { kind: 'problem' });
}

export function openFiles(files: readonly File[], folders: readonly FileSystemEntry[] = []): void {
  opener?.(files, folders).catch(reportFailure);
}

/** Shows the browser's picker and opens what the user chooses. */
export function pickFiles(kind: 'files' | 'folder' | 'session' | 'sheet', onPicked?: () => void): void {
  const input = document.createElement('input');
  input.type = 'file';
  input.multiple = true;
  input.webkitdirectory = kind === 'folder';
  if (kind === 'session') input.accept = '.json';
  if (kind === 'sheet') input.accept = '.md,.markdown,.mdx,.txt,.zip,.yaml,.yml';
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
