// The lines from the pod, or from one of its rules, to the nodes.
import { type RuleLink, tagAnchor } from '#app/scenes/scheduling/rule-links.ts';
import { type DecisionFrame, type Region, type SceneNode, volumesIn } from '#app/scenes/scheduling/scene.ts';
import type { Link } from '#app/ui/diagram/Edge.tsx';
import { diskAnchor } from './RegionZone.tsx';

/** A rule's line enters a card at its right edge, where there is no text, and runs straight down from there. */
export function linksTo(
  { found, step }: DecisionFrame,
  { node, verdict, victims }: SceneNode,
  link: RuleLink | undefined,
  region: Region | undefined,
): readonly Link[] {
  const prefix = region ? 'over ' : '';
  const isResult = step.kind === 'result';
  const state = ({ chosen: 'now', rejected: 'refused', feasible: undefined, pending: undefined } as const)[verdict];
  const look = { route: 'down', state } as const;

  const entry = `${prefix}entry ${node.name}`;
  const disks = region ? volumesIn(found, region) : [];
  const disk = disks.find(({ claim }) => link?.rule === tagAnchor('', { code: 'volume', text: claim }));
  const evidence = disk ? diskAnchor(node.region ?? '', disk.claim) : link?.evidence;

  if (step.kind === 'preempt' && victims.length > 0) return [{ ...look, state: 'now', from: 'pod exit', to: prefix + node.name }];
  if (!link) return verdict === (isResult ? 'chosen' : 'feasible') ? [{ ...look, from: 'pod exit', to: prefix + node.name }] : [];
  if (!evidence) return [{ ...look, from: link.rule, to: prefix + node.name }];
  return [
    { ...look, from: link.rule, to: entry, end: 'none' },
    { ...look, from: entry, to: evidence, testId: 'decision-link' },
  ];
}
