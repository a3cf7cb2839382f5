// Hands out what a link would open: as the link itself, as a small file, or with the whole of Wheelhouse as one file.
import '../../kit/texts/sharing.ts';
import i18next from 'i18next';
import { readText } from '#app/state/read-text.ts';
import { isOnDisk } from '#app/state/address.ts';
import { LINK_FILE_EXTENSION, formatLinkFile, parseLinkFile, queryAndFragmentOf } from '#app/state/files/link-file.ts';
import { pageAddress, siteAddress } from '#app/state/reading.ts';
import { copyText } from '../../kit/clipboard.ts';
import { notify, notifyUntilRead } from '../../kit/notices.ts';

/** Chromium accepts no longer address. */
const ADDRESS_MAX = 2 * 1024 * 1024 - 4096;
const LINK_FILE_MAX_BYTES = 2 * ADDRESS_MAX;

const downloads = () => import('./download.ts');

/** The link at which a file opens, and the name under which it is saved. */
export interface Handout {
  readonly link: URL;
  readonly name: string;
}

function checkLength(link: URL): void {
  if (link.href.length > ADDRESS_MAX) throw new Error(i18next.t('oneFile.tooLarge', { ns: 'sharing' }));
}

export async function saveLinkFile({ link, name }: Handout): Promise<void> {
  checkLength(link);
  (await downloads()).downloadText(name + LINK_FILE_EXTENSION, formatLinkFile(link));
  notify(i18next.t('linkFile.saved', { ns: 'sharing' }));
}

/** Copies a link, and says so with `copied`. On a disk, it saves the link as a file. */
export async function shareLink(handout: Handout, copied: string): Promise<void> {
  if (isOnDisk) return saveLinkFile(handout);

  await copyText(handout.link.href);
  notify(copied);
}

export async function openLinkFile(file: Blob, name: string): Promise<void> {
  const decoded = await readText(file, LINK_FILE_MAX_BYTES);
  const link = typeof decoded === 'object' ? parseLinkFile(decoded.text, pageAddress()) : 'damaged';
  if (typeof link === 'string') return notifyUntilRead({ kind: 'problem', text: i18next.t(`linkFile.${link}`, { ns: 'sharing', name }) });

  // `assign` would not load the page again if only the fragment differed.
  globalThis.history.pushState(null, '', link);
  globalThis.location.reload();
}

async function readSiteFile(path: string): Promise<Uint8Array> {
  const response = await fetch(siteAddress(path)).catch(() => undefined);
  // A server may answer an unknown path with the page.
  const isPage = path !== 'index.html' && response?.headers.get('Content-Type')?.startsWith('text/html') === true;
  if (!response?.ok || isPage)
    throw new Error(i18next.t(import.meta.env.DEV ? 'oneFile.notBuilt' : 'oneFile.notRead', { ns: 'sharing', path }));
  return new Uint8Array(await response.arrayBuffer());
}

/** Saves the whole of Wheelhouse as one file, which opens on a handout if there is one. */
export async function saveOneFile(handout: Handout | undefined, onProgress: (share: number) => void): Promise<void> {
  if (handout) checkLength(handout.link);

  const [{ packSite }, { downloadPieces }] = await Promise.all([import('#lib/one-file/pack.ts'), downloads()]);
  const pieces = await packSite({ read: readSiteFile, address: handout && queryAndFragmentOf(handout.link), onProgress });
  downloadPieces(`${handout?.name ?? 'wheelhouse'}.html`, pieces);
}
