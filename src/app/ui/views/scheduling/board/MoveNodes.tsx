// The nodes at a move, on the cards and in the places that a decision gives them.
import { useTranslation } from 'react-i18next';
import { countedDomain } from '#app/scenes/board/frame.ts';
import type { NodeGroup } from '#app/scenes/board/layout.ts';
import { drawnNode, podsOn } from '#app/scenes/board/nodes.ts';
import { nameInKey } from '#app/scenes/board/words.ts';
import { distinctNames } from '#app/scenes/diagram/distinct-names.ts';
import { shortPodName } from '#app/scenes/diagram/names.ts';
import { nodeState } from '#app/scenes/diagram/pods.ts';
import { type NodeRow, shapeSize } from '#app/scenes/scheduling/arrangement.ts';
import { columnTops, magnifiedTops, requestedResources, steadyTops } from '#app/scenes/scheduling/blocks.ts';
import type { SceneNode } from '#app/scenes/scheduling/scene.ts';
import { capacityText } from '#app/scenes/scheduling/requests.ts';
import { useViewRules } from '#app/ui/actions/useViewRules.ts';
import { Note, Row } from '#app/ui/diagram/Card.tsx';
import type { BoardNode, BoardPod } from '#protocol/board.ts';
import { Columns, type Ghost } from '../picture/Columns.tsx';
import { NodeCard } from '../picture/NodeCard.tsx';
import picture from '../picture/Picture.module.css';
import { type PodDrawing, PodTiles } from '../picture/PodTiles.tsx';
import { Unmetered } from '../picture/Residents.tsx';
import { NodeGrid, NodeZone } from '../picture/Stage.tsx';
import { NodeTags } from '../picture/Tags.tsx';
import { openDecision } from '../timeline/moves.ts';
import { Count, WIDE_COUNT_PX } from './Count.tsx';
import { type Needs, type ShownStep, drawingOf, nodeOfMove } from './shown-step.ts';

/** Says on a node what the move has done there. */
function MoveStamp({ event }: Pick<ShownStep, 'event'>): React.ReactNode {
  const { t } = useTranslation(['board', 'scheduling']);
  if (event?.type !== 'placed' && event?.type !== 'removed') return undefined;

  return (
    <Row className={picture['stamp']} tone="now">
      <b>{event.type === 'placed' ? t('scheduling:picture.chosen') : t('removed', { pod: shortPodName(nameInKey(event.pod.key)) })}</b>
      {event.type === 'removed' && <span>{t(`cause.${event.removal.type}`)}</span>}
    </Row>
  );
}

/** A node's count, if it is itself a domain of the rule. */
function NodeCount({
  node,
  shown: { grouping, context, counts },
}: {
  readonly node: BoardNode;
  readonly shown: ShownStep;
}): React.ReactNode {
  const { t } = useTranslation('board');
  if (node.domains[context.ruleIndex]?.isCounted === false) return t('notCounted');

  const count = grouping.by === 'domain' ? undefined : counts.get(countedDomain(node, context.ruleIndex));
  return count && <Count count={count} isWide={false} />;
}

interface Props {
  readonly shown: ShownStep;
  readonly needs: Needs;
  readonly row: NodeRow;
  /** Rules count the pods, so they are tiles whatever they request. */
  readonly hasRules: boolean;
  readonly hasFoot: boolean;
  readonly unnamedZone: string;
}

interface MoveNodeProps extends Pick<Props, 'shown' | 'needs' | 'row' | 'hasFoot'> {
  readonly node: BoardNode;
  /** The name, shortened to the card's width. */
  readonly name: string;
  readonly pods: readonly BoardPod[];
  /** Undefined if pods are tiles. */
  readonly columns: Ghost | undefined;
}

