// The inside of the open node: its components as cards, and the followed pod that they assemble.
import { memo } from 'react';
import { useTranslation } from 'react-i18next';
import type { PodPart, PodSummary } from '#protocol/index.ts';
import { useShown } from '#app/state/shown.ts';
import { closePod, followPod, useOpenPod } from '#app/state/followed-pod.ts';
import { useClock } from '#app/state/clock.ts';
import type { Span } from '#app/scenes/motion/motion.ts';
import { deliversToPod } from '#app/scenes/motion/story-cues.ts';
import { useProgress } from '../../diagram/useProgress.ts';
import { Token } from './Token.tsx';
import { between, centreOf, through } from '#app/scenes/diagram/curve.ts';
import type { Box } from '#app/scenes/diagram/curve.ts';
import type { OpenTile } from '#app/scenes/flow/open-node.ts';
import type { Scene } from '#app/scenes/flow/scene.ts';
import { partName } from '#app/scenes/flow/tile.ts';
import { inspectComponent } from '../../actions/inspect.ts';
import { useAnswer } from '../../actions/useAnswer.ts';
import { ObjectCard } from '../../diagram/Card.tsx';
import { Edge, EdgeLayer } from '../../diagram/Edge.tsx';
import { PodParts } from '../../diagram/pod-parts/PodParts.tsx';
import { IconButton } from '../../kit/Button.tsx';
import { cx } from '../../kit/classNames.ts';
import { ActorIcon } from '../../diagram/icons.tsx';
import { useFocus, useHighlight } from './focus.ts';
import styles from './OpenNode.module.css';
import { usePodsOn } from './PodList.tsx';
import { useViewRules } from '../../actions/useViewRules.ts';
import { useIsPartReached } from './useIsPartReached.ts';

type NodeComponent = 'kubelet' | 'container-runtime' | 'cni' | 'csi-node';

/** The parts of a pod that each component provides. */
const PROVIDES: Readonly<Record<string, readonly PodPart[]>> = {
  'container-runtime': ['sandbox', 'init', 'sidecar', 'image', 'container', 'teardown'],
  cni: ['network', 'teardown'],
  'csi-node': ['volume', 'teardown'],
};

const placed = ({ x, y, width, height }: Box): React.CSSProperties => ({ position: 'absolute', left: x, top: y, width, height });

interface OpenNodeProps {
  readonly tile: OpenTile;
  readonly pod: PodSummary;
  readonly stopped: readonly string[];
  readonly isOff: boolean;
}

/** The share of the time after a call's arrival in which its result travels into the pod, and the longest such time. */
const DELIVERY = { share: 0.75, mostMs: 1_400 };
/** The middle of a pod's address, from the pod's top right corner. */
const ADDRESS_PX = { left: 74, down: 42 };

/** Returns the time in which the step's address or layers travel into the pod, until they have arrived. */
function useDelivery(): Span | undefined {
  const cue = useShown(({ story, cue }) => (story && deliversToPod(story) ? cue : undefined));
  const span = cue && {
    startMs: cue.arrivalMs,
    endMs: cue.arrivalMs + Math.min(DELIVERY.mostMs, (cue.endMs - cue.arrivalMs) * DELIVERY.share),
  };
  return useClock(({ timeMs = Infinity }) => timeMs < (span?.endMs ?? 0)) ? span : undefined;
}

export function OpenNode({ tile, pod, stopped, isOff }: OpenNodeProps): React.JSX.Element {
  const parts = useAnswer({ type: 'podParts', pod: pod.key })?.parts;
  const active = useShown(({ story }) => (story?.part === 'endpoint' || story?.focus.includes(`pods/${pod.key}`) ? story.part : undefined));
  const actors = useFocus((state) => state.actors);
  // A story brings the plugins when it calls them. A node that the user opens has them at once.
  const isTold = useShown(({ story }) => story?.part !== undefined);
  const isIllustration = useViewRules((rules) => rules.isIllustration);
  const hasPlugins = useIsPartReached('cni') || isIllustration || !isTold || isOff || stopped.length > 0;
  const shown = tile.parts.filter(({ kind }) => hasPlugins || kind === 'kubelet' || kind === 'container-runtime');
  const [kubelet, runtime, cni, csi] = shown.map(({ box }) => box);
  const calls = [[kubelet, runtime], [runtime, cni], ...(csi?.x === kubelet?.x ? [[kubelet, csi]] : [])];
  const hasDisk = parts?.volumes.some(({ isCsi }) => isCsi);
  const providers = shown.filter(({ kind }) => kind !== 'kubelet' && (kind !== 'csi-node' || hasDisk));
  const isProviding = (kind: string): boolean =>
    actors.has(`${kind}/${tile.node}`) && PROVIDES[kind]?.some((part) => part === active) === true;

  const delivery = useDelivery();
  const progress = useProgress(delivery);
  const hasCallArrived = useShown(({ phase }) => phase === 'arrived');
  const isAddressDue = delivery && active === 'network' && parts;
  const addressPlace = { x: tile.pod.x + tile.pod.width - ADDRESS_PX.left, y: tile.pod.y + ADDRESS_PX.down };

  return (
    <div className={styles['inside']} data-testid="open-node">
      <EdgeLayer>
        {calls.map(([from, to], index) => from && to && <Edge key={index} curve={between(from, to)} />)}
        {providers.map(({ kind, box }) => (
          <Edge key={kind} curve={between(box, tile.pod)} state={isProviding(kind) ? 'now' : undefined} end="none" />
        ))}
      </EdgeLayer>
      {shown.map(({ kind, box }) => (
        <Component key={kind} kind={kind as NodeComponent} node={tile.node} box={box} isStopped={isOff || stopped.includes(kind)} />
      ))}
      <div ref={progress} style={placed(tile.pod)} data-delivering={delivery && active}>
        <PodParts key={pod.uid} pod={pod} parts={isAddressDue ? { ...parts, ip: '' } : parts} active={active} isDown={isOff} />
      </div>
      {isAddressDue && hasCallArrived && cni && parts.ip !== '' && (
        <Token label={parts.ip} path={through({ x: centreOf(cni).x, y: cni.y + cni.height }, addressPlace)} span={delivery} />
      )}
    </div>
  );
}

