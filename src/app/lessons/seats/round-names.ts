// The rounds of the seats, as `?seat=` names them.

/** Within each list, a round leads to the next. */
const ROUND_SERIES = [
  ['controller', 'scheduler', 'kubelet', 'flow'],
  ['resources', 'taints', 'affinity'],
] as const;

export type RoundName = (typeof ROUND_SERIES)[number][number];

export const ROUND_NAMES: readonly RoundName[] = ROUND_SERIES.flat();

export const roundNamed = (name: string | undefined): RoundName | undefined => ROUND_NAMES.find((each) => each === name);

export function roundAfter(name: RoundName): RoundName | undefined {
  const series: readonly RoundName[] = ROUND_SERIES.find((each) => each.some((round) => round === name)) ?? [];
  return series[series.indexOf(name) + 1];
}