function MoveNode({ node, name, pods, columns, shown, needs, row, hasFoot }: MoveNodeProps): React.JSX.Element {
  const { t } = useTranslation('board');
  // A larger node scores better, and tiles do not show its size.
  const hasOtherSize = shown.frame.nodes.some(({ cpuMilli }) => cpuMilli !== node.cpuMilli);
  const amount = capacityText('cpu', node.cpuMilli);
  const isSlide = useViewRules((rules) => rules.isSlide);
  const scene: SceneNode = { node: drawnNode(node, pods), verdict: 'pending', victims: [] };
  const isCurrent = node.name === nodeOfMove(shown.event);
  const drawings = pods.map((pod): PodDrawing => {
    const onClick = pod.attemptId === 0 ? undefined : () => openDecision(pod.key, pod.attemptId);
    return { ...drawingOf(pod, shown, t), slot: needs.slots.get(pod.uid), onClick };
  });

  const tags = (
    <>
      <NodeTags scene={scene} />
      {!columns && hasOtherSize && <Note>{isSlide ? amount : t('picture.holds', { ns: 'scheduling', amount })}</Note>}
      {columns && <Unmetered scene={scene} ghost={columns} />}
    </>
  );
  return (
    <NodeCard
      name={name}
      anchor={node.name}
      state={nodeState(node)}
      highlight={isCurrent ? 'now' : undefined}
      aside={shown.frame.counts && <NodeCount node={node} shown={shown} />}
      tags={tags}
      foot={hasFoot && (isCurrent ? <MoveStamp event={shown.event} /> : undefined)}
      data-testid="board-node"
      data-node={node.name}
      data-key={`nodes//${node.name}`}
    >
      {columns ? (
        <Columns scene={scene} ghost={{ ...columns, drawings: new Map(drawings.map((each) => [each.key, each])) }} />
      ) : (
        <PodTiles
          className={picture['pods']}
          pods={drawings.filter(({ slot }) => slot !== undefined)}
          isSmall={needs.peak > row.namedPods}
          shapeSize={shapeSize(needs.peak, row)}
        />
      )}
    </NodeCard>
  );
}

export function MoveNodes({ hasRules, unnamedZone, ...look }: Props): React.JSX.Element {
  const isIllustration = useViewRules((rules) => rules.isIllustration);
  const { shown, needs, row } = look;
  const { frame, grouping, counts, removals } = shown;
  const podsOf = (node: BoardNode): readonly BoardPod[] =>
    podsOn(
      node,
      frame,
      removals.map(({ pod }) => pod),
    );
  const names = distinctNames(
    frame.nodes.map(({ name }) => name),
    row.nameLetters,
  );

  const drawn = frame.nodes.map((node) => drawnNode(node, podsOf(node)));
  const resources = hasRules ? [] : requestedResources(drawn, needs.requests);
  const tops = magnifiedTops(drawn, needs.requests, isIllustration ? steadyTops(drawn) : columnTops(drawn));
  const scale: Ghost = {
    workload: '',
    ...needs.requests,
    tops,
    resources,
    letters: row.letters,
    thinShare: row.thinShare,
    hasPriorities: needs.hasPriorities,
  };
  const columns = resources.length > 0 ? scale : undefined;

  const card = (node: BoardNode): React.JSX.Element => (
    <MoveNode key={node.name} {...look} node={node} name={names.get(node.name) ?? node.name} pods={podsOf(node)} columns={columns} />
  );

  function zone({ name, nodes }: NodeGroup): React.JSX.Element {
    const count = counts.get(name);
    const label = (
      <>
        <b>{name ?? unnamedZone}</b>
        {count && <Count count={count} isWide={nodes.length * row.cardPx >= WIDE_COUNT_PX} />}
      </>
    );
    return (
      <NodeZone key={name ?? ''} label={label} nodes={nodes.map((node) => node.name)} testId="board-zone">
        {nodes.map(card)}
      </NodeZone>
    );
  }

  const hasZones = grouping.by === 'domain';
  return (
    <div className={picture['cluster']}>
      <NodeGrid row={row} hasZones={hasZones}>
        {hasZones ? grouping.groups.map(zone) : frame.nodes.map(card)}
      </NodeGrid>
    </div>
  );
}
