import type { NodeProps } from '@xyflow/react';
import { useTranslation } from 'react-i18next';
import type { NodeSummary, PodSummary } from '../../../protocol/index.ts';
import { useWorld } from '../../../state/store.ts';
import { PART_KINDS, TIGHT_BELOW } from '../../../view/flow/scene.ts';
import { densityFor, insideFits } from '../../../view/flow/density.ts';
import { nameOnTile } from '../../../view/flow/grid.ts';
import type { TileLevel } from '../../../view/flow/grid.ts';
import { later } from '../../shared/later.tsx';
import { PhaseGlyph } from '../../shared/PhaseGlyph.tsx';
import { useFocus, useInspected, useStanding } from './focus.ts';
import { inspectComponent, inspectNode, inspectPod } from './inspect.ts';
import styles from './NodeTile.module.css';

// What is inside a pod is seen from near only.
const PodDetails = later(async () => (await import('./PodDetail.tsx')).PodDetails);

const NO_PODS: readonly PodSummary[] = [];
const GIB = 1024 ** 3;
/** What the header and the parts take from a tile, and the edges. */
const ABOVE_PODS: Readonly<Record<TileLevel, number>> = { parts: 62, cells: 22, dots: 0 };
const SIDES: Readonly<Record<TileLevel, number>> = { parts: 20, cells: 8, dots: 0 };
/** Narrower than this the header has no room for long bars. */
const NARROW_BELOW = 300;
/** Wide enough for one pod with its name. */
const ROOM_FOR_NAMES = 150;
/** Calls between the parts of a node travel here while there is room. */
const LANE = 18;

export interface TileData extends Record<string, unknown> {
  readonly node: string;
  readonly level: TileLevel;
  readonly nearness: number;
  readonly lookInside: () => void;
}

/** One machine: how full it is, its parts, and its pods. From near it is drawn with more px than it has on the scene, and made smaller again. */
export function NodeTile({ data, width = 0, height = 0 }: NodeProps): React.JSX.Element {
  const { node, level, nearness, lookInside } = data as TileData;
  const { t } = useTranslation('stage');
  const summary = useWorld((state) => state.model.nodes.get(node));
  const pods = useWorld((state) => state.model.podsByNode.get(node)) ?? NO_PODS;
  const focus = useFocus();
  const inspected = useInspected();
  const standing = !focus.active ? undefined : [...focus.actors].some((actor) => actor.endsWith(`/${node}`)) ? 'now' : 'back';
  const state = stateOf(summary);
  const room = { width: width * nearness, height: height * nearness };
  const inner = { width: room.width - SIDES[level], height: room.height - ABOVE_PODS[level] };
  const near = level === 'parts' && nearness > 1 && insideFits(pods.length, inner.width, inner.height);
  return (
    <section
      className={`${styles['tile']} nopan`}
      style={{ ...room, transform: `scale(${1 / nearness})` }}
      data-level={level}
      data-narrow={room.width < NARROW_BELOW || undefined}
      data-tight={room.width < TIGHT_BELOW || undefined}
      data-state={state}
      data-standing={standing}
      data-testid={`node-${node}`}
      aria-label={t('node.label', { node, state: t(`node.state.${state}`), count: pods.length })}
    >
      <button
        type="button"
        className={styles['head']}
        aria-current={inspected === `nodes//${node}` || undefined}
        title={[headTitle(summary, t(`node.state.${state}`)), t('node.lookInside')].join('\n')}
        onClick={() => inspectNode(node)}
        onDoubleClick={lookInside}
      >
        <span className={styles['name']}>{nameOnTile(node, room.width)}</span>
        {state !== 'ready' && level === 'parts' && <span className={styles['state']}>{t(`node.state.${state}`)}</span>}
        {level === 'parts' && summary && <Bars summary={summary} pods={pods} />}
      </button>
      {level === 'parts' && <Parts node={node} stopped={summary?.stopped ?? []} />}
      {near ? <PodDetails node={node} pods={pods} /> : <Pods node={node} pods={pods} level={level} {...inner} />}
    </section>
  );
}

interface PodsProps {
  readonly node: string;
  readonly pods: readonly PodSummary[];
  readonly level: TileLevel;
  readonly width: number;
  readonly height: number;
}

/** A sign for each pod, with its name where there is room. */
function Pods({ node, pods, level, width, height }: PodsProps): React.JSX.Element {
  const { t } = useTranslation('stage');
  const changed = useWorld((state) => state.model.changed);
  const inspected = useInspected();
  const roomy = densityFor(pods.length, width, height - LANE);
  const lane = level === 'parts' && (roomy.name === 'named' || roomy.name === 'some');
  const density = lane ? roomy : densityFor(pods.length, width, height, level === 'parts' || width > ROOM_FOR_NAMES ? 'named' : 'many');
  return (
    <ul
      className={styles['pods']}
      data-density={density.name}
      data-lane={lane || undefined}
      aria-label={t('node.pods', { node, count: pods.length })}
    >
      {pods.slice(0, density.shown).map((pod) => (
        <li
          key={`${pod.key} ${pod.status}`}
          style={{ maxWidth: `${100 / density.columns}%` }}
          data-changed={changed.has(pod.key) || undefined}
        >
          <button
            type="button"
            className={styles['pod']}
            aria-current={inspected === `pods/${pod.key}` || undefined}
            title={`${pod.name} · ${pod.status} · ${pod.ready}/${pod.containers}`}
            data-testid={`pod-${pod.name}`}
            data-phase={pod.phase}
            onClick={() => inspectPod(pod.key)}
          >
            <PhaseGlyph phase={pod.phase} size={density.glyph} />
            {density.name === 'named' && <span className={styles['podName']}>{pod.name}</span>}
          </button>
        </li>
      ))}
      {pods.length > density.shown && <li className={styles['more']}>+{pods.length - density.shown}</li>}
    </ul>
  );
}

