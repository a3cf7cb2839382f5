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
import { useFocus, useIsInspected, useHighlight, useWait } from './focus.ts';
import { inspectComponent, inspectNode } from '../../actions/inspect.ts';
import { NodeBars } from '../../diagram/NodeBars.tsx';
import { NodeControls, runInTerminal } from '../../diagram/NodeControls.tsx';
import styles from '../../diagram/NodeTile.module.css';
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
  const inspected = useIsInspected(`nodes//${node}`);
  const { state, podBox, stopped, absent, controlled, status } = useMachineTile(node, summary, tile, pods.length);
  const stateText = t(`node.state.${state}`);
  const grid = podGridFor(pods.length, podBox);
  const hasParts = shown === 'parts';
  // The node shows the countdown only if its pods are drawn too small to show their own.
  const waitsForPods = useFocus(
    ({ objects }) => !['card', 'line'].includes(grid.density) && pods.some(({ key }) => objects.has(`pods/${key}`)),
  );
  const wait = useWait();
  const countdown = hasParts && wait && (isFocused || waitsForPods) && <Countdown shown={wait} />;
  const isNear = !isWatching && hasParts && nearness > 1 && state !== 'off' && insideFits(pods.length, tile.pods);
  return (
    <section
      className={`${styles['tile']} nopan`}
      style={{ width: tile.width, height: tile.height, transform: `scale(${1 / nearness})` }}
      data-level={shown}
      data-style={tile.style}
      data-state={state}
      data-standing={isLit || isFocused ? 'now' : undefined}
      data-inspected={inspected || undefined}
      data-testid={`node-${node}`}
      aria-label={t('node.label', { node, state: stateText, count: pods.length })}
    >
      <button
        type="button"
        className={styles['head']}
        style={tile.style === 'inline' ? { width: tile.parts[0]?.box.x } : undefined}
        aria-current={inspected || undefined}
        title={[headTitle(summary, stateText), ...(isWatching ? [] : [t('node.lookInside')])].join('\n')}
        onClick={() => (state === 'bare' ? runInTerminal(`ssh ${node}`) : inspectNode(node))}
        onDoubleClick={(event) => (event.shiftKey ? lookInside(node) : openInNodeView(`nodes//${node}`))}
      >
        <span className={styles['name']}>{nameOnTile(node, tile.width)}</span>
        {tile.style === 'stacked' && summary && state === 'ready' && !countdown && <NodeBars summary={summary} width={tile.width} />}
      </button>
      {hasParts && (state !== 'ready' || countdown) && (
        <span className={styles['flags']}>
          {countdown}
          {state !== 'ready' && <span className={styles['state']}>{stateText}</span>}
        </span>
      )}
      {tile.parts.map(({ kind, box }) => (
        <Part key={kind} kind={kind} node={node} box={box} isStopped={stopped.includes(kind)} isAbsent={absent.includes(kind)} />
      ))}
      {isNear ? (
        <div className={styles['near']} style={{ top: tile.pods.y - 8 }}>
          <PodDetails node={node} pods={pods} />
        </div>
      ) : (
        <PodList pods={pods} grid={grid} box={podBox} isOff={state === 'off'} label={t('node.pods', { node, count: pods.length })} />
      )}
      {status && !isNear && <MachineStatus {...status} />}
      {hasParts && controlled && !isWatching && <NodeControls node={controlled} isNode={summary !== undefined} />}
    </section>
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

function Part({ kind, node, box, isStopped, isAbsent }: PartProps): React.JSX.Element {
  const { t } = useTranslation('stage');
  const actor = `${kind}/${node}`;
  const standing = useHighlight(actor);
  const inspected = useIsInspected(actor);
  const explained = EXPLAINED.find((each) => each === kind);
  return (
    <button
      type="button"
      className={styles['part']}
      style={{ left: box.x - 1, top: box.y - 1, width: box.width, height: box.height }}
      aria-current={inspected || undefined}
      data-standing={standing}
      data-stopped={isStopped || undefined}
      data-absent={isAbsent || undefined}
      aria-label={[partName(kind, Infinity), node, ...(isStopped || isAbsent ? [t('node.stopped')] : [])].join(' ')}
      title={explained ? t(`part.${explained}`) : kind}
      data-testid={`part-${actor}`}
      onClick={() => inspectComponent(actor)}
    >
      {partName(kind, box.width)}
    </button>
  );
}
