// The pods on a node's card.
import { useTranslation } from 'react-i18next';
import { blockName, blocksOf } from '#app/scenes/scheduling/blocks.ts';
import { neighboursAnchor } from '#app/scenes/scheduling/rule-links.ts';
import type { SceneNode, SceneStep } from '#app/scenes/scheduling/scene.ts';
import { countedPods, lacksCountedPods, selectorOn } from '#app/scenes/scheduling/tags.ts';
import { Chip, Note } from '#app/ui/diagram/Card.tsx';
import { NamedPod } from '#app/ui/diagram/NamedPod.tsx';
import type { Ghost } from './Columns.tsx';
import styles from './Picture.module.css';

const MAX_DOTS = 6;

interface NeighboursProps {
  readonly scene: SceneNode;
  readonly step: SceneStep | undefined;
  /** The number of pods that get a card. The others are dots. */
  readonly named: number;
  /** Also draws the pods that no rule counts, because no column shows them. */
  readonly hasAll: boolean;
  /** Says so if no pod here counts, because that decides too. */
  readonly tellsAbsence: boolean;
}

export function Neighbours({ scene, step, named, hasAll, tellsAbsence }: NeighboursProps): React.ReactNode {
  const { t } = useTranslation('scheduling');
  const { name, residents, counted: matches } = scene.node;
  const selectors = Object.keys(matches);
  const selector = selectors.length === 1 ? selectors[0] : undefined;

  const counted = countedPods(scene, step).flatMap(({ relation, pods, highlight }) =>
    pods.map((pod) => ({ ...pod, highlight, note: selectorOn(scene.node, pod, relation) ?? t(`picture.related.${relation}`) })),
  );
  const others = residents
    .filter(({ relations }) => hasAll && !relations?.length)
    .map((pod) => ({ ...pod, highlight: 'faint' as const, note: '' }));

  // Victims come first, so that they get the cards.
  const all = [...counted, ...others];
  const victims = all
    .filter(({ key }) => scene.victims.includes(key))
    .map((pod) => ({ ...pod, note: t('picture.tag.priority', { text: pod.priority ?? 0 }) }));
  const pods = [...victims, ...all.filter(({ key }) => !scene.victims.includes(key))];
  const isAbsent = tellsAbsence && lacksCountedPods(scene.node);
  if (pods.length === 0 && !isAbsent) return undefined;

  const cards = named - Number(isAbsent);
  return (
    <div className={styles['neighbours']} data-anchor={neighboursAnchor(name)}>
      {isAbsent && (
        <Note className={styles['absent']} tone={scene.rejection?.collision?.code === 'affinity' ? 'bad' : undefined}>
          {selector ? t('picture.noPodWith', { selector }) : t(selectors.length > 0 ? 'picture.noMatchingPod' : 'picture.fact.noneOnNode')}
        </Note>
      )}
      {pods.slice(0, cards + MAX_DOTS).map(({ key, workload, phase = 'Running', highlight, note }, i) => (
        <NamedPod
          key={key}
          size={i < cards ? 'line' : 'dot'}
          pod={{ name: key.split('/')[1] ?? '', workload, phase: scene.victims.includes(key) ? 'Terminating' : phase }}
          highlight={highlight}
          hint={note}
          onDoubleClick={undefined}
        >
          {i < cards && note && <Note>{note}</Note>}
        </NamedPod>
      ))}
      {pods.length > cards + MAX_DOTS && <Note>+{pods.length - cards - MAX_DOTS}</Note>}
    </div>
  );
}

interface Props {
  readonly scene: SceneNode;
  readonly ghost: Ghost;
}

/** The pod on the node that gets it. Every node keeps room for it, so that nothing moves when it arrives. */
export function Arrival({ scene, ghost: { workload }, name }: Props & { readonly name: string }): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  return (
    <div className={styles['arrival']}>
      {scene.verdict === 'chosen' && (
        <NamedPod size="line" pod={{ name, workload, phase: 'Creating' }} highlight="now" data-incoming="none" onDoubleClick={undefined}>
          <Note>{t('picture.placed')}</Note>
        </NamedPod>
      )}
    </div>
  );
}

/** The pods that take no room in the columns, because they request nothing. */
export function Unmetered({ scene, ghost }: Props): React.ReactNode {
  const { t } = useTranslation('scheduling');
  // A pod that is drawn as a neighbour is not drawn again.
  const residents = scene.node.residents.filter(({ relations }) => !relations?.length);
  const blocks = blocksOf({ ...scene, node: { ...scene.node, residents } }, 'none');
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
