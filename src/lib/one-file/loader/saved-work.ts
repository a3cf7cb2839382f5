// Keeps an older file away from the work of a newer one. Old files stay on people's disks, and some browsers give all of them one storage.

/** Without the page's prefix, because it is no sign of saved work. */
export const NEWEST_RELEASE_KEY = 'wheelhouse-one-file.newest-release';

/** Example: 1.10.0 is newer than 1.9.2. */
export function isNewer(release: string, than: string): boolean {
  const [own, other] = [release, than].map((text) => text.split('.').map((part) => Number.parseInt(part) || 0));
  const differences = (own ?? []).map((part, index) => part - (other?.[index] ?? 0));
  return (differences.find((difference) => difference !== 0) ?? 0) > 0;
}

/** The page takes this for a browser that denies storage. It then keeps its work in memory, and offers to download it. */
function denyStorage(): void {
  for (const name of ['localStorage', 'sessionStorage', 'indexedDB'])
    Object.defineProperty(window, name, {
      get: () => {
        throw new DOMException('A newer release uses this storage', 'SecurityError');
      },
    });
}

/** Notes that this release uses the storage. If a newer one has done so, this one gets no storage, and the newer release is returned. */
export function claimStorage(release: string): string | undefined {
  try {
    const newest = localStorage.getItem(NEWEST_RELEASE_KEY) ?? release;
    if (isNewer(newest, release)) {
      denyStorage();
      return newest;
    }
    localStorage.setItem(NEWEST_RELEASE_KEY, release);
  } catch {
    // The page itself reports a storage that is denied or full.
  }
  return undefined;
}
