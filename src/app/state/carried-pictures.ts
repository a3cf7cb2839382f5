// A link has room for a few small pictures. Larger ones are left out of it, and only a file carries them, beside its link.
//
// A file opens by going to its link, so its pictures wait in the state of that history entry, where a reload finds them too.
import { isObject } from '#lib/base/is-object.ts';
import type { SavedSession, SheetPicture } from '#protocol/index.ts';
import { checkPictures } from './saved-sheet.ts';
import { fileScopeOf } from './sheet.ts';

/** The pictures of each sheet, by its `fileScopeOf`. */
export type CarriedPictures = Readonly<Record<string, readonly SheetPicture[]>>;

/** Firefox accepts no address of more than a megabyte. */
const LINK_CHARACTERS_MAX = 700_000;

export function picturesOf(sessions: readonly Pick<SavedSession, 'sheet'>[]): CarriedPictures | undefined {
  const sheets = sessions.flatMap(({ sheet }) => (sheet?.pictures?.some(({ data }) => data) ? sheet : []));
  return sheets.length > 0 ? Object.fromEntries(sheets.map((sheet) => [fileScopeOf(sheet), sheet.pictures ?? []])) : undefined;
}

export function fitInLink(pictures: CarriedPictures = {}): boolean {
  const all = Object.values(pictures).flat();
  return all.reduce((sum, { data = '' }) => sum + data.length, 0) <= LINK_CHARACTERS_MAX;
}

export function withoutPictures<Session extends SavedSession>(session: Session): Session {
  const { sheet } = session;
  if (!sheet?.pictures) return session;

  const pictures = sheet.pictures.map(({ source, problem = 'leftOut' }) => ({ source, problem }));
  return { ...session, sheet: { ...sheet, pictures } };
}

/** Returns the state of a history entry that carries pictures. They are checked when they are taken out. */
export const stateWithPictures = (pictures: unknown): unknown => (pictures === undefined ? null : { pictures });

/** Puts back the pictures that were left out of the address. */
export function withCarriedPictures<Session extends SavedSession>(session: Session): Session {
  const { sheet } = session;
  const state: unknown = globalThis.history?.state;
  const carried = sheet && isObject(state) && isObject(state['pictures']) ? state['pictures'][fileScopeOf(sheet)] : undefined;
  return sheet && Array.isArray(carried) ? { ...session, sheet: { ...sheet, pictures: checkPictures(carried) } } : session;
}

/** Never throws. If the browser refuses so much, a reload shows the pictures as left out. */
export function carryPictures(pictures: CarriedPictures | undefined): void {
  try {
    globalThis.history.replaceState(stateWithPictures(pictures), '');
  } catch {
    // The entry stays as it was.
  }
}
