// The way of a log line: from its pod into a file, and from there to kubectl, or by way of Fluentd to the store.
import type { LogPipelineAnswer, NodeLogFile, StoryFrame } from '#protocol/index.ts';
import { type Leg, type Transfer, withoutEmptyLegs } from './transfer.ts';

export const LOG_ANCHORS = { store: 'store', kubectl: 'kubectl' } as const;

const TEXT_LETTERS = 28;
const shortened = (text: string): string => (text.length > TEXT_LETTERS ? `${text.slice(0, TEXT_LETTERS - 1)}…` : text);

type PlacedFile = NodeLogFile & { readonly node: string };

const filesOf = ({ nodes }: LogPipelineAnswer): readonly PlacedFile[] =>
  nodes.flatMap(({ name, files }) => files.map((file) => ({ ...file, node: name })));

/** Returns the answer after a step, with the counts of sent and stored lines from before it. */
function beforeShipping(before: LogPipelineAnswer, after: LogPipelineAnswer): LogPipelineAnswer {
  const nodes = after.nodes.map((node) => {
    const { sentLines = 0, bufferedLines = 0 } = before.nodes.find(({ name }) => name === node.name)?.collector ?? {};
    return { ...node, collector: node.collector && { ...node.collector, sentLines, bufferedLines } };
  });
  return { ...after, nodes, store: after.store && { ...after.store, storedLines: before.store?.storedLines ?? 0 } };
}

/** `kubectl logs` asks for a pod's file, and gets its lines. */
function readLegs(answer: LogPipelineAnswer, { caption }: StoryFrame): readonly Leg<LogPipelineAnswer>[] {
  const file = filesOf(answer).find(({ pod }) => caption.params['log'] === pod);
  if (!file) return [];

  const question = { from: LOG_ANCHORS.kubectl, to: file.path, text: `logs ${file.pod}` };
  const reply = { from: file.path, to: LOG_ANCHORS.kubectl, text: shortened(file.lastLine ?? '') };
  return (file.lastLine ? [question, reply] : [question]).map((transfer) => ({ transfers: [transfer], shown: answer }));
}

export function logLegs(before: LogPipelineAnswer, after: LogPipelineAnswer, frame: StoryFrame): readonly Leg<LogPipelineAnswer>[] {
  const [earlier, files] = [filesOf(before), filesOf(after)];
  const earlierOf = ({ path }: NodeLogFile): NodeLogFile | undefined => earlier.find((file) => file.path === path);

  /** Lists a transfer for each file that has a new line at one place of the way. */
  const newLines = (
    place: 'lastLine' | 'collectedLine' | 'storedLine',
    way: (file: PlacedFile, line: string) => Transfer,
  ): readonly Transfer[] =>
    files.flatMap((file) => (file[place] && file[place] !== earlierOf(file)?.[place] ? way(file, shortened(file[place])) : []));

  // A store that has just started again has had its lines all along.
  const hasHadLines = !before.store && before.nodes.some(({ collector }) => collector?.sentLines);
  const printed = newLines('lastLine', ({ containerId, path }, text) => ({ from: containerId, to: path, text }));
  const collected = hasHadLines ? [] : newLines('collectedLine', ({ path, node }, text) => ({ from: path, to: node, text }));
  const stored = hasHadLines
    ? []
    : newLines('storedLine', ({ node, pod }, line) => ({ from: node, to: LOG_ANCHORS.store, text: `${pod}: ${line}` }));

  // A pod whose container has only restarted keeps its row.
  const removed = earlier
    .filter(
      ({ podUid, node }) => files.every((file) => file.podUid !== podUid) && after.nodes.some(({ name, isOn }) => name === node && isOn),
    )
    .map(({ containerId, path, pod }) => ({ from: containerId, to: path, text: `${pod}.log`, isRemoval: true }));

  const unshipped = beforeShipping(before, after);
  const unprinted = unshipped.nodes.map((node) => ({
    ...node,
    files: node.files.map((file) => ({ ...file, lastLine: earlierOf(file)?.lastLine })),
  }));
  return withoutEmptyLegs([
    { transfers: removed, shown: before },
    { transfers: printed, shown: { ...unshipped, nodes: unprinted } },
    { transfers: collected, shown: unshipped },
    { transfers: stored, shown: unshipped },
    ...readLegs(after, frame),
  ]);
}
