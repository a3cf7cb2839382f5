import type { NodeProps } from '@xyflow/react';
import { memo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { NodeSummary, PodSummary } from '#protocol/index.ts';
import { useShown } from '#app/state/shown.ts';
import { useIsListed } from '#app/state/last-read.ts';
import type { Box } from '#app/scenes/diagram/curve.ts';
import { type Density, insideFits, podGridFor, stripGridFor } from '#app/scenes/flow/density.ts';
import { nameOnTile } from '#app/scenes/flow/grid.ts';
import { type TileLayout, partName, verdictLayoutOf } from '#app/scenes/flow/tile.ts';
import { hasTaintsRow } from '#app/scenes/flow/taints.ts';
import { tileLayoutOf } from '#app/scenes/flow/scene.ts';
import { useOpenPod } from '#app/state/followed-pod.ts';
import { useDecision, useIsOutcome, useTurn } from './decision.ts';
import { NodeDisks, useRoomAboveDisk } from './NodeDisks.tsx';
import { OpenNode } from './OpenNode.tsx';
import { PodDetails } from './PodDetail.tsx';
import { Countdown } from '../../diagram/Countdown.tsx';
import type { TileData } from './flow-nodes.ts';
import { useFocus, useWait } from './focus.ts';
import { ActorIcon } from '../../diagram/icons.tsx';
import { Machine } from '../../diagram/Machine.tsx';
import { NodeTaints } from './NodeTaints.tsx';
import { Part } from './Part.tsx';
import { inspectNode } from '../../actions/inspect.ts';
import { NodeBars } from '../../diagram/NodeBars.tsx';
import { NodeControls, runInTerminal } from '../../diagram/NodeControls.tsx';
import { cx } from '../../kit/classNames.ts';
import card from '../../diagram/Card.module.css';
import { NodeName } from '../../diagram/Name.tsx';
import styles from './NodeTile.module.css';
import { PodList, usePodsOn } from './PodList.tsx';
import { openInNodeView } from '../../actions/open-node.ts';
import { MachineStatus } from './setup/lazy.ts';
import { useMachineTile } from './setup/machines.ts';
import { isAlsoNotReady } from '#app/scenes/diagram/pods.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { Chip } from '../../diagram/Card.tsx';

const GIB = 1024 ** 3;

function tileStyle({ head, width, height }: ReturnType<typeof tileLayoutOf>, nearness: number): React.CSSProperties {
  return { '--strip': `${head.height - 2}px`, width, height, transform: `scale(${1 / nearness})` } as React.CSSProperties;
}

/** The node shows the countdown only if its pods are drawn too small to show their own. */
function useWaitsForPods(pods: readonly PodSummary[], density: Density): boolean {
  return useFocus(({ objects }) => !['card', 'line'].includes(density) && pods.some(({ key }) => objects.has(`pods/${key}`)));
}

/** Returns the pod that was last open on a node. The scene closes a moment after the pod does, and shows it until then. */
function useOpenPodOn(node: string): PodSummary | undefined {
  const pod = useOpenPod();
  const [last, setLast] = useState<PodSummary>();
  if (pod?.node === node && pod !== last) setLast(pod);
  return last;
}

const listNodes = (): readonly string[] => [...useShown.getState().model.nodes.keys()];

function TileName({ name }: { readonly name: string }): React.JSX.Element {
  return (
    <b className={card['name']}>
      <NodeName name={name} listAll={listNodes} />
    </b>
  );
}

/** One node: its state, how full it is, its components and its pods. */
export function NodeTile({ data }: NodeProps): React.JSX.Element {
  const isSimulated = useViewRules((rules) => rules.isSimulated);
  const { node, scene, lookInside } = data as TileData;
  const { nearness, shown, open } = scene;
  const tile = tileLayoutOf(scene, node);
  const openPod = useOpenPodOn(node);
  const decision = useDecision();
  const isPicked = useTurn()?.part === 'pick' && decision?.node === node;
  const isOutcome = useIsOutcome();
  const { t } = useTranslation('stage');
  const summary = useShown((state) => state.model.nodes.get(node));
  const pods = usePodsOn(node);
  const isListed = useIsListed(`nodes//${node}`);
  const isLit = useFocus(({ nodes }) => nodes.has(node)) || isListed;
  const isFocused = useFocus(({ objects }) => objects.has(`nodes//${node}`));
  const { state, podBox: wholeBox, stopped, absent, controlled, status } = useMachineTile(node, summary, tile, pods.length);
  const stateText = t(`node.state.${state}`);
  const verdict = decision && !open ? verdictLayoutOf(tile, pods.length > 0, isOutcome) : undefined;
  const hasVerdict = verdict !== undefined;
  const podBox = useRoomAboveDisk(node, verdict?.pods ?? wholeBox);
  const listed = open?.node === node ? pods.filter(({ key }) => key !== openPod?.key) : pods;
  const grid = (open ? stripGridFor : podGridFor)(listed.length, podBox);
  const hasParts = shown === 'parts';
  const waitsForPods = useWaitsForPods(pods, grid.density);
  const wait = useWait();
  const [isVisited, setVisited] = useState(false);
  const countdown = hasParts && !open && wait && !isFocused && waitsForPods && <Countdown step={wait} />;
  const showsTaints = !status && !hasVerdict && hasTaintsRow(tile.pods, podBox);
  const condition = hasParts && isAlsoNotReady(summary) && !showsTaints && <Chip tone="bad">NotReady</Chip>;
  const hasBars = tile.style === 'stacked' && summary && state === 'ready' && !(wait && isFocused) && verdict?.hasParts !== false;
  const isNear = isSimulated && !hasVerdict && hasParts && nearness > 1 && state !== 'off' && insideFits(pods.length, tile.pods);
  return (
    <Machine
      name={node}
      heading={<TileName name={nameOnTile(node, tile.width)} />}
      objectKey={`nodes//${node}`}
      state={state}
      size={hasParts ? 'card' : 'tile'}
      className={`${styles['tile']} nopan`}
      style={tileStyle(tile, nearness)}
      highlight={(isLit && !open) || isPicked ? 'now' : undefined}
      data-level={shown}
      data-style={tile.style}
      data-testid={`node-${node}`}
      aria-label={t('node.label', { node, state: stateText, count: pods.length })}
      title={[headTitle(summary, stateText), ...(isSimulated ? [t('node.lookInside')] : [])].join('\n')}
      onSelect={() => (state === 'bare' ? runInTerminal(`ssh ${node}`) : inspectNode(node))}
      onPointerEnter={() => setVisited(true)}
      onFocus={() => setVisited(true)}
      onDoubleClick={(event) => openOnDoubleClick(event, node, lookInside)}
      aside={countdown || condition || (hasBars && <NodeBars summary={summary} width={tile.width} />)}
      controls={hasParts && controlled && isSimulated && <NodeControls node={controlled} isNode={summary !== undefined} />}
    >
      {open?.node === node && openPod && <OpenNode tile={open} pod={openPod} stopped={stopped} isOff={state === 'off'} />}
      {!open && verdict?.hasParts !== false && <NodeParts {...{ node, stopped, absent, isVisited }} parts={tile.parts} />}
      {isNear ? (
        <PodDetails node={node} pods={pods} top={tile.pods.y} />
      ) : (
        <PodList pods={listed} grid={grid} box={podBox} label={t('node.pods', { node, count: pods.length })} />
      )}
      {!isNear && !status && !open && !hasVerdict && <NodeTaints summary={summary} area={tile.pods} podBox={podBox} />}
      {status && !hasVerdict && !isNear && <MachineStatus {...status} />}
      {hasParts && !open && <NodeDisks node={node} />}
    </Machine>
  );
}

function openOnDoubleClick({ target, shiftKey }: React.MouseEvent, node: string, lookInside: TileData['lookInside']): void {
  if ((target as Element).closest('button:not([data-heading]), [data-shape=pod]')) return;
  if (shiftKey) lookInside(node);
  else openInNodeView(`nodes//${node}`);
}

function headTitle(summary: NodeSummary | undefined, state: string): string {
  if (!summary) return state;
  return [
    `${summary.name} · ${state}`,
    `${summary.cpuMilli / 1000} CPU · ${(summary.memoryBytes / GIB).toFixed(1)} GiB · ${summary.zone}`,
    ...summary.taints,
  ].join('\n');
}

const EXPLAINED = ['kubelet', 'container-runtime', 'cni', 'csi-node', 'kube-proxy'] as const;

interface PartProps {
  readonly kind: string;
  readonly node: string;
  readonly box: Box;
  readonly isStopped: boolean;
  readonly isAbsent: boolean;
  /** The node has been pointed at or focused. */
  readonly isVisited: boolean;
}

interface PartsProps extends Pick<PartProps, 'node' | 'isVisited'> {
  readonly parts: TileLayout['parts'];
  readonly stopped: readonly string[];
  readonly absent: readonly string[];
}

function NodeParts({ parts, stopped, absent, ...rest }: PartsProps): React.ReactNode {
  return parts.map(({ kind, box }) => (
    <NodePart key={kind} {...rest} kind={kind} box={box} isStopped={stopped.includes(kind)} isAbsent={absent.includes(kind)} />
  ));
}

const NodePart = memo(function NodePart({ kind, node, box, isStopped, isAbsent, isVisited }: PartProps): React.JSX.Element {
  const { t } = useTranslation('stage');
  const actor = `${kind}/${node}`;
  const hasFigure = kind === 'kubelet';
  const explained = EXPLAINED.find((each) => each === kind);
  return (
    <Part
      actor={actor}
      name={partName(kind, box.width)}
      icon={hasFigure && <ActorIcon actor={actor} state={isAbsent ? 'absent' : isStopped ? 'stopped' : undefined} />}
      className={cx(hasFigure && styles['kubelet'])}
      style={{ position: 'absolute', left: box.x - 1, top: box.y - 1, width: box.width, height: box.height }}
      isAbsent={isAbsent || isStopped}
      isMinor={kind !== 'kubelet'}
      isLabel={kind === 'kubelet' && !isVisited}
      data-stopped={isStopped || undefined}
      aria-label={[partName(kind, Infinity), node, ...(isStopped || isAbsent ? [t('node.stopped')] : [])].join(' ')}
      title={explained ? t(`part.${explained}`) : kind}
      data-testid={`part-${actor}`}
    />
  );
});
