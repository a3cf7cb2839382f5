import { ReactFlow, ReactFlowProvider, ViewportPortal, useReactFlow } from '@xyflow/react';
import type { Edge, NodeProps, NodeTypes } from '@xyflow/react';
import '@xyflow/react/dist/base.css';
import { memo, useDeferredValue, useMemo, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { ViewHeader, ZoomControls } from '../../diagram/ViewHeader.tsx';
import { markTapped } from '../../diagram/quiet.ts';
import { lazyComponent } from '../../kit/lazy.tsx';
import { BeatMessages } from './BeatMessages.tsx';
import { ComponentCard } from './ComponentCard.tsx';
import { flowNodes } from './flow-nodes.ts';
import { useFollowPlayback, useIsDetailed } from './focus.ts';
import { Legend } from './Legend.tsx';
import { Links } from './Links.tsx';
import { MessageLayer } from './MessageLayer.tsx';
import { NodeTile } from './NodeTile.tsx';
import { FollowControls } from './OpenNode.tsx';
import styles from './Stage.module.css';
import { StoryArrows } from './StoryArrows.tsx';
import { TravellingPods } from './TravellingPods.tsx';
import { useFittedScene } from './useFittedScene.ts';
import { Zones } from './Zones.tsx';
import { useDecision } from './decision.ts';
import { useOpenNode } from '#app/state/followed-pod.ts';
import type { Scene } from '#app/scenes/flow/scene.ts';
import { useFromFrame } from '../../actions/useFrame.ts';
import { useIsReached } from '../../actions/useIsReached.ts';
import { useViewRules } from '../../actions/useViewRules.ts';

// Only large clusters are drawn as dots.
const Dots = lazyComponent(async () => (await import('./Dots.tsx')).Dots);

const Machines = lazyComponent(async () => (await import('./machines/Machines.tsx')).Machines);

const Verdicts = lazyComponent(async () => (await import('./Verdicts.tsx')).Verdicts);

/** React Flow renders a node whenever it measures it, which is in every frame while the node changes its size. */
const byData = (Node: React.ComponentType<NodeProps>): React.ComponentType<NodeProps> =>
  memo(Node, (before, after) => before.data === after.data);

const NODE_TYPES: NodeTypes = { component: byData(ComponentCard), tile: byData(NodeTile), dots: byData(Dots) };
const NO_EDGES: Edge[] = [];
/** The maximum zoom relative to the whole scene, at which one of a thousand nodes fills the view. */
const MAX_ZOOM = 60;

interface FlowProps {
  /** The node that is drawn open, or ''. */
  readonly openNode: string;
}

const Canvas = memo(function Canvas({ openNode }: FlowProps): React.JSX.Element {
  return (
    <ReactFlowProvider>
      <Flow openNode={openNode} />
    </ReactFlowProvider>
  );
});

/** The Flow view: the cluster at the playhead, and the messages that travel through it. */
export function Stage(): React.JSX.Element {
  useFollowPlayback();
  // Opening or closing a node moves every card, which would be too much for the frame that shows the step.
  const openNode = useDeferredValue(useOpenNode() ?? '');
  return <Canvas openNode={openNode} />;
}

/** Passes on a tap that a small component's button does not take itself. */
function clickCard({ target, currentTarget }: React.MouseEvent): void {
  const element = target as Element;
  // React also bubbles clicks from tooltips, which are outside the card.
  if (currentTarget.contains(element) && !element.closest('[data-shape], button, canvas')) currentTarget.querySelector('button')?.click();
}

interface PlaceProps {
  readonly children: React.ReactNode;
}

/** Holds buttons that wait for the first story, unless the stage is pointed at or has the focus. */
function Tools({ children }: PlaceProps): React.JSX.Element {
  const isTold = useFromFrame((frame) => frame !== undefined && frame.inputIndex >= 0);
  const isReached = useIsReached('tools', isTold);
  return (
    <div className={styles['tools']} data-waiting={!isReached || undefined}>
      {children}
    </div>
  );
}

function Header({ children }: PlaceProps): React.JSX.Element {
  return (
    <ViewHeader>
      <Tools>{children}</Tools>
    </ViewHeader>
  );
}

/** Holds a button in the stacked layout's empty corner, because a phone has no height to spare for a header. */
function Corner({ children }: PlaceProps): React.JSX.Element {
  return (
    <div className={styles['corner']} data-no-export>
      <Tools>{children}</Tools>
    </div>
  );
}

const Controls = memo(function Controls({ isStacked, fit }: { readonly isStacked: boolean; readonly fit: () => void }): React.JSX.Element {
  const isSimulated = useViewRules((rules) => rules.isSimulated);
  const { zoomTo, getZoom } = useReactFlow();
  const Place = isStacked ? Corner : Header;
  return (
    <>
      {isSimulated && <Legend Place={Place} />}
      <Place>
        <ZoomControls zoomBy={(factor) => void zoomTo(getZoom() * factor, { duration: 200 })} fit={fit} />
      </Place>
    </>
  );
});

function Decision({ scene }: { readonly scene: Scene }): React.ReactNode {
  const decision = useDecision();
  return decision && <Verdicts scene={scene} decision={decision} />;
}

function Flow({ openNode }: FlowProps): React.JSX.Element {
  const { t } = useTranslation('stage');
  const wrapper = useRef<HTMLDivElement>(null);
  const { scene, view, fit, lookInside, leave } = useFittedScene(wrapper, openNode);
  const nodes = useMemo(() => flowNodes(scene, lookInside), [scene, lookInside]);
  const isQuiet = useViewRules((rules) => rules.isIllustration || rules.isSlide || !rules.showsAllParts);
  const isDetailed = useIsDetailed();
  const { zoom } = view;
  return (
    <div
      ref={wrapper}
      className={styles['stage']}
      data-level={scene.shown}
      data-variant={scene.variant}
      data-compact={scene.variant !== 'wide' || undefined}
      data-stacked={scene.isStacked || undefined}
      data-tight={scene.isTight || undefined}
      data-detailed={isDetailed || undefined}
      data-open={scene.open?.node}
      data-zoomed={scene.nearness > 1 || undefined}
      data-quiet={isQuiet ? 'flow' : undefined}
      data-testid="stage"
      onClickCapture={markTapped}
    >
      <ReactFlow
        nodes={nodes}
        edges={NO_EDGES}
        nodeTypes={NODE_TYPES}
        minZoom={0.15}
        maxZoom={MAX_ZOOM * zoom}
        nodesDraggable={false}
        nodesConnectable={false}
        elementsSelectable={false}
        nodesFocusable={false}
        edgesFocusable={false}
        disableKeyboardA11y
        panActivationKeyCode={null}
        selectionKeyCode={null}
        multiSelectionKeyCode={null}
        zoomActivationKeyCode={null}
        deleteKeyCode={null}
        zoomOnDoubleClick={false}
        onNodeClick={clickCard}
        proOptions={{ hideAttribution: true }}
        onlyRenderVisibleElements={scene.tiles.length > 60}
        aria-label={t('label')}
        onMoveStart={(event) => {
          if (event) leave();
        }}
      >
        <ViewportPortal>
          <Zones scene={scene} />
          {scene.plane && <Machines plane={scene.plane} />}
          <Links key={scene.open?.node} scene={scene} />
          {scene.open && <FollowControls scene={scene} />}
          {!scene.open && scene.shown !== 'dots' && <Decision scene={scene} />}
          <BeatMessages scene={scene} wholeZoom={zoom} />
          <StoryArrows scene={scene} />
          <TravellingPods scene={scene} />
        </ViewportPortal>
        <MessageLayer scene={scene} />
      </ReactFlow>
      <Controls isStacked={scene.isStacked} fit={fit} />
    </div>
  );
}
