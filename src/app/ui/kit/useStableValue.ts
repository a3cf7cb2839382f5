import { useMemo, useState } from 'react';

/** Returns the same object for as long as `value` has the same content. It compares JSON, so the value must contain no Map or Set. */
export function useStableValue<T>(value: T): T {
  const json = useMemo(() => JSON.stringify(value), [value]);
  const [kept, setKept] = useState({ json, value });
  if (kept.json === json) return kept.value;

  setKept({ json, value });
  return value;
}
