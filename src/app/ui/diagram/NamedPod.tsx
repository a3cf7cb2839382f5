// A pod outside the Cluster picture: its shape, and beside that its name, and what the API server reports of it.
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { PodSummary } from '#protocol/index.ts';
import { useWorld } from '#app/state/store.ts';
import { type PodLook, fidelityLabel, isPodDown, podLook, readyContainers } from '#app/scenes/diagram/pods.ts';
import { shortTag } from '#app/scenes/diagram/names.ts';
import { isOlderPod, revisionBadge, versionOf } from '#app/scenes/diagram/revisions.ts';
import { openInNodeView } from '../actions/open-node.ts';
import { Icon } from '../kit/Icon.tsx';
import { PhaseGlyph } from '../kit/PhaseGlyph.tsx';
import styles from './Card.module.css';
import { type CardProps, useCard } from './Card.tsx';
import { PodName, Status } from './Name.tsx';
import { Pod, PodBadge } from './Pod.tsx';
import { Shape } from './shapes/Shape.tsx';

/** A pod that is not in the cluster, such as one in a what-if, needs only a name, a workload and a phase. */
type KnownPod = Pick<PodSummary, 'name' | 'workload' | 'phase'> & Partial<PodSummary>;

interface NamedPodProps extends CardProps {
  readonly pod: KnownPod;
  /** `dot` is only the shape, `line` has the name, and `card` and `large` add a second line. */
  readonly size?: 'dot' | 'line' | 'card' | 'large';
  /** The card itself is the capsule, for a pod that holds its containers' cards or is too small for its shape. */
  readonly isCapsule?: boolean;
  /** Replaces the version that the open cluster knows. See `versionOf`. */
  readonly version?: number | undefined;
  /** Replaces the status on the second line while the pod is Running. */
  readonly detail?: ReactNode;
  /** A pod of an older revision always has its badge. */
  readonly hasBadge?: boolean;
  /** Names the pod's node beside a status, for a view that does not draw the pod inside it. */
  readonly namesNode?: boolean;
  /** More lines for the tooltip. */
  readonly hint?: string;
}

interface HeadingProps extends Pick<NamedPodProps, 'pod' | 'size' | 'isCapsule' | 'version'> {
  readonly look: PodLook;
}

/** The pod's shape and its name. A card that is the capsule itself has the glyph of its phase instead of a shape. */
function Heading({ pod, look, size, isCapsule, version: ownVersion }: HeadingProps): React.JSX.Element {
  const version = useWorld(({ model }) => ownVersion ?? versionOf(pod, model.objects));
  const isRecord = look === 'pending' && !pod.node;
  const hasGlyph = isCapsule && look !== 'ready' && size !== 'dot';

  return (
    <>
      {isCapsule && look === 'ready' && pod.isAssumed && size !== 'dot' && <Icon name="help" />}
      {hasGlyph && <PhaseGlyph phase={look === 'down' ? 'Unknown' : pod.phase} decorative />}
      {!isCapsule && (
        <Shape
          kind={isRecord ? 'record' : 'pod'}
          className={styles['podShape']}
          look={look}
          containers={pod.containers}
          readyContainers={pod.ready}
          isAssumed={pod.isAssumed}
          version={version}
        />
      )}
      {size !== 'dot' && (
        <b className={styles['name']}>
          <PodName name={pod.name} />
        </b>
      )}
    </>
  );
}

export function NamedPod(props: NamedPodProps): React.JSX.Element {
  const { pod, size = 'card', isCapsule = false, version, detail, hasBadge = true, namesNode, hint, aside, ...rest } = props;
  const { t } = useTranslation(['stage', 'phases']);
  const isOlder = useWorld(({ model }) => isOlderPod(pod, model.objects));
  const badge = useWorld(({ model }) => revisionBadge(pod, model.objects));
  const reported = pod.isEvicted ? 'Evicted' : (pod.status ?? t(`phases:${pod.phase}`));
  const status = pod.phase === 'NotReady' && pod.status === 'Running' ? t('phases:NotReady') : reported;
  const isDown = useWorld(({ model }) => isPodDown(pod, model));
  const fidelity = fidelityLabel(pod);
  const summary = [pod.name, pod.status, pod.containers && `${pod.ready}/${pod.containers}`, pod.version].filter(Boolean).join(' · ');
  const notes = [summary, isDown && t('pod.downHint', { status }), isOlder && t('pod.older'), fidelity && t(`pod.${fidelity}Hint`)];
  const tag = isDown ? t(namesNode ? 'pod.nodeOff' : 'pod.down', { node: pod.node }) : (hasBadge || isOlder) && badge;
  const badgeElement = tag && <PodBadge className={styles['badge']}>{isDown ? tag : shortTag(tag)}</PodBadge>;

  const look = podLook(pod.phase, isDown);
  const heading = <Heading {...{ pod, look, size, isCapsule, version }} />;
  const isStatic = pod.owner?.startsWith('Node/');
  const ownDetail = !isDown && pod.phase === 'Running' && detail;
  const place =
    !isDown && !ownDetail && [readyContainers(pod), isStatic && t('pod.static'), namesNode && pod.node].filter(Boolean).join(' · ');
  const body = (size === 'card' || size === 'large') && (
    <span className={styles['facts']} data-extras>
      {ownDetail ? (
        <span className={styles['detail']}>
          <span>{ownDetail}</span>
          {badgeElement}
        </span>
      ) : (
        <Status status={isDown ? t('pod.believed', { status: reported }) : status} phase={t(`phases:${isDown ? 'Unknown' : pod.phase}`)} />
      )}
      {place && <span>· {place}</span>}
      {!ownDetail && badgeElement}
      {fidelity && <i>{t(`pod.${fidelity}`)}</i>}
    </span>
  );

  const { Root, attributes, head } = useCard({
    objectKey: pod.key && `pods/${pod.key}`,
    workload: pod.workload,
    title: [...notes, hint].filter(Boolean).join('\n'),
    onDoubleClick: () => openInNodeView(`pods/${pod.key}`),
    ...rest,
    shape: 'pod',
    size,
    heading,
    aside,
    extra: size === 'line' && !aside && badgeElement,
  });
  const isNamedByWords = Root === 'button' && size !== 'dot';
  return (
    <Pod
      as={Root}
      aria-label={isNamedByWords ? undefined : notes.filter(Boolean).join('. ')}
      look={look}
      hasShape={!isCapsule}
      isOlder={isOlder}
      data-capsule={isCapsule || undefined}
      data-phase={pod.phase}
      data-down={isDown || undefined}
      {...attributes}
    >
      <span className={styles['head']} {...head.attributes}>
        {head.content}
      </span>
      {body}
      {rest.children}
    </Pod>
  );
}
