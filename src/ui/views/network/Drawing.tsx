import { useTranslation } from 'react-i18next';
import type { NetworkAnswer, PacketHop } from '../../../protocol/index.ts';
import { identityOf } from '../../../state/identity.ts';
import { useWorld } from '../../../state/store.ts';
import type { Box, NetworkScene, NodeColumn, PodCard } from '../../../view/network/scene.ts';
import { shortName } from '../../../view/network/scene.ts';
import { boxKeyOf, trailOf } from '../../../view/network/trail.ts';
import { inspect } from '../../actions/objects.ts';
import { switchKubeProxy } from './actions.ts';
import styles from './Drawing.module.css';
import { HopNumber } from './Hops.tsx';
import { useHopText } from './texts.ts';
import { openInNodeView } from '../../actions/open-node.ts';

interface Progress {
  readonly hops: readonly PacketHop[];
  /** The index of the hop that the packet has reached. */
  readonly active: number;
}

interface DrawingProps extends Progress {
  readonly scene: NetworkScene;
  readonly answer: NetworkAnswer;
}

const FAILURE_WIDTH = 260;

const placed = ({ x, y, width, height }: Box): React.CSSProperties => ({ left: x, top: y, width, height });

/** The nodes, and the packet's way through them. */
export function Drawing({ scene, answer, hops, active }: DrawingProps): React.JSX.Element {
  const { t } = useTranslation('network');
  const progress = { hops, active };
  return (
    <div
      className={styles['drawing']}
      style={{ height: scene.height }}
      data-diagram
      data-testid="network-drawing"
      data-pod-network={answer.podNetwork}
    >
      {scene.columns.map((column) => (
        <Column key={column.node.name} column={column} devices={answer.devices} progress={progress} />
      ))}
      <p
        className={styles['wireLabel']}
        style={{ top: scene.wireY + 4, left: Math.max(0, ...scene.externals.map(({ x, width }) => x + width + 8)) }}
      >
        {t(`network.${answer.podNetwork}`)}
        {scene.hiddenNodes > 0 && ` · ${t('moreNodes', { count: scene.hiddenNodes })}`}
      </p>
      {scene.externals.map((box) => (
        <Part key={box.kind} box={box} id={box.kind} progress={progress} isExternal>
          <b>{t(`box.${box.kind}`)}</b>
        </Part>
      ))}
      <Lines scene={scene} hops={hops} active={active} />
      <Failure scene={scene} hops={hops} active={active} />
    </div>
  );
}

/** Returns the attributes and the numbers of the hops that happen in a box. */
function hopsIn(id: string, { hops, active }: Progress): { readonly state: string | undefined; readonly numbers: React.ReactNode } {
  const own = [...hops.entries()].filter(([, { stations }]) => stations.slice(-1).some((each) => boxKeyOf(each) === id));
  const current = own.find(([index]) => index === active)?.[1];
  return {
    state: current && (current.failed ? 'failed' : 'active'),
    numbers: (
      <span className={styles['numbers']} aria-hidden>
        {own.map(([index, hop]) => (
          <HopNumber key={index} index={index} hop={hop} />
        ))}
      </span>
    ),
  };
}

interface PartProps {
  readonly box: Box;
  readonly id: string;
  readonly progress: Progress;
  readonly isExternal?: boolean;
  readonly children: React.ReactNode;
}

function Part({ box, id, progress, isExternal, children }: PartProps): React.JSX.Element {
  const { state, numbers } = hopsIn(id, progress);
  return (
    <div className={styles['part']} style={placed(box)} data-state={state} data-external={isExternal}>
      {children}
      {numbers}
    </div>
  );
}

interface ColumnProps {
  readonly column: NodeColumn;
  readonly devices: NetworkAnswer['devices'];
  readonly progress: Progress;
}

function Column({ column, devices, progress }: ColumnProps): React.JSX.Element {
  const { t } = useTranslation('network');
  const { name, address, mode } = column.node;
  const summary = useWorld((state) => state.model.nodes.get(name));
  const service = progress.hops.find(({ params }) => params['node'] === name && 'service' in params)?.params['service'];
  const isStopped = summary?.stopped.includes('kube-proxy') === true;
  return (
    <>
      <div
        className={styles['node']}
        style={placed(column)}
        data-testid={`network-node-${name}`}
        data-off={summary?.up === false || undefined}
        role="presentation"
        onDoubleClick={() => openInNodeView(`nodes//${name}`)}
      >
        <b>{name}</b>
        <span>{summary?.up === false ? t('off') : column.hiddenPods > 0 && t('morePods', { count: column.hiddenPods })}</span>
      </div>
      {column.pods.map((card) => (
        <Pod key={card.key} card={card} progress={progress} />
      ))}
      <Part box={column.bridge} id={`bridge ${name}`} progress={progress}>
        <span>{devices.bridge === '' ? t('box.routes') : t('box.bridge', { name: devices.bridge })}</span>
      </Part>
      <Part box={column.rules} id={`rules ${name}`} progress={progress}>
        <b>{mode ? t('box.modeRules', { mode }) : t('box.rules')}</b>
        {service !== undefined && <span className={styles['service']}>Service {service}</span>}
        {mode && (
          <button
            type="button"
            className={styles['proxy']}
            aria-label={`${t(isStopped ? 'proxy.start' : 'proxy.stop')} (${name})`}
            data-stopped={isStopped || undefined}
            data-testid={`network-proxy-${name}`}
            onClick={() => switchKubeProxy(name, isStopped)}
          >
            {t(isStopped ? 'proxy.start' : 'proxy.stop')}
          </button>
        )}
      </Part>
      <Part box={column.uplink} id={`uplink ${name}`} progress={progress}>
        <b>{devices.tunnel === '' ? 'eth0' : `${devices.tunnel} · eth0`}</b>
        <code>{address}</code>
      </Part>
    </>
  );
}

