// Draws a zone in a scheduling decision: its count, its skew and its volumes.
import { useTranslation } from 'react-i18next';
import { type DecisionFrame, type Region, type SceneNode, volumesIn } from '#app/scenes/scheduling/scene.ts';
import { useViewRules } from '#app/ui/actions/useViewRules.ts';
import { Chip, Note } from '#app/ui/diagram/Card.tsx';
import { KindIcon } from '#app/ui/diagram/icons.tsx';
import { NodeZone } from './Stage.tsx';
import { useIsArriving } from './useArrival.ts';
import styles from './Picture.module.css';

interface Props {
  readonly frame: DecisionFrame;
  readonly region: Region;
}

export const diskAnchor = (region: string, claim: string): string => `disk ${region} ${claim}`;

function Heading({ frame: { step, found }, region: { name, nodes, count, limit } }: Props): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const isSlide = useViewRules((rules) => rules.isSlide);
  const isUntried = useIsArriving(step.kind) || step.kind === 'start';
  const isChosen = nodes.some(({ verdict }) => verdict === 'chosen');
  // Spreading by host name makes each node a region.
  const isNode = nodes[0]?.node.name === name;
  return (
    <>
      {!isNode && <b title={name}>{name || t('picture.noRegion')}</b>}
      {count !== undefined && (
        <span className={styles['count']} data-chosen={isChosen || undefined}>
          {t(isSlide ? 'picture.shortMatching' : 'picture.matching')}{' '}
          <b>{isChosen && !found.isUncounted ? `${count} → ${count + 1}` : count}</b>
        </span>
      )}
      {limit && (
        <Chip
          className={styles['skew']}
          tone={limit.skew > limit.max ? 'bad' : 'good'}
          style={{ visibility: isUntried ? 'hidden' : 'visible' }}
        >
          {isSlide ? t('picture.shortSkew', { ...limit, sign: limit.skew > limit.max ? '>' : '≤' }) : t('picture.skew', limit)}
        </Chip>
      )}
    </>
  );
}

function Disks({ frame: { found }, region }: Props): React.ReactNode {
  const { t } = useTranslation('scheduling');
  const here = volumesIn(found, region);
  const zonal = found.volumes?.filter(({ zones }) => zones.length > 0);
  return zonal?.map((volume) => {
    const { claim, name, size, zones } = volume;
    if (!here.includes(volume))
      return (
        <Note key={claim} className={styles['noDisk']}>
          {t('picture.diskElsewhere', { claim, zones: zones.join(', ') })}
        </Note>
      );

    return (
      <span key={claim} className={styles['disk']} title={name} data-anchor={diskAnchor(region.name, claim)} data-testid="decision-disk">
        <KindIcon kind="Volume" />
        <b>{t('picture.tag.volume', { text: claim })}</b>
        <span>
          {size} · {name}
        </span>
      </span>
    );
  });
}

interface RegionZoneProps extends Props {
  /** The nodes of all regions that have a card. In a large cluster those are only some. */
  readonly cards: readonly SceneNode[];
  readonly renderCard: (scene: SceneNode) => React.ReactNode;
}

export function RegionZone({ cards: all, renderCard, ...props }: RegionZoneProps): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const { name, nodes } = props.region;
  const cards = nodes.filter((each) => all.includes(each));
  const label = (
    <>
      <Heading {...props} />
      <Disks {...props} />
      {cards.length < nodes.length && (
        <Note className={styles['shown']}>{t('picture.shownOf', { shown: cards.length, all: nodes.length })}</Note>
      )}
    </>
  );
  return (
    <NodeZone label={label} nodes={cards.map(({ node }) => node.name)} testId={`decision-zone-${name}`}>
      {cards.map(renderCard)}
    </NodeZone>
  );
}
