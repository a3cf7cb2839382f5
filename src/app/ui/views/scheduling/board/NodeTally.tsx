// The nodes of a cluster that is too large for a row of cards. Each is a bar of its new, old and other pods, with their number.
import { memo, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { shallow } from 'zustand/shallow';
import { countedDomain, isOlder } from '#app/scenes/board/frame.ts';
import { NODES_DRAWN_MAX, type NodeGroup, tallyLayout } from '#app/scenes/board/layout.ts';
import { type PodContext, isQuietPod } from '#app/scenes/board/nodes.ts';
import { distinctNames } from '#app/scenes/diagram/distinct-names.ts';
import { fittedName, inLetters } from '#app/scenes/diagram/names.ts';
import { nodeState } from '#app/scenes/diagram/pods.ts';
import { revisionKey } from '#app/scenes/diagram/revisions.ts';
import { identityOf } from '#app/state/identity.ts';
import type { Room } from '#app/ui/diagram/Canvas.tsx';
import { Note, Zone } from '#app/ui/diagram/Card.tsx';
import { versionColor } from '#app/ui/diagram/shapes/versions.ts';
import type { BoardNode, BoardPod } from '#protocol/board.ts';
import { type ShownStep, nodeOfMove } from './shown-step.ts';
import { Count, WIDE_COUNT_PX } from './Count.tsx';
import styles from './Board.module.css';

/** The longest bar leaves the rest of its cell to the number. */
const BAR_PERCENT = 60;
const LETTER_PX = 7.2;

interface CellProps {
  readonly node: BoardNode;
  readonly label: string;
  readonly pods: readonly BoardPod[];
  readonly context: PodContext;
  readonly peak: number;
  /** Set if the node is itself a domain of the rule. */
  readonly count: number | undefined;
  readonly isCurrent: boolean;
}

/** Each step builds new lists and objects, but changes few nodes. */
const haveEqualParts = (a: CellProps, b: CellProps): boolean =>
  (Object.keys(a) as (keyof CellProps)[]).every((key) => shallow(a[key], b[key]));

const Cell = memo(function Cell({ node, label, pods, context, peak, count, isCurrent }: CellProps): React.JSX.Element {
  const staying = pods.filter(({ isSystem, phase }) => !isSystem && phase !== 'Terminating');
  const older = staying.filter((pod) => isOlder(pod, context)).length;
  const other = staying.filter((pod) => isQuietPod(pod, context)).length;
  const ends = [staying.length - older - other, staying.length - other, staying.length];

  return (
    <div
      className={styles['cell']}
      role="group"
      aria-label={node.name}
      title={node.name}
      data-state={nodeState(node)}
      style={{ backgroundSize: ends.map((end) => `${(BAR_PERCENT * end) / peak}% 9px`).join() }}
      data-subject={isCurrent ? 'now' : undefined}
      data-node={node.name}
      data-testid="board-node"
    >
      {label}
      <b>{node.domains[context.ruleIndex]?.isCounted === false ? '–' : (count ?? staying.length - other)}</b>
    </div>
  );
}, haveEqualParts);

function useLabels(nodes: readonly BoardNode[], letters: number): ReadonlyMap<string, string> {
  const names = nodes.map(({ name }) => name).join();
  return useMemo(
    () => new Map(Array.from(distinctNames(names.split(','), letters), ([name, label]) => [name, fittedName(label, inLetters(letters))])),
    [names, letters],
  );
}

interface Props extends ShownStep {
  readonly room: Room;
  readonly peak: number;
  readonly unnamedZone: string;
}

export function NodeTally({ frame, grouping, context, counts, event, versions, room, peak, unnamedZone }: Props): React.JSX.Element {
  const { t } = useTranslation('board');
  const { by, groups } = grouping;
  const { rows, rowHeight, groupColumns, nodeWidth } = tallyLayout(grouping, room);
  const labels = useLabels(frame.nodes, Math.floor((nodeWidth - 2) / LETTER_PX));

  const currentNode = nodeOfMove(event);
  const nodesMax = Math.ceil(NODES_DRAWN_MAX / groups.length);
  const columnsOf = ({ nodes }: NodeGroup): number => Math.max(1, Math.ceil(Math.min(nodes.length, nodesMax) / rows));

  function cells(group: NodeGroup): React.JSX.Element {
    const drawn = group.nodes.filter(({ name }, place) => place < nodesMax || name === currentNode).slice(-nodesMax);
    const style = { '--columns': columnsOf(group), '--rows': rows, '--row-height': `${rowHeight}px` } as React.CSSProperties;
    return (
      <div key="cells">
        <div className={styles['cells']} style={style}>
          {drawn.map((node) => (
            <Cell
              key={node.name}
              node={node}
              label={labels.get(node.name) ?? node.name}
              pods={frame.podsByNode.get(node.name) ?? []}
              count={by === 'domain' ? undefined : counts.get(countedDomain(node, context.ruleIndex))?.pods}
              isCurrent={node.name === currentNode}
              context={context}
              peak={peak}
            />
          ))}
        </div>
        {drawn.length < group.nodes.length && <Note>{t('more', { number: group.nodes.length - drawn.length })}</Note>}
      </div>
    );
  }

  function zone(group: NodeGroup): React.JSX.Element {
    const count = counts.get(group.name);
    const name = group.name ?? unnamedZone;
    return (
      <Zone key={name} className={styles['zone']} data-testid="board-zone">
        <div className={styles['zoneHead']}>
          <b title={name}>{name}</b>
          {count && <Count count={count} isWide={columnsOf(group) * nodeWidth >= WIDE_COUNT_PX} />}
        </div>
        {cells(group)}
      </Zone>
    );
  }

  const olderPod = frame.pods.find((pod) => isOlder(pod, context));
  const newerPod = frame.pods.find((pod) => pod.workload === frame.workload && !isOlder(pod, context));
  const colorOf = (pod: BoardPod | undefined): string => {
    const color = pod && versionColor(versions[revisionKey(pod)]);
    return color === undefined ? 'var(--identity)' : `var(--version-${color})`;
  };
  const colors = { '--newer': colorOf(newerPod), '--older': colorOf(olderPod) };

  const columns = groups.slice(0, groupColumns).map((group) => `minmax(0, ${columnsOf(group)}fr)`);
  return (
    <div
      className={styles['zones']}
      style={{ gridTemplateColumns: columns.join(' '), ...colors }}
      data-identity={identityOf(frame.workload)}
    >
      {groups.map(by === 'nothing' ? cells : zone)}
    </div>
  );
}
