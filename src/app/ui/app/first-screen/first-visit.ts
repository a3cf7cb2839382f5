// Decides, before the page's code has arrived, whether the page will open with the default cluster and file.

/** Any other parameter may ask for another cluster, view or layout. */
const NEUTRAL_PARAMETER = /^(?:lang|theme|presenter|utm_\w+)$/;
/** The keys of a visitor who has only read explainers. */
const NEUTRAL_KEY = /^wheelhouse\.(?:language|theme|presenter|explainers\.\w+)$/;

export function isBareAddress({ search, hash }: Pick<Location, 'search' | 'hash'>): boolean {
  return hash === '' && [...new URLSearchParams(search).keys()].every((name) => NEUTRAL_PARAMETER.test(name));
}

/** Whether the browser has saved work, or a layout that the user may have changed. Storage that is denied has neither. */
export async function hasVisited(): Promise<boolean> {
  try {
    if (Object.keys(localStorage).some((key) => key.startsWith('wheelhouse.') && !NEUTRAL_KEY.test(key))) return true;
    // Firefox before 126 cannot list databases, and throws.
    return (await indexedDB.databases()).some(({ name }) => name?.startsWith('wheelhouse'));
  } catch {
    return false;
  }
}
