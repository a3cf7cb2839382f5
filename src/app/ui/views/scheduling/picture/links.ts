// The lines from a pod's rules to what they meet on the nodes. They compare and send nothing, so they have no arrowheads.
import { type RuleLink, tagAnchor } from '#app/scenes/scheduling/rule-links.ts';
import { type DecisionFrame, type Region, type SceneNode, volumesIn } from '#app/scenes/scheduling/scene.ts';
import type { Link } from '#app/ui/diagram/Edge.tsx';
import { diskAnchor } from './RegionZone.tsx';

/** A rule's line enters a card at its right edge, where there is no text, and runs straight down from there. */
export function linksTo(
  { found }: DecisionFrame,
  { node, verdict }: SceneNode,
  link: RuleLink | undefined,
  region: Region | undefined,
): readonly Link[] {
  if (!link) return [];

  const prefix = region ? 'over ' : '';
  const state = ({ chosen: 'now', rejected: 'refused', feasible: undefined, pending: undefined } as const)[verdict];
  const look = { route: 'down', state, end: state === 'refused' ? 'cross' : 'none' } as const;

  const entry = `${prefix}entry ${node.name}`;
  const disks = region ? volumesIn(found, region) : [];
  const disk = disks.find(({ claim }) => link.rule === tagAnchor('', { code: 'volume', text: claim }));
  const evidence = disk ? diskAnchor(node.region ?? '', disk.claim) : link.evidence;

  if (!evidence) return [{ ...look, from: link.rule, to: prefix + node.name }];
  return [
    { ...look, from: link.rule, to: entry, end: 'none' },
    { ...look, from: entry, to: evidence, testId: 'decision-link' },
  ];
}
