import { useEffect, useState } from 'react';

/** Calls `load` whenever it is another function. The last result stays until the next one arrives, and if a call fails. */
export function useResolved<Result>(load: () => Promise<Result>): Result | undefined {
  const [result, setResult] = useState<Result>();
  useEffect(() => {
    const stop = new AbortController();
    load().then(
      (loaded) => !stop.signal.aborted && setResult(loaded),
      () => undefined,
    );
    return () => stop.abort();
  }, [load]);
  return result;
}
