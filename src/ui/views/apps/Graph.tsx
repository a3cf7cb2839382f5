// The scene in React Flow. The flow is as large as the scene and sits in a scrolling box, so text keeps its size and the wheel,
// touch and keyboard scroll as everywhere else.
import { type Node, type NodeProps, type NodeTypes, ReactFlow } from '@xyflow/react';
import '@xyflow/react/dist/base.css';
import { type RefObject, useEffect, useEffectEvent, useMemo, useState } from 'react';
import { useWorld } from '../../../state/store.ts';
import { type Card, bottomOf, rightOf } from '../../../view/apps/geometry.ts';
import type { Scene } from '../../../view/apps/scene.ts';
import { deselect } from '../../actions/objects.ts';
import { Backdrop } from './Backdrop.tsx';
import { useSelectedKey } from '../../diagram/highlight.ts';
import { ObjectCard } from './ObjectCard.tsx';
import { Partition } from './Partition.tsx';
import { PodCard, PodGrid, Vacancy } from './PodCards.tsx';
import { VisitorsCard } from './traffic/VisitorsCard.tsx';

type CardNode = Node<{ readonly card: Card }>;
type Scroller = RefObject<HTMLElement | null>;

function CardView({ data: { card } }: NodeProps<CardNode>): React.JSX.Element {
  if (card.shape === 'grid') return <PodGrid card={card} />;
  if (card.shape === 'vacancy') return <Vacancy card={card} />;
  if (card.shape === 'partition') return <Partition card={card} />;
  const { object, shape, workload } = card;
  if (object.visitors) return <VisitorsCard object={object} visitors={object.visitors} />;
  const View = object.role === 'pod' && !object.missing ? PodCard : ObjectCard;
  return <View object={object} shape={shape} workload={workload} />;
}

const NODE_TYPES: NodeTypes = { card: CardView };
/** Cards further than this from the scroll position are not rendered. The position is rounded to half of it. */
const RENDER_DISTANCE = 1200;
const REVEAL_MARGIN = 36;

function useScrollTop(scroller: Scroller, zoom: number): number {
  const [top, setTop] = useState(0);
  useEffect(() => {
    const element = scroller.current;
    const step = RENDER_DISTANCE / 2;
    const update = (): void => setTop(Math.round((element?.scrollTop ?? 0) / zoom / step) * step);
    update();
    element?.addEventListener('scroll', update, { passive: true });
    return () => element?.removeEventListener('scroll', update);
  }, [scroller, zoom]);
  return top;
}

function cardsOf(scene: Scene, keys: readonly string[]): readonly Card[] {
  const wanted = new Set(keys);
  return scene.cards.filter((card) => (card.shape === 'grid' ? card.pods.some(({ key }) => wanted.has(key)) : wanted.has(card.id)));
}

/** Scrolls to the first of the cards, unless one of them is already in view. */
function reveal(element: HTMLElement | null, cards: readonly Card[], zoom: number): void {
  const box = cards[0]?.box;
  if (!element || !box) return;
  const [top, left, height, width] = [element.scrollTop, element.scrollLeft, element.clientHeight, element.clientWidth];
  const isInRows = cards.some((card) => card.box.y * zoom >= top && (card.box.y + Math.min(card.box.height, 60)) * zoom <= top + height);
  element.scrollTo({
    top: isInRows ? top : (box.y - REVEAL_MARGIN) * zoom,
    left: Math.min(box.x * zoom, Math.max(left, (rightOf(box) + 8) * zoom - width)),
  });
}

/** Keeps the selected card and the cards of the current story step in view. */
function useReveal(scroller: Scroller, scene: Scene, zoom: number): void {
  const selected = useSelectedKey();
  const focus = useWorld(({ story }) => story?.step.focus);
  const show = useEffectEvent((keys: readonly string[]) => reveal(scroller.current, cardsOf(scene, keys), zoom));
  const hasFocusCard = focus !== undefined && cardsOf(scene, focus).length > 0;
  useEffect(() => {
    if (selected !== undefined) show([selected]);
  }, [selected, scene.width]);
  useEffect(() => {
    if (hasFocusCard) show(focus);
  }, [focus, hasFocusCard]);
}

interface GraphProps {
  readonly scene: Scene;
  readonly zoom: number;
  readonly scroller: Scroller;
}

export function Graph({ scene, zoom, scroller }: GraphProps): React.JSX.Element {
  const top = useScrollTop(scroller, zoom);
  const nodes = useMemo(
    () =>
      scene.cards
        .filter(({ box }) => bottomOf(box) > top - RENDER_DISTANCE && box.y < top + 2 * RENDER_DISTANCE)
        .map((card): CardNode => {
          const { x, y, width, height } = card.box;
          return { id: card.id, type: 'card', position: { x, y }, width, height, measured: { width, height }, data: { card } };
        }),
    [scene, top],
  );
  const viewport = useMemo(() => ({ x: 0, y: 0, zoom }), [zoom]);
  useReveal(scroller, scene, zoom);
  return (
    <div style={{ width: Math.floor(scene.width * zoom), height: scene.height * zoom }}>
      <ReactFlow
        nodes={nodes}
        nodeTypes={NODE_TYPES}
        viewport={viewport}
        nodesDraggable={false}
        nodesConnectable={false}
        nodesFocusable={false}
        elementsSelectable={false}
        disableKeyboardA11y
        panOnDrag={false}
        zoomOnScroll={false}
        zoomOnPinch={false}
        zoomOnDoubleClick={false}
        preventScrolling={false}
        panActivationKeyCode={null}
        selectionKeyCode={null}
        multiSelectionKeyCode={null}
        zoomActivationKeyCode={null}
        deleteKeyCode={null}
        onPaneClick={deselect}
        proOptions={{ hideAttribution: true }}
      >
        <Backdrop scene={scene} />
      </ReactFlow>
    </div>
  );
}
