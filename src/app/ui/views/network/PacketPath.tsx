// One request, hop by hop, on a drawing of the nodes.
import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { NetworkAnswer, PacketHop } from '#protocol/index.ts';
import { useWorld } from '#app/state/store.ts';
import { useViews } from '#app/state/views.ts';
import { type Box, svgPath } from '#app/scenes/diagram/curve.ts';
import { nodeState } from '#app/scenes/diagram/pods.ts';
import { type NetworkScene, type NodeColumn, sceneOf } from '#app/scenes/network/scene.ts';
import { boxKeyOf, cablesOf, trailOf } from '#app/scenes/network/trail.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { openInNodeView } from '../../actions/open-node.ts';
import { Canvas, type Room } from '../../diagram/Canvas.tsx';
import { Note, ObjectCard } from '../../diagram/Card.tsx';
import { Edge, EdgeLayer } from '../../diagram/Edge.tsx';
import { Name } from '../../diagram/Name.tsx';
import { Machine } from '../../diagram/Machine.tsx';
import type { Highlight } from '../../diagram/subject.ts';
import { useViewStepProgress } from '../../diagram/useProgress.ts';
import { CurrentHop, HopDetail, HopList } from './Hops.tsx';
import styles from './Network.module.css';
import { Pod } from './Pods.tsx';
import { ProxyMode, ProxySwitch } from './Toolbar.tsx';
import type { HopCursor } from './useHops.ts';

interface PathProps extends HopCursor {
  readonly answer: NetworkAnswer;
  readonly isOld: boolean;
}

const PADDING = 16;
/** A narrower column would cut large names. */
const LARGE_NAMES_FROM_PX = 185;

export function PacketPath(props: PathProps): React.JSX.Element {
  const { t } = useTranslation('network');
  const isIllustration = useViewRules((rules) => rules.isIllustration);
  const { answer, active } = props;
  const { path, proxyConfig, podNetwork } = answer;
  const hop = path?.hops[active];
  const drawing = (
    <Canvas label={t('picture.path')} className={styles['machines']} data-testid="network-drawing" data-pod-network={podNetwork}>
      {(room) => <Drawing {...props} room={room} />}
    </Canvas>
  );

  if (isIllustration)
    return (
      <div className={styles['widePath']}>
        {drawing}
        {hop && !props.isOld && <CurrentHop hop={hop} index={active} />}
      </div>
    );

  return (
    <div className={styles['path']}>
      {drawing}
      {hop && <HopDetail hop={hop} />}
      <div className={styles['side']}>
        {proxyConfig !== undefined && (
          <div className={styles['mode']} data-auto-hide>
            <ProxyMode config={proxyConfig} />
          </div>
        )}
        {path && <HopList {...props} hops={path.hops} />}
      </div>
    </div>
  );
}

/** Returns the props that place a card and light it up while the packet is in it. */
type Place = (box: Box, id: string) => { readonly style: React.CSSProperties; readonly highlight: Highlight | undefined };

function Drawing({ answer, active, isOld, room: { width, height } }: PathProps & { readonly room: Room }): React.JSX.Element {
  const { t } = useTranslation('network');
  const podsByNode = useWorld((state) => state.model.podsByNode);
  const showSystem = useViews((state) => state.showSystem);
  const { nodes, path, podNetwork } = answer;
  const scene = useMemo(
    () => sceneOf({ nodes, path, podsByNode, showSystem, width: width - PADDING, height }),
    [nodes, path, podsByNode, showSystem, width, height],
  );
  const hop = path?.hops[active];
  const station = isOld ? undefined : hop?.stations.at(-1);
  const place: Place = (box, id) => ({
    style: { position: 'absolute', left: box.x, top: box.y, width: box.width, height: box.height },
    highlight: station && boxKeyOf(station) === id ? (hop?.failed ? 'refused' : 'now') : undefined,
  });
  return (
    <div style={{ position: 'relative', width: scene.width, height: scene.height }}>
      {scene.columns.map((column) => (
        <Column key={column.node.name} column={column} answer={answer} place={place} />
      ))}
      <Note className={styles['wireLabel']} style={{ top: scene.wireY + 3 }}>
        {t(`network.${podNetwork}`)}
        {scene.hiddenNodes > 0 && ` · ${t('moreNodes', { count: scene.hiddenNodes })}`}
        {scene.hiddenCandidates > 0 && ` · ${t('moreCandidates', { count: scene.hiddenCandidates })}`}
      </Note>
      {scene.externals.map((box) => (
        <ObjectCard key={box.kind} size="line" name={t(`box.${box.kind}`)} {...place(box, box.kind)} />
      ))}
      <Trail scene={scene} hops={path?.hops ?? []} active={active} isOld={isOld} />
    </div>
  );
}