function Pod({ card, progress }: { readonly card: PodCard; readonly progress: Progress }): React.JSX.Element {
  const { t } = useTranslation('network');
  const { key, name, address, role, share, pod } = card;
  const { state, numbers } = hopsIn(`pod ${key}`, progress);
  return (
    <button
      type="button"
      className={styles['pod']}
      style={placed(card)}
      aria-disabled={!pod || undefined}
      data-testid={`network-pod-${name}`}
      data-role={role}
      data-state={state}
      data-identity={pod && identityOf(pod.workload)}
      onClick={() => pod && inspect(`pods/${pod.namespace}/${pod.name}`)}
      onDoubleClick={() => pod && openInNodeView(`pods/${pod.namespace}/${pod.name}`)}
    >
      <b>{pod ? shortName(pod.name) : t('gone', { name: shortName(name) })}</b>
      <span>
        <code>{address}</code>
        {share !== undefined && <em>{Math.round(share * 100)}%</em>}
      </span>
      {numbers}
    </button>
  );
}

/** Shows the failure reason beside the place where the packet stopped. */
function Failure({ scene, hops, active }: Progress & { readonly scene: NetworkScene }): React.ReactNode {
  const text = useHopText();
  const hop = hops[active];
  const end = hop?.failed ? trailOf(hops, scene)[active]?.end : undefined;
  if (!hop || !end) return null;
  const left = Math.max(0, Math.min(end.x - 10, scene.width - FAILURE_WIDTH));
  const side = end.y < scene.wireY ? { top: end.y + 24 } : { bottom: scene.height - scene.wireY + 14 };
  return (
    <p className={styles['failure']} style={{ ...side, left, maxWidth: FAILURE_WIDTH }}>
      {text(hop, 'title')}
    </p>
  );
}

function Lines({ scene, hops, active }: Progress & { readonly scene: NetworkScene }): React.JSX.Element {
  const trail = trailOf(hops, scene);
  const current = trail[active];
  const { columns, wireY, externals } = scene;
  const cables = columns.flatMap(({ lanes, pods, bridge, rules, uplink }) => {
    const x = (lanes.down + lanes.up) / 2;
    const below = ({ y, height }: Box, to: number): string => `M${x} ${y + height}V${to}`;
    return [
      ...pods.map((pod) => `M${pod.x} ${pod.y + pod.height / 2}H${x}V${bridge.y}`),
      below(bridge, rules.y),
      below(rules, uplink.y),
      below(uplink, wireY),
    ];
  });
  const [first, last] = [columns[0], columns.at(-1)];
  return (
    <svg className={styles['lines']} width={scene.width} height={scene.height} aria-hidden>
      <path
        className={styles['cable']}
        d={[...cables, ...externals.map(({ x, y, width }) => `M${x + width / 2} ${y}V${wireY}`)].join('')}
      />
      {first && last && <path className={styles['wire']} d={`M${first.x} ${wireY}H${last.x + last.width}`} />}
      {trail.map(({ line }, index) => hops[index]?.code === 'tunnel' && <path key={line} className={styles['tunnel']} d={line} />)}
      {trail.map(
        ({ line, kind }, index) =>
          kind !== 'reply' && (
            <path key={`${index} ${line}`} className={styles['trail']} d={line} data-kind={kind} data-ahead={index > active || undefined} />
          ),
      )}
      {current && (
        <g
          key={`${active} ${current.line}`}
          className={styles['packet']}
          style={{ offsetPath: `path('${current.line}')` }}
          data-kind={hops[active]?.failed ? 'failed' : current.kind}
        >
          <circle r={hops[active]?.failed ? 10 : 7} />
          {hops[active]?.failed && <path d="m-4 -4 8 8m0 -8 -8 8" />}
        </g>
      )}
    </svg>
  );
}
