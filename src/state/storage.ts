// The browser's storage, which may be full, forbidden or absent: a preference that cannot be kept is not an error.

const PREFIX = 'wheelhouse.';
/** `tab`: what other tabs do not see; it outlives a reload and ends with the tab. */
type Area = 'browser' | 'tab';
const storageOf = (area: Area): Storage => (area === 'tab' ? globalThis.sessionStorage : globalThis.localStorage);

/** The stored text, or undefined where there is none or storage is unavailable. */
export function readStored(key: string, area: Area = 'browser'): string | undefined {
  try {
    return storageOf(area).getItem(PREFIX + key) ?? undefined;
  } catch {
    return undefined;
  }
}

/** Stores a text, or removes it when undefined. Answers whether the browser kept it. */
export function writeStored(key: string, value: string | undefined, area: Area = 'browser'): boolean {
  try {
    if (value === undefined) storageOf(area).removeItem(PREFIX + key);
    else storageOf(area).setItem(PREFIX + key, value);
    return true;
  } catch {
    return false;
  }
}