function Column({
  column,
  answer,
  place,
}: {
  readonly column: NodeColumn;
  readonly answer: NetworkAnswer;
  readonly place: Place;
}): React.JSX.Element {
  const { t } = useTranslation('network');
  const { name, address, podBlock, gateway, mode } = column.node;
  const { bridge, tunnel } = answer.devices;
  const summary = useWorld((state) => state.model.nodes.get(name));
  const service = answer.path?.hops.find(({ params }) => params['node'] === name && 'service' in params)?.params['service'];
  const isStopped = summary?.stopped.includes('kube-proxy') === true;
  const part = (kind: 'bridge' | 'rules' | 'uplink') =>
    ({
      ...place(column[kind], `${kind} ${name}`),
      size: 'line',
      className: styles['part'],
      'data-narrow': column.width < LARGE_NAMES_FROM_PX || undefined,
      'data-testid': `network-${kind}-${name}`,
    }) as const;
  return (
    <>
      <Machine
        name={name}
        objectKey={`nodes//${name}`}
        state={nodeState(summary)}
        className={styles['column']}
        aside={column.hiddenPods > 0 && t('morePods', { count: column.hiddenPods })}
        extra={column.hiddenPods === 0 && podBlock}
        {...place(column, name)}
        data-testid={`network-node-${name}`}
        onDoubleClick={() => openInNodeView(`nodes//${name}`)}
      />
      {column.pods.map((card) => (
        <Pod
          key={card.key}
          id={card.pod?.key ?? card.key}
          className={styles['pathPod']}
          detail={card.address}
          aside={card.share !== undefined && `${Math.round(card.share * 100)}%`}
          {...place(card, `pod ${card.key}`)}
        />
      ))}
      <ObjectCard {...part('bridge')} name={bridge === '' ? t('box.routes') : t('box.bridge', { name: bridge })} extra={gateway} />
      <ObjectCard
        {...part('rules')}
        name={mode ? t('box.modeRules', { mode }) : t('box.rules')}
        controls={mode && <ProxySwitch node={name} isStopped={isStopped} />}
      >
        {isStopped ? (
          <Note tone="bad">{`kube-proxy ${t('proxy.stopped')}`}</Note>
        ) : (
          service !== undefined && (
            <Note tone="now">
              <Name name={String(service)} />
            </Note>
          )
        )}
      </ObjectCard>
      <ObjectCard {...part('uplink')} name={tunnel === '' ? 'eth0' : `${tunnel} · eth0`}>
        <Note>{address}</Note>
      </ObjectCard>
    </>
  );
}

interface TrailProps extends Pick<PathProps, 'active' | 'isOld'> {
  readonly scene: NetworkScene;
  readonly hops: readonly PacketHop[];
}

function Trail({ scene, hops, active, isOld }: TrailProps): React.JSX.Element {
  const trail = trailOf(hops.slice(0, active + 1), scene);
  const current = isOld ? undefined : trail[active];
  const progress = useViewStepProgress();
  return (
    <EdgeLayer>
      {cablesOf(scene).map((curve, index) => (
        <Edge key={index} curve={curve} />
      ))}
      {trail.map(({ curve, kind }, index) => {
        const { code, failed } = hops[index] ?? {};
        const look = { end: failed ? 'cross' : 'none', isDashed: kind === 'lookup' } as const;
        const state = isOld ? 'stale' : failed ? 'refused' : 'now';
        const tunnel = code === 'tunnel' && <path className={styles['tunnel']} d={svgPath(curve)} />;
        return (
          kind !== 'reply' && (
            <Edge key={index} curve={curve} state={state} {...look}>
              {tunnel}
            </Edge>
          )
        );
      })}
      {current && !hops[active]?.failed && (
        <circle
          ref={progress}
          r={7}
          className={styles['packet']}
          style={{ offsetPath: `path('${svgPath(current.curve)}')` }}
          data-tone={current.kind === 'reply' ? 'good' : 'now'}
        />
      )}
    </EdgeLayer>
  );
}
