// The pods on a node's card during a decision, other than the blocks of its columns.
import type { TFunction } from 'i18next';
import { useTranslation } from 'react-i18next';
import { shortPodName } from '#app/scenes/diagram/names.ts';
import { podLook } from '#app/scenes/diagram/pods.ts';
import { blockName, blocksOf } from '#app/scenes/scheduling/blocks.ts';
import { neighboursAnchor } from '#app/scenes/scheduling/rule-links.ts';
import type { SceneNode, SceneStep } from '#app/scenes/scheduling/scene.ts';
import { countedPods, lacksCountedPods, selectorOn } from '#app/scenes/scheduling/tags.ts';
import { useViewRules } from '#app/ui/actions/useViewRules.ts';
import { Chip, Note } from '#app/ui/diagram/Card.tsx';
import type { Ghost } from './Columns.tsx';
import { type PodDrawing, PodTiles } from './PodTiles.tsx';
import { useIsArriving } from './useArrival.ts';
import { usePodContents } from './usePodContents.ts';
import styles from './Picture.module.css';

/** A generated name would not fit on a tile, so such a pod has the name of its workload. */
function titleOf(key: string, workload: string): string {
  const [name = '', owner = ''] = [key.split('/')[1], workload.split('/')[1]];
  return name === owner || /^-\d+$/.test(name.slice(owner.length)) ? shortPodName(name) : owner;
}

/** Draws a node's pods. One that a rule counts says why, and the first of those is where the rule's line ends. */
function drawingsOf(scene: SceneNode, step: SceneStep | undefined, t: TFunction<'scheduling'>): readonly PodDrawing[] {
  const { node, victims } = scene;
  const counted = countedPods(scene, step).flatMap(({ pods, ...why }) => pods.map((pod) => ({ pod, ...why })));

  return node.residents.map((pod): PodDrawing => {
    const { key, workload, phase = 'Running', priority = 0 } = pod;
    const drawing = { key, workload, title: titleOf(key, workload), look: podLook(phase, false) };
    if (victims.includes(key))
      return { ...drawing, look: 'terminating', highlight: 'refused', notes: [t('picture.tag.priority', { text: priority })] };

    const why = counted.find((each) => each.pod === pod);
    if (!why) return drawing;

    const note = selectorOn(node, pod, why.relation) ?? (why.relation === 'spread' ? '' : t(`picture.related.${why.relation}`));
    const attributes = { 'data-anchor': why === counted[0] ? neighboursAnchor(node.name) : undefined };
    return { ...drawing, highlight: why.highlight, notes: [note], attributes };
  });
}

/** Says that no pod here matches a rule, because that decides too. A slide says so only where it rules the node out. */
function Absence({ scene: { node, rejection } }: { readonly scene: SceneNode }): React.ReactNode {
  const { t } = useTranslation('scheduling');
  const isSlide = useViewRules((rules) => rules.isSlide);
  const isReason = rejection?.collision?.code === 'affinity';
  const [selector, ...others] = Object.keys(node.counted);
  if (selector === undefined || !lacksCountedPods(node) || (isSlide && !isReason)) return undefined;

  return (
    <Note className={styles['absent']} anchor={neighboursAnchor(node.name)} tone={isReason ? 'bad' : undefined}>
      {others.length === 0 ? t('picture.noPodWith', { selector }) : t('picture.noMatchingPod')}
    </Note>
  );
}

interface Props {
  readonly scene: SceneNode;
  readonly step: SceneStep | undefined;
}

interface ResidentsProps extends Props {
  readonly isSmall: boolean;
  /** The pod to be placed. */
  readonly incoming: Pick<PodDrawing, 'key' | 'workload'>;
}

/** All pods of a node as tiles, and the new one while it tries the node, or once the node gets it. */
export function Residents({ scene, step, isSmall, incoming: { key, workload } }: ResidentsProps): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const { containers, version } = usePodContents(key);
  const isArriving = useIsArriving(step?.kind);
  const outline: PodDrawing = {
    key: `${key} `,
    workload,
    title: titleOf(key, workload),
    look: podLook('Pending', false),
    contents: { containers, version },
    attributes: { 'data-incoming': 'none' },
  };
  const placed: PodDrawing = { ...outline, look: podLook('Creating', false), highlight: 'now', notes: [t('picture.placed')] };
  const isChosen = scene.verdict === 'chosen';
  const incoming = isChosen ? [placed] : isArriving ? [outline] : [];

  return (
    <PodTiles className={styles['pods']} isSmall={isSmall} pods={[...drawingsOf(scene, step, t), ...incoming]}>
      {!isChosen && <Absence scene={scene} />}
    </PodTiles>
  );
}

const MAX_NEIGHBOURS = 3;

/** Names the pods that a rule counts, above columns that would not tell them from the others. */
export function Neighbours({ scene, step }: Props): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const pods = drawingsOf(scene, step, t).filter(({ attributes }) => attributes);

  return (
    <>
      <Absence scene={scene} />
      {pods.slice(0, MAX_NEIGHBOURS).map(({ key, title, workload, highlight, notes = [], attributes }) => (
        <Chip key={key} tone="identity" workload={workload} highlight={highlight} {...attributes}>
          {[title, ...notes].filter(Boolean).join(' · ')}
        </Chip>
      ))}
      {pods.length > MAX_NEIGHBOURS && <Note>+{pods.length - MAX_NEIGHBOURS}</Note>}
    </>
  );
}

/** The pods that take no room in the columns, because they request nothing. */
export function Unmetered({ scene, ghost }: { readonly scene: SceneNode; readonly ghost: Ghost }): React.ReactNode {
  const { t } = useTranslation('scheduling');
  const blocks = blocksOf(scene, 'none');
  const isPlaced = ghost.cpu + ghost.memory === 0 && !ghost.others?.length && scene.verdict === 'chosen';
  if (!isPlaced && blocks.length === 0) return undefined;

  return (
    <span className={styles['tags']} data-testid="decision-unmetered">
      <Note>{t('picture.related.none')}</Note>
      {blocks.map((block) => (
        <Chip
          key={block.key}
          className={styles['unmetered']}
          data-ready={block.isReady || undefined}
          title={blockName(block)}
          workload={block.workload}
          tone={block.victim ? 'bad' : 'identity'}
        >
          {blockName(block)}
        </Chip>
      ))}
      {isPlaced && (
        <Chip workload={ghost.workload} tone="identity" highlight="now" data-incoming="none">
          {blockName({ ...ghost, pods: 1 })}
        </Chip>
      )}
    </span>
  );
}
