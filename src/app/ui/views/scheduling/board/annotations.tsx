// The board's counts, notes and highlights on the Cluster picture's machines and pods.
import type { ShownCount } from '#app/scenes/board/counts.ts';
import { type BoardFrame, countedDomain } from '#app/scenes/board/frame.ts';
import type { Grouping } from '#app/scenes/board/layout.ts';
import type { PodContext } from '#app/scenes/board/machines.ts';
import { boardPodWords } from '#app/scenes/board/pod-words.ts';
import type { BoardText } from '#app/scenes/board/words.ts';
import type { ClusterLayout } from '#app/scenes/cluster/layout.ts';
import type { Machine } from '#app/scenes/cluster/machines.ts';
import { podsOf } from '#app/scenes/cluster/tiles.ts';
import type { Annotations } from '#app/ui/diagram/cluster/context.ts';
import type { MoveEvent } from '#protocol/board.ts';
import { openDecision } from './BoardControls.tsx';
import { Count, WIDE_COUNT_PX } from './Count.tsx';
import styles from './Board.module.css';

/** The state of the board at the shown step. */
export interface ShownStep {
  readonly frame: BoardFrame;
  readonly grouping: Grouping;
  readonly context: PodContext;
  readonly counts: ReadonlyMap<string | undefined, ShownCount>;
  readonly event: MoveEvent | undefined;
}

/** The room on a plate for a count that changes, as a multiple of the plate's font size. */
const COUNT_EM = 3.4;
const NOT_COUNTED_FROM_PX = 170;

export const nodeOfMove = (event: MoveEvent | undefined): string | undefined => (event?.type === 'node' ? event.node : event?.pod.node);

/** Returns a node's count, if the node is itself a domain of the rule. */
function countOfNode(name: string, { frame, grouping, context, counts }: ShownStep): ShownCount | undefined {
  const node = frame.nodes.find((each) => each.name === name);
  return grouping.by === 'domain' ? undefined : counts.get(countedDomain(node, context.ruleIndex));
}

function tileAnnotations({ frame, context, event }: ShownStep, hasKeys: boolean, t: BoardText): Annotations['tile'] {
  return (tile) => {
    const uid = podsOf(tile)[0]?.uid;
    const own = event?.pod?.uid === uid ? event : undefined;
    const pod = own?.pod ?? frame.pods.find((each) => each.uid === uid);
    if (!pod) throw new Error(`The board has no pod for the tile ${tile.name}`);

    const objectKey = hasKeys ? `pods/${pod.key}` : undefined;
    return {
      objectKey,
      words: boardPodWords(pod, context, own, t),
      highlight: own && (own.type === 'notPlaced' ? 'refused' : 'now'),
      onClick: pod.attemptId === 0 ? undefined : () => openDecision(pod.key, pod.attemptId),
      attributes: { 'data-testid': 'board-pod', 'data-key': objectKey, 'data-event': own?.type },
    };
  };
}

/** @param hasKeys a demo's stop may point at a pod by its key */
export function boardAnnotations(step: ShownStep, layout: ClusterLayout, hasKeys: boolean, t: BoardText): Annotations {
  const { frame, grouping, context, counts, event } = step;
  const machineWidth = layout.machines[0]?.box.width ?? 0;
  const uncounted = new Set(frame.nodes.filter(({ domains }) => domains[context.ruleIndex]?.isCounted === false).map(({ name }) => name));
  const hasAsides = uncounted.size > 0 || (frame.counts !== undefined && grouping.by !== 'domain');

  function asideOf({ name, state }: Machine): React.ReactNode {
    const count = countOfNode(name, step);
    if (count) return <Count count={count} isWide={machineWidth >= WIDE_COUNT_PX && state === 'ready'} />;
    if (!uncounted.has(name)) return undefined;

    return (
      <span className={styles['count']} title={t('notCounted')}>
        {machineWidth >= NOT_COUNTED_FROM_PX ? t('notCounted') : '–'}
      </span>
    );
  }

  return {
    tile: tileAnnotations(step, hasKeys, t),
    asideWidth: hasAsides ? COUNT_EM * layout.sizes.plateFont : 0,
    machine: (machine) => {
      const { name } = machine;
      const isCurrent = name === nodeOfMove(event);
      const attributes = { 'data-testid': 'board-node', 'data-node': name, 'data-anchor': isCurrent ? 'target' : undefined };
      return { attributes, highlight: isCurrent ? 'now' : undefined, aside: asideOf(machine) };
    },
    zone: (name) => {
      const count = counts.get(name);
      const width = layout.zones.find((zone) => zone.name === name)?.box.width ?? 0;
      return { attributes: { 'data-testid': 'board-zone' }, aside: count && <Count count={count} isWide={width >= WIDE_COUNT_PX} /> };
    },
  };
}
