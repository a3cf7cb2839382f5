// Lists the rules that can be added to a pod, and the labels and taints that can be given to a node. They come from what exists.
import type { FoundAttempt, NodeSettings, SchedulingChoicesAnswer } from '#protocol/index.ts';
import { type Tag, isOwnTag, tagsOn } from './node-edits.ts';
import { type AddedRule, HOSTNAME, ZONE, sharedLabels } from './pod-edits.ts';

/** Offered in a cluster that has none of its own. */
const SAMPLES = { labels: ['disk=ssd'], taints: ['gpu=true:NoSchedule'], priorityClass: { name: 'high', value: 1000 } };

const collator = new Intl.Collator('en', { numeric: true });

function allTags(nodes: readonly NodeSettings[], tag: Tag): readonly string[] {
  return [...new Set(nodes.flatMap((node) => tagsOn(node, tag)))].sort(collator.compare);
}

/** `nodes` have the edits so far, so a label that was just given to a node can be asked for. */
export function ruleChoices({ pod }: FoundAttempt, choices: SchedulingChoicesAnswer, nodes: readonly NodeSettings[]): readonly AddedRule[] {
  const rules = (kind: AddedRule['kind'], texts: readonly string[]): readonly AddedRule[] =>
    texts.map((text) => ({ type: 'add', kind, text }));
  const labels = allTags(nodes, 'labels');
  const withKey = (key: string): readonly string[] => labels.filter((label) => label.startsWith(`${key}=`));
  const nodeLabels = [...labels.filter(isOwnTag), ...withKey(ZONE), ...withKey(HOSTNAME)];

  const ownLabels = Object.entries(sharedLabels(pod)).map((label) => label.join('='));
  const podLabels = [...new Set([...choices.podLabels, ...ownLabels])];
  const topologies = ownLabels.length > 0 ? [HOSTNAME, ZONE].filter((key) => withKey(key).length > 0) : [];
  const classes = choices.priorityClasses.length > 0 ? choices.priorityClasses : [SAMPLES.priorityClass];

  return [
    ...rules('selects', nodeLabels),
    ...rules('prefers', nodeLabels),
    ...rules('near', podLabels),
    ...rules('away', podLabels),
    ...rules('spreads', topologies),
    ...rules('tolerates', allTags(nodes, 'taints').filter(isOwnTag)),
    ...classes.map(({ name, value }): AddedRule => ({ type: 'add', kind: 'priority', text: name, value })),
  ];
}

/** Lists the labels or taints that the pod selects, or that a node has or had before the edits. */
export function tagChoices({ pod }: FoundAttempt, nodes: readonly NodeSettings[], tag: Tag): readonly string[] {
  const selected = tag === 'labels' ? Object.entries(pod.spec?.nodeSelector ?? {}).map((label) => label.join('=')) : [];
  const known = [...new Set([...selected, ...allTags(nodes, tag)])].filter(isOwnTag);
  return known.length > 0 ? known : SAMPLES[tag];
}
