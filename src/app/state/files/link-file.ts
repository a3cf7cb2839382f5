// A link as a small file. A page that was opened from a disk shares these, because its own address is of no use to anyone else.
import { isObject } from '#lib/base/is-object.ts';
import type { CarriedPictures } from '../carried-pictures.ts';

export const LINK_FILE_FORMAT = 'wheelhouse-link';
export const LINK_FILE_EXTENSION = '.wheelhouse-link.json';
const VERSION = 1;

/** Returns the part of a link that says what to open, which is the same wherever the page is. */
export const queryAndFragmentOf = ({ search, hash }: URL): string => search + hash;

/** `pictures` are those that the link had no room for. */
export const formatLinkFile = (link: URL, pictures?: CarriedPictures): string =>
  `${JSON.stringify({ format: LINK_FILE_FORMAT, version: VERSION, address: queryAndFragmentOf(link), pictures })}\n`;

/** Returns the unchecked pictures of a file that `parseLinkFile` has accepted. */
export const picturesInLinkFile = (text: string): unknown => (JSON.parse(text) as { readonly pictures?: unknown }).pictures;

/** Returns the file's link as an address of `page`. It can lead nowhere else. */
export function parseLinkFile(text: string, page: URL): URL | 'damaged' | 'newer' {
  let file: unknown;
  try {
    file = JSON.parse(text);
  } catch {
    return 'damaged';
  }

  const { format, version, address } = isObject(file) ? file : { format: undefined, version: undefined, address: undefined };
  if (format !== LINK_FILE_FORMAT || typeof version !== 'number') return 'damaged';
  if (version > VERSION) return 'newer';
  if (typeof address !== 'string' || !/^(?:[?#]|$)/.test(address)) return 'damaged';

  const { search, hash } = new URL(address, 'https://wheelhouse.invalid/');
  return Object.assign(new URL(page), { search, hash });
}
