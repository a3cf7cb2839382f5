// Hands out what a link would open: as the link itself, as a small file, or with the whole of Wheelhouse as one file.
import '../../kit/texts/sharing.ts';
import i18next from 'i18next';
import { readText } from '#app/state/read-text.ts';
import { isOnDisk } from '#app/state/address.ts';
import { type CarriedPictures, fitInLink, stateWithPictures } from '#app/state/carried-pictures.ts';
import { LINK_FILE_EXTENSION, formatLinkFile, parseLinkFile, picturesInLinkFile, queryAndFragmentOf } from '#app/state/files/link-file.ts';
import { pageAddress, siteAddress } from '#app/state/reading.ts';
import { copyText } from '../../kit/clipboard.ts';
import { notify, notifyUntilRead } from '../../kit/notices.ts';
import { reportFailure } from './actions.ts';

/** Chromium accepts no longer address. */
const ADDRESS_MAX = 2 * 1024 * 1024 - 4096;
/** A link file may also have pictures. */
const LINK_FILE_MAX_BYTES = 64 * 1024 * 1024;
/** Some chat and mail programs truncate URLs longer than this. */
export const LONG_ADDRESS = 8_000;

const downloads = () => import('./download.ts');

/** The link at which a file opens, and the name under which it is saved. */
export interface Handout {
  readonly link: URL;
  readonly name: string;
  /** The pictures of its sheets, whether or not the link has them. */
  readonly pictures?: CarriedPictures | undefined;
}

const leftOutOf = ({ pictures }: Handout): CarriedPictures | undefined => (fitInLink(pictures) ? undefined : pictures);

/** Says that pictures have made a link too long, if they have. */
export function pictureWarning(handout: Handout): string | undefined {
  const { length } = handout.link.href;
  if (leftOutOf(handout)) return i18next.t('pictures.leftOut', { ns: 'sharing' });
  return handout.pictures && length > LONG_ADDRESS ? i18next.t('pictures.long', { ns: 'sharing', total: length }) : undefined;
}

function checkLength(link: URL): void {
  if (link.href.length > ADDRESS_MAX) throw new Error(i18next.t('oneFile.tooLarge', { ns: 'sharing' }));
}

export async function saveLinkFile(handout: Handout): Promise<void> {
  const { link, name } = handout;
  checkLength(link);
  (await downloads()).downloadText(name + LINK_FILE_EXTENSION, formatLinkFile(link, leftOutOf(handout)));
  notify(i18next.t('linkFile.saved', { ns: 'sharing' }));
}

/** Copies a link, and says so with `copied`. On a disk, it saves the link as a file. */
export async function shareLink(handout: Handout, copied: string): Promise<void> {
  if (isOnDisk) return saveLinkFile(handout);

  await copyText(handout.link.href);

  const warning = pictureWarning(handout);
  if (warning === undefined) return notify(copied);

  const action = { label: i18next.t('pictures.save', { ns: 'sharing' }), run: () => void saveLinkFile(handout).catch(reportFailure) };
  notifyUntilRead({ kind: 'problem', text: warning, action });
}

export async function openLinkFile(file: Blob, name: string): Promise<void> {
  const decoded = await readText(file, LINK_FILE_MAX_BYTES);
  const text = typeof decoded === 'object' ? decoded.text : '';
  const link = parseLinkFile(text, pageAddress());
  if (typeof link === 'string') return notifyUntilRead({ kind: 'problem', text: i18next.t(`linkFile.${link}`, { ns: 'sharing', name }) });

  // `assign` would not load the page again if only the fragment differed.
  globalThis.history.pushState(stateWithPictures(picturesInLinkFile(text)), '', link);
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
  const start = handout && { address: queryAndFragmentOf(handout.link), state: stateWithPictures(leftOutOf(handout)) };
  const pieces = await packSite({ read: readSiteFile, ...start, onProgress });
  downloadPieces(`${handout?.name ?? 'wheelhouse'}.html`, pieces);
}