/** Taints by which a node that is short of something keeps pods away. */
const PRESSURES = {
  'node.kubernetes.io/memory-pressure:NoSchedule': 'memoryPressure',
  'node.kubernetes.io/disk-pressure:NoSchedule': 'diskPressure',
} as const;
type NodeState = 'ready' | 'notReady' | 'unknown' | 'off' | 'cordoned' | (typeof PRESSURES)[keyof typeof PRESSURES];

export function stateOf(summary: NodeSummary | undefined): NodeState {
  if (!summary?.up) return 'off';
  if (summary.ready === 'Unknown') return 'unknown';
  if (summary.ready === 'False') return 'notReady';
  const pressure = Object.entries(PRESSURES).find(([taint]) => summary.taints.includes(taint));
  return pressure?.[1] ?? (summary.unschedulable ? 'cordoned' : 'ready');
}

function headTitle(summary: NodeSummary | undefined, state: string): string {
  if (!summary) return state;
  return [
    `${summary.name} · ${state}`,
    `${summary.cpuMilli / 1000} CPU · ${(summary.memoryBytes / GIB).toFixed(1)} GiB · ${summary.zone}`,
    ...summary.taints,
  ].join('\n');
}

function Bars({ summary, pods }: { readonly summary: NodeSummary; readonly pods: readonly PodSummary[] }): React.JSX.Element {
  const { t } = useTranslation('stage');
  const cpuMilli = pods.reduce((sum, pod) => sum + pod.cpuMilli, 0);
  const memoryBytes = pods.reduce((sum, pod) => sum + pod.memoryBytes, 0);
  const bars = [
    { name: t('node.cpu'), used: cpuMilli, of: summary.cpuMilli, text: `${cpuMilli / 1000}/${summary.cpuMilli / 1000}` },
    {
      name: t('node.memory'),
      used: memoryBytes,
      of: summary.memoryBytes,
      text: `${(memoryBytes / GIB).toFixed(1)}/${(summary.memoryBytes / GIB).toFixed(0)}`,
    },
    { name: t('node.podCount'), used: pods.length, of: summary.maxPods, text: `${pods.length}/${summary.maxPods}` },
  ];
  return (
    <span className={styles['bars']} role="img" aria-label={bars.map(({ name, text }) => `${name} ${text}`).join(', ')}>
      {bars.map((bar) => (
        <Bar key={bar.name} {...bar} />
      ))}
    </span>
  );
}

function Bar({
  name,
  used,
  of,
  text,
}: {
  readonly name: string;
  readonly used: number;
  readonly of: number;
  readonly text: string;
}): React.JSX.Element {
  const share = of > 0 ? Math.min(1, used / of) : 0;
  return (
    <span className={styles['bar']} title={`${name} ${text}`}>
      <span className={styles['barName']}>{name}</span>
      <span className={styles['barTrack']}>
        <span className={styles['barFill']} style={{ transform: `scaleX(${share})` }} />
      </span>
    </span>
  );
}

function Parts({ node, stopped }: { readonly node: string; readonly stopped: readonly string[] }): React.JSX.Element {
  return (
    <div className={styles['parts']}>
      {PART_KINDS.map((kind) => (
        <Part key={kind} actor={`${kind}/${node}`} name={kind} node={node} isStopped={stopped.includes(kind)} />
      ))}
    </div>
  );
}

const PART_NAMES: Readonly<Record<string, string>> = { kubelet: 'kubelet', 'container-runtime': 'runtime', cni: 'CNI', 'csi-node': 'CSI' };

interface PartProps {
  readonly actor: string;
  readonly name: string;
  readonly node: string;
  readonly isStopped: boolean;
}

function Part({ actor, name, node, isStopped }: PartProps): React.JSX.Element {
  const { t } = useTranslation('stage');
  const standing = useStanding(actor);
  const inspected = useInspected() === actor;
  return (
    <button
      type="button"
      className={styles['part']}
      aria-current={inspected || undefined}
      data-standing={standing}
      data-stopped={isStopped || undefined}
      aria-label={[PART_NAMES[name], node, ...(isStopped ? [t('node.stopped')] : [])].join(' ')}
      title={t(`part.${name as 'kubelet' | 'container-runtime' | 'cni' | 'csi-node'}`)}
      data-testid={`part-${actor}`}
      onClick={() => inspectComponent(actor)}
    >
      {PART_NAMES[name]}
    </button>
  );
}
