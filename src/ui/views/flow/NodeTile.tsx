import type { NodeProps } from '@xyflow/react';
import { useTranslation } from 'react-i18next';
import type { NodeSummary } from '../../../protocol/index.ts';
import { useWorld } from '../../../state/store.ts';
import type { Box } from '../../../view/diagram/curve.ts';
import { insideFits, podGridFor } from '../../../view/flow/density.ts';
import { nameOnTile } from '../../../view/flow/grid.ts';
import { partName } from '../../../view/flow/tile.ts';
import { lazyComponent } from '../../kit/lazy.tsx';
import { Countdown } from '../../diagram/Countdown.tsx';
import type { TileData } from './flow-nodes.ts';
import { useFocus, useWait } from './focus.ts';
import { NodeFrame } from '../../diagram/NodeFrame.tsx';
import { NodeTaints } from './NodeTaints.tsx';
import { Part } from './Part.tsx';
import { inspectNode } from '../../actions/inspect.ts';
import { NodeBars } from '../../diagram/NodeBars.tsx';
import { NodeControls, runInTerminal } from '../../diagram/NodeControls.tsx';
import styles from './NodeTile.module.css';
import { PodList, usePodsOn } from './PodList.tsx';
import { openInNodeView } from '../../actions/open-node.ts';
import { isWatching } from '../../../state/watch.ts';
import { MachineStatus } from './setup/lazy.ts';
import { useMachineTile } from './setup/machines.ts';

// A pod's contents are shown only when zoomed in.
const PodDetails = lazyComponent(async () => (await import('./PodDetail.tsx')).PodDetails);

const GIB = 1024 ** 3;

/** One node: its state, how full it is, its components and its pods. */
export function NodeTile({ data }: NodeProps): React.JSX.Element {
  const { node, scene, lookInside } = data as TileData;
  const { tile, nearness, shown } = scene;
  const { t } = useTranslation('stage');
  const summary = useWorld((state) => state.model.nodes.get(node));
  const pods = usePodsOn(node);
  const isLit = useFocus(({ nodes }) => nodes.has(node));
  const isFocused = useFocus(({ objects }) => objects.has(`nodes//${node}`));
  const { state, podBox, stopped, absent, controlled, status } = useMachineTile(node, summary, tile, pods.length);
  const stateText = t(`node.state.${state}`);
  const grid = podGridFor(pods.length, podBox);
  const hasParts = shown === 'parts';
  // The node shows the countdown only if its pods are drawn too small to show their own.
  const waitsForPods = useFocus(
    ({ objects }) => !['card', 'line'].includes(grid.density) && pods.some(({ key }) => objects.has(`pods/${key}`)),
  );
  const wait = useWait();
  const countdown = hasParts && wait && !isFocused && waitsForPods && <Countdown shown={wait} />;
  const hasBars = tile.style === 'stacked' && summary && state === 'ready' && !(wait && isFocused);
  const isNear = !isWatching && hasParts && nearness > 1 && state !== 'off' && insideFits(pods.length, tile.pods);
  return (
    <NodeFrame
      name={nameOnTile(node, tile.width)}
      objectKey={`nodes//${node}`}
      state={state}
      size={hasParts ? 'card' : 'tile'}
      className={`${styles['tile']} nopan`}
      style={{ width: tile.width, height: tile.height, transform: `scale(${1 / nearness})` }}
      highlight={isLit ? 'now' : undefined}
      data-level={shown}
      data-style={tile.style}
      data-testid={`node-${node}`}
      aria-label={t('node.label', { node, state: stateText, count: pods.length })}
      title={[headTitle(summary, stateText), ...(isWatching ? [] : [t('node.lookInside')])].join('\n')}
      onSelect={() => (state === 'bare' ? runInTerminal(`ssh ${node}`) : inspectNode(node))}
      onDoubleClick={({ target, shiftKey }) => {
        if ((target as Element).closest('button:not([data-heading]), [data-shape=pod]')) return;
        if (shiftKey) lookInside(node);
        else openInNodeView(`nodes//${node}`);
      }}
      aside={countdown || (hasBars && <NodeBars summary={summary} width={tile.width} />)}
      controls={hasParts && controlled && !isWatching && <NodeControls node={controlled} isNode={summary !== undefined} />}
    >
      {tile.parts.map(({ kind, box }) => (
        <NodePart key={kind} kind={kind} node={node} box={box} isStopped={stopped.includes(kind)} isAbsent={absent.includes(kind)} />
      ))}
      {isNear ? (
        <PodDetails node={node} pods={pods} top={tile.pods.y} />
      ) : (
        <PodList pods={pods} grid={grid} box={podBox} isOff={state === 'off'} label={t('node.pods', { node, count: pods.length })} />
      )}
      {!isNear && !status && <NodeTaints summary={summary} area={podBox} podCount={pods.length} />}
      {status && !isNear && <MachineStatus {...status} />}
    </NodeFrame>
  );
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
}

function NodePart({ kind, node, box, isStopped, isAbsent }: PartProps): React.JSX.Element {
  const { t } = useTranslation('stage');
  const actor = `${kind}/${node}`;
  const explained = EXPLAINED.find((each) => each === kind);
  return (
    <Part
      actor={actor}
      name={partName(kind, box.width)}
      style={{ position: 'absolute', left: box.x - 1, top: box.y - 1, width: box.width, height: box.height }}
      isAbsent={isAbsent || isStopped}
      data-stopped={isStopped || undefined}
      aria-label={[partName(kind, Infinity), node, ...(isStopped || isAbsent ? [t('node.stopped')] : [])].join(' ')}
      title={explained ? t(`part.${explained}`) : kind}
      data-testid={`part-${actor}`}
    />
  );
}
