// Which taints a pod tolerates.
import type { Taint, Toleration } from './generated/types.ts';

/** The first toleration that covers the taint. One that states no key or no effect covers any. */
export function tolerationOf(tolerations: readonly Toleration[] | undefined, taint: Taint): Toleration | undefined {
  if (!tolerations) return undefined;
  for (const toleration of tolerations) {
    const { key, effect, operator, value } = toleration;
    const matchesKey = !key || key === taint.key;
    const matchesEffect = !effect || effect === taint.effect;
    if (!matchesKey || !matchesEffect) continue;
    if (operator === 'Exists' || ((operator ?? 'Equal') === 'Equal' && (value ?? '') === (taint.value ?? ''))) return toleration;
  }
  return undefined;
}

/** Whether the taints keep a new pod off their node. PreferNoSchedule only lowers the node's score. */
export function hasForbiddingTaint(taints: readonly Taint[] | undefined, tolerations: readonly Toleration[] | undefined): boolean {
  if (taints) for (const taint of taints) if (taint.effect !== 'PreferNoSchedule' && !tolerationOf(tolerations, taint)) return true;
  return false;
}
