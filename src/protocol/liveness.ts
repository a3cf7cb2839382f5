// Detects a worker that ended without an error event, because it closed or the browser killed it. The worker holds a Web Lock for its
// lifetime, and the page acquires the lock once the worker is gone, so a long computation is never mistaken for a crash. Without Web Locks
// (a remote page over plain HTTP), the only sign is a missing reply; see WorldClient.

/** Called by the worker. Resolves once the lock is held, or with `false` if Web Locks are unavailable. */
export function holdWhileAlive(name: string): Promise<boolean> {
  // `navigator.locks` is undefined outside secure contexts, despite its type.
  const locks = navigator.locks as LockManager | undefined;
  if (!locks || name === '') return Promise.resolve(false);
  return new Promise((resolve) => {
    void locks.request(name, () => {
      resolve(true);
      return new Promise<never>(() => undefined);
    });
  });
}

/** Called by the page. Resolves when the lock's holder is gone, unless `signal` was aborted first. */
export async function whenGone(name: string, signal: AbortSignal): Promise<void> {
  try {
    await navigator.locks.request(name, { signal }, () => undefined);
  } catch (error) {
    if (!signal.aborted) throw error;
    await new Promise<never>(() => undefined);
  }
}
