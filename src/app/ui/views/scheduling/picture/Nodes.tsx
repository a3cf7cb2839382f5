import { use, useCallback, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { workloadOf } from '#lib/kubernetes/workload.ts';
import type { FoundAttempt } from '#protocol/index.ts';
import { distinctNames } from '#app/scenes/diagram/distinct-names.ts';
import { arrange } from '#app/scenes/scheduling/arrangement.ts';
import { columnTops, columnTopsWithRoom, magnifiedTops, steadyTops } from '#app/scenes/scheduling/blocks.ts';
import { emphasisOf } from '#app/scenes/scheduling/emphasis.ts';
import { ruleLinks } from '#app/scenes/scheduling/rule-links.ts';
import { byName, type DecisionFrame, type Region, regionsOf, type SceneNode, volumesIn } from '#app/scenes/scheduling/scene.ts';
import { contestOf } from '#app/scenes/scheduling/scores.ts';
import { tileMarks } from '#app/scenes/scheduling/tags.ts';
import type { Room } from '#app/ui/diagram/Canvas.tsx';
import { Edges } from '#app/ui/diagram/Edge.tsx';
import { useViewRules } from '#app/ui/actions/useViewRules.ts';
import { useEditor } from '../edit/editor.ts';
import type { Ghost } from './Columns.tsx';
import { linksTo } from './links.ts';
import { type DecisionLook, DecisionNode } from './DecisionNode.tsx';
import { RegionZone } from './RegionZone.tsx';
import { BoardContext, Slots } from './Target.tsx';
import { Tiles } from './Tiles.tsx';
import { NodeGrid } from './Stage.tsx';
import { useTravellingViewStep } from '../../../diagram/useProgress.ts';
import { useArrival, useIsArriving } from './useArrival.ts';
import styles from './Picture.module.css';

interface Props {
  readonly frame: DecisionFrame;
  readonly room: Room;
  readonly isExample: boolean;
  /** Defined during a what-if, whose blocks can be dragged. */
  readonly onResize: Ghost['onResize'];
  readonly guess: string;
  /** Defined while the user is asked to predict the winner. */
  readonly onGuess: ((node: string) => void) | undefined;
}

/** A drag, an explainer and a slide's question keep one scale. On the slide, shrunken columns would give the answer away. */
function useTops({ found: { nodes, requests }, step }: DecisionFrame, isDraggable: boolean): Ghost['tops'] {
  const isIllustration = useViewRules((rules) => rules.isIllustration);
  const isAsking = useViewRules(({ isSlide, isOwnSlide }) => isSlide && !isOwnSlide) && step.kind === 'start';
  const isResized = useEditor(({ edits }) => Object.keys(edits.requests).length > 0);

  const whole = isIllustration ? steadyTops(nodes) : isDraggable || isAsking ? columnTops(nodes) : columnTopsWithRoom(nodes, requests);
  return isResized ? whole : magnifiedTops(nodes, requests, whole);
}

function ghostOf({ pod, requests, attempt }: FoundAttempt, tops: Ghost['tops']): Ghost {
  return {
    ...requests,
    workload: workloadOf(pod),
    podKey: `${pod.metadata.namespace}/${pod.metadata.name}`,
    priority: pod.spec?.priority,
    hasPriorities: Boolean(pod.spec?.priority),
    isPreempting: Boolean(attempt.preemption?.nominated),
    tops,
  };
}

/** Leaves out the volumes that are drawn in the node's zone. */
function withoutZonalVolumes(scene: SceneNode, found: FoundAttempt, region: Region | undefined): SceneNode {
  const zonal = region ? volumesIn(found, region) : [];
  const claims = scene.node.claims?.filter((name) => !zonal.some(({ claim }) => claim === name)) ?? [];
  return { ...scene, node: { ...scene.node, claims } };
}

function useShortNames(nodes: FoundAttempt['nodes'], letters: number): ReadonlyMap<string, string> {
  return useMemo(
    () =>
      distinctNames(
        nodes.map(({ name }) => name),
        letters,
      ),
    [nodes, letters],
  );
}

const hasCard = ({ nodes }: Region, cards: readonly SceneNode[]): boolean => nodes.some((each) => cards.includes(each));

const untried = ({ node }: SceneNode): SceneNode => ({ node, verdict: 'pending', victims: [] });

/** Adds the labels that a puzzle's board shows to those that the pod asks about. */
function withLabels(scene: SceneNode, known: readonly Pick<SceneNode['node'], 'name' | 'labels'>[] = []): SceneNode {
  const labels = { ...known.find(({ name }) => name === scene.node.name)?.labels, ...scene.node.labels };
  return { ...scene, node: { ...scene.node, labels } };
}

/**
 * Default spreading counts zones from the second pod on, and grouping a few nodes by zone only then would make them change places. A class
 * that follows one pod after another keeps their order also if the pod has rules about single nodes.
 */
function keepsNodeOrder({ asks, volumes = [] }: FoundAttempt, hasOwnRules: boolean, isOwnSlide: boolean): boolean {
  const isAboutSingleNodes = volumes.length === 0 && asks.every(({ kind }) => ['selects', 'prefers', 'tolerates'].includes(kind));
  return !hasOwnRules || (isOwnSlide && isAboutSingleNodes);
}

/** The nodes as cards, inside their regions where those matter. In a large cluster most are tiles. */
export function Nodes({ frame, room, isExample, onResize, guess, onGuess }: Props): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const { found, scene, step } = frame;
  const board = use(BoardContext);
  const isOwnSlide = useViewRules((rules) => rules.isOwnSlide);
  const [picked, setPicked] = useState('');
  const pick = useCallback(
    (name: string) => {
      setPicked(name);
      onGuess?.(name);
    },
    [onGuess],
  );
  // The edited node keeps its card, whatever its verdict becomes.
  const edited = useEditor(({ editedNode }) => editedNode);
  const { parts, resources, others, hasColumns, countsPods, hasRegions, hasOwnRules } = useMemo(() => emphasisOf(found), [found]);
  const rival = step.kind === 'result' ? contestOf(found.attempt).rival : '';
  const layout = arrange(scene, room, { picked: edited || picked, rival });
  const { cards, tiles, cardsPerRow, namedPods, letters, thinShare } = layout;
  const names = useShortNames(found.nodes, layout.nameLetters);
  const cluster = useArrival(onResize ? undefined : step.kind);
  const isTrying = useTravellingViewStep() !== undefined && step.kind === 'filter';
  const isArriving = useIsArriving(step.kind);

  const tops = useTops(frame, onResize !== undefined);
  const ghost = { ...ghostOf(found, tops), resources, others, letters, thinShare, onResize };
  const marks = useMemo(() => tileMarks(found.pod, found.nodes), [found.pod, found.nodes]);
  const regions = hasRegions && (tiles || !keepsNodeOrder(found, hasOwnRules, isOwnSlide)) ? regionsOf(found, scene) : [];
  // A zone of one node says no more than that node's label, unless it has a count or a disk.
  const areZonesTelling = countsPods || Boolean(found.volumes?.length) || regions.length < scene.length;
  const zones = cards.length > cardsPerRow || !areZonesTelling ? [] : regions.filter((region) => hasCard(region, cards));
  const zoneOf = ({ node }: SceneNode): Region | undefined => zones.find(({ name }) => name === (node.region ?? ''));
  // The class has seen each rule's lines in its own step.
  const links = ruleLinks(frame, isArriving || (isOwnSlide && step.kind === 'result') ? [] : cards);
  const hasSmallTiles = cards.some(({ node }) => node.residents.length >= namedPods + Number(node.name !== found.attempt.node));
  const look: DecisionLook = { frame, ghost, hasColumns, countsPods, hasSmallTiles, isExample, isShort: layout.isShort };

  const card = (each: SceneNode): React.JSX.Element => {
    const { name } = each.node;
    return (
      <DecisionNode
        key={name}
        {...look}
        scene={withoutZonalVolumes(withLabels(isArriving ? untried(each) : each, board?.nodes), found, zoneOf(each))}
        name={names.get(name) ?? name}
        linked={links.get(name)?.evidence}
        isGuess={guess === name}
        onGuess={onGuess && (() => pick(name))}
      >
        {board && <Slots slots={board.slots} node={name} />}
      </DecisionNode>
    );
  };
  const picker = { nodes: byName(found.nodes), label: t(onGuess ? 'picture.predict' : 'picture.enlarge'), onPick: pick };
  return (
    <>
      <div ref={cluster} className={styles['cluster']} data-tiles={tiles} data-trying={isTrying || undefined}>
        <NodeGrid row={layout} parts={parts} hasZones={zones.length > 0}>
          {zones.length === 0 && cards.map(card)}
          {zones.map((region) => (
            <RegionZone key={region.name} frame={frame} region={region} cards={cards} renderCard={card} />
          ))}
        </NodeGrid>
        {tiles && <Tiles scene={scene} regions={regions} cards={cards} marks={marks} {...picker} />}
      </div>
      {board && <Slots slots={board.slots} node="" />}
      <Edges links={cards.slice(0, cardsPerRow).flatMap((each) => linksTo(frame, each, links.get(each.node.name), zoneOf(each)))} />
    </>
  );
}