interface ComponentProps {
  readonly kind: NodeComponent;
  readonly node: string;
  readonly box: Box;
  readonly isStopped: boolean;
}

/** The size from which a component's card has room for its role, in px. */
const ROLE_FROM = { width: 96, height: 40 } as const;

const Component = memo(function Component({ kind, node, box, isStopped }: ComponentProps): React.JSX.Element {
  const { t } = useTranslation('stage');
  const actor = `${kind}/${node}`;
  const highlight = useHighlight(actor);
  // A step on the node without any call is the kubelet's own work or wait. A failed call is not the kubelet's failure.
  const actsAlone = useShown(({ story }) => story?.part !== undefined && story.waves.length === 0);
  const hasRole = box.width >= ROLE_FROM.width && box.height >= ROLE_FROM.height;
  return (
    <ObjectCard
      size="line"
      name={partName(kind)}
      icon={box.width >= 72 && <ActorIcon actor={actor} />}
      aside={hasRole && t(isStopped ? 'node.stopped' : `role.${kind}`)}
      className={styles['component']}
      style={placed(box)}
      highlight={kind === 'kubelet' && (actsAlone || highlight === 'refused') ? 'now' : highlight}
      isAbsent={isStopped}
      title={t(`part.${kind}`)}
      data-stopped={isStopped || undefined}
      data-testid={`part-${actor}`}
      onSelect={() => inspectComponent(actor)}
    />
  );
});

/** Steps through the pods of the story's step, or else through those of the open node, and closes the node. */
export function FollowControls({ scene: { workers, titleHeight } }: { readonly scene: Scene }): React.JSX.Element {
  const pod = useOpenPod();
  const key = `pods/${pod?.key}`;
  const all = useShown(({ model }) => model.pods);
  const ofStep = useShown(({ story }) => story?.pods)?.filter((each) => all.get(each.slice('pods/'.length))?.node);
  const ofNode = usePodsOn(pod?.node ?? '').map((each) => `pods/${each.key}`);
  const keys = ofStep?.includes(key) ? ofStep : ofNode;
  const index = keys.indexOf(key);
  const neighbour = (by: number): string => keys.at((index + by) % keys.length) ?? key;
  return (
    <div
      className={cx(styles['follow'], 'nopan')}
      style={placed({ ...workers, height: titleHeight })}
      data-no-export
      data-touchable
      data-control
    >
      <FollowButtons place={index + 1} pods={keys.length} previous={neighbour(-1)} next={neighbour(1)} />
    </div>
  );
}

interface FollowButtonsProps {
  readonly place: number;
  readonly pods: number;
  /** The keys of the pods before and after the followed one. */
  readonly previous: string;
  readonly next: string;
}

const FollowButtons = memo(function FollowButtons({ place, pods, previous, next }: FollowButtonsProps): React.JSX.Element {
  const { t } = useTranslation('stage');
  return (
    <>
      {pods > 1 && (
        <>
          <IconButton
            small
            icon="chevronLeft"
            label={t('follow.previous')}
            onClick={() => followPod(previous)}
            data-testid="follow-previous"
          />
          {t('follow.place', { place, pods })}
          <IconButton small icon="chevronRight" label={t('follow.next')} onClick={() => followPod(next)} data-testid="follow-next" />
        </>
      )}
      <IconButton small icon="close" label={t('follow.close')} onClick={closePod} data-testid="close-node" />
    </>
  );
});
