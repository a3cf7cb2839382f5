import type { Box } from '../diagram/curve.ts';
import { podGridFor } from './density.ts';

const ROW = { width: 120, height: 18 } as const;

/** Returns the row for a node's taints at the bottom of its pods' area, or undefined if the pods need that room. */
export function taintsBox(area: Box, podCount: number): Box | undefined {
  const podsHeight = podCount === 0 ? 0 : podGridFor(podCount, area).usedHeight;
  if (area.width < ROW.width || podsHeight + ROW.height > area.height) return undefined;
  return { ...area, y: area.y + area.height - ROW.height, height: ROW.height };
}
