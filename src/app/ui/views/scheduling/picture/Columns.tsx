// A node's resources as columns filled with its pods.
import { useTranslation } from 'react-i18next';
import { identityOf } from '#app/state/identity.ts';
import { type Block, type ColumnScale, OVERFLOW, blockName, blocksOf, isThin } from '#app/scenes/scheduling/blocks.ts';
import { type Resource, RESOURCES, capacityText } from '#app/scenes/scheduling/requests.ts';
import { type Comparison, comparedQuantity } from '#protocol/pending/compared-quantity.ts';
import { comparedAmount, isCpuOrMemory, roomOn } from '#app/scenes/scheduling/resources.ts';
import { podLook } from '#app/scenes/diagram/pods.ts';
import { useViewRules } from '#app/ui/actions/useViewRules.ts';
import { Pod } from '#app/ui/diagram/Pod.tsx';
import type { SceneNode } from '#app/scenes/scheduling/scene.ts';
import { type PodDrawing, podProps } from './PodTiles.tsx';
import { Shape } from '#app/ui/diagram/shapes/Shape.tsx';
import { type PodContents, usePodContents } from './usePodContents.ts';
import styles from './Picture.module.css';

/** The pod to be placed, and how the columns of all nodes are drawn. */
export interface Ghost extends Readonly<Record<Resource, number>> {
  /** Empty if no pod is to be placed. The requests then only choose the units. */
  readonly workload: string;
  /** The pod's `namespace/name`. */
  readonly podKey?: string;
  readonly priority?: number | undefined;
  /** The attempt preempts pods, so a block's priority matters more than its amount. */
  readonly isPreempting?: boolean;
  /** The amounts at the top of the tallest columns. */
  readonly tops: Readonly<Record<Resource, number>>;
  /** By default both CPU and memory have a column. */
  readonly resources?: readonly Resource[];
  readonly others?: readonly ColumnScale[];
  /** The blocks of these pods, by key, say more than their name and request. */
  readonly drawings?: ReadonlyMap<string, PodDrawing>;
  /** Every block names its priority, if it has room. */
  readonly hasPriorities?: boolean;
  readonly letters?: number;
  /** A block below this share of its column has its label above the stack. */
  readonly thinShare?: number | undefined;
  /** Makes the block draggable. */
  readonly onResize?: ((resource: Resource, amount: number) => void) | undefined;
}

interface Props extends ColumnScale {
  readonly scene: SceneNode;
  readonly ghost: Ghost;
}

const DEFAULT_LETTERS = 7;
const MIN_PRIORITY_LETTERS = 10;

/** Reports how far the pointer has moved up, as a fraction of the column. Listens on the window, because the block may unmount mid-drag. */
function drag(start: React.PointerEvent<HTMLElement>, onMove: (share: number) => void): void {
  const height = start.currentTarget.parentElement?.getBoundingClientRect().height ?? 1;
  const control = new AbortController();
  const { signal } = control;
  start.preventDefault();
  addEventListener('pointermove', ({ clientY }) => onMove((start.clientY - clientY) / height), { signal });
  for (const end of ['pointerup', 'pointercancel']) addEventListener(end, () => control.abort(), { signal });
}

/** A number of whole CPUs has no unit of its own, so it gets the resource's name. */
function quantityText(comparison: Comparison, amount: number): string {
  const text = comparedQuantity(comparison, amount);
  return comparison.resource === 'cpu' && !text.endsWith('m') ? comparedAmount(comparison, amount) : text;
}

interface ThinLabelsProps extends Omit<Props, 'scene'> {
  readonly blocks: readonly Block[];
  /** The height of the stack of blocks, as a CSS length. */
  readonly bottom: string;
}

const MAX_THIN_LABELS = 3;
const MIN_NAME_LETTERS = 3;

/** Labels the blocks that are too thin for text. The labels are above the stack, in the order of their blocks. */
function ThinLabels({ blocks, ghost, resource, request, top, bottom }: ThinLabelsProps): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const { letters = DEFAULT_LETTERS } = ghost;
  const thin = blocks.toReversed().filter(({ amount }) => isThin(amount, top, ghost.thinShare));
  return (
    <div className={styles['thinLabels']} style={{ bottom }} data-testid={`decision-small-${resource}`}>
      {thin.slice(0, MAX_THIN_LABELS).map((block) => {
        const amount = quantityText({ resource, request }, block.amount);
        const quantity = block.victim ? t('picture.tag.priority', { text: block.priority }) : amount;
        const nameLetters = letters - quantity.length - 1;
        const name = blockName(block, nameLetters);
        const hasName = nameLetters >= MIN_NAME_LETTERS && name.length <= nameLetters;
        return (
          <span key={block.key} data-identity={identityOf(block.workload)} data-tone={block.victim ? 'bad' : 'identity'}>
            {hasName ? `${name} ${quantity}` : quantity}
          </span>
        );
      })}
    </div>
  );
}

function Capacity({ scene, resource, request, top }: Omit<Props, 'ghost'>): React.ReactNode {
  const { t } = useTranslation('scheduling');
  const { all, free } = roomOn(scene.node, resource);
  const capacity = comparedAmount({ resource, request }, all);

  // A slide leaves out the size of a node that was ruled out for another reason.
  const isSlide = useViewRules((rules) => rules.isSlide);
  if (isSlide && scene.rejection && scene.rejection.plugin !== 'NodeResourcesFit') return <span>&nbsp;</span>;

  if (isCpuOrMemory(resource) && top >= all)
    return (
      <span>
        {resource === 'cpu' ? t('picture.holds', { amount: capacity }) : t('picture.memory', { amount: capacityText(resource, all) })}
      </span>
    );
  if (isCpuOrMemory(resource)) {
    const text = t('picture.magnified', { capacity: capacityText(resource, all) });
    return (
      <span title={text} data-testid="decision-magnified">
        {text}
      </span>
    );
  }

  const amount = all === 0 ? t('picture.noneOf', { resource }) : capacity;
  const text = resource === 'pods' ? t('picture.podSlots', { taken: all - free, all }) : amount;
  return <span title={text}>{text}</span>;
}

interface BlockProps extends Omit<Props, 'scene'>, Omit<React.ComponentProps<typeof Pod>, 'resource'> {
  readonly block: Pick<Block, 'workload' | 'pods' | 'amount'> & Pick<Ghost, 'priority'>;
  /** The amount below the block. */
  readonly below?: number;
  /** The block is drawn tall enough for its name, however little it requests. */
  readonly isEnlarged?: boolean;
  readonly badge?: string | undefined;
  readonly contents?: PodContents | undefined;
}

function PodBlock(props: BlockProps): React.JSX.Element {
  const { block, below = 0, isEnlarged, badge, contents, ghost, resource, request, top, ...rest } = props;
  const { t } = useTranslation('scheduling');
  const { letters = DEFAULT_LETTERS, isPreempting, hasPriorities } = ghost;
  const { amount, priority = 0 } = block;
  const namesPriority = isPreempting || (hasPriorities && letters > MIN_PRIORITY_LETTERS);

  return (
    <Pod
      className={styles['block']}
      data-block
      title={t('picture.requests', { name: blockName(block), amount: comparedAmount({ resource, request }, amount) })}
      style={{ height: `${(100 * Math.min(amount, OVERFLOW * top - below)) / top}%` }}
      {...rest}
    >
      {amount > 0 && (isEnlarged || !isThin(amount, top, ghost.thinShare)) && (
        <>
          <Shape kind="podContents" look={rest.look} {...contents} />
          <span>{[blockName(block, letters), badge].filter(Boolean).join(' ')}</span>
          <small>{quantityText({ resource, request }, amount)}</small>
          {namesPriority && <i>{t('picture.tag.priority', { text: priority })}</i>}
        </>
      )}
    </Pod>
  );
}

function ResidentBlock({ block, ...scale }: Omit<Props, 'scene'> & { readonly block: Block }): React.JSX.Element {
  const { key, workload, victim, isReady } = block;
  const known = usePodContents(key);
  const drawing = scale.ghost.drawings?.get(key);
  if (drawing)
    return <PodBlock {...scale} block={block} badge={drawing.badge} contents={{ ...known, ...drawing.contents }} {...podProps(drawing)} />;

  const look = victim ? 'failed' : podLook(isReady ? 'Running' : 'Creating', false);
  return <PodBlock {...scale} block={block} contents={known} workload={workload} look={look} data-state={victim ? 'victim' : 'placed'} />;
}

/** Marks the node's capacity on the block that exceeds it. */
function FullLine(): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  return (
    <span className={styles['full']}>
      <b>{t('picture.full')}</b>
    </span>
  );
}

function Column({ scene, ...scale }: Props): React.JSX.Element {
  const { ghost, resource, request, top } = scale;
  const { all, free } = roomOn(scene.node, resource);
  const onResize = isCpuOrMemory(resource) ? ghost.onResize?.bind(undefined, resource) : undefined;
  const { containers, version } = usePodContents(ghost.podKey ?? '');
  const blocks = blocksOf(scene, resource, top);
  const lacksRoom = scene.rejection?.plugin === 'NodeResourcesFit';
  // The outline would answer a question about whether the pod fits.
  const isAsking = useViewRules((rules) => rules.isAsking);
  const hasGhost = !isAsking && (!scene.rejection || lacksRoom) && request > 0 && ghost.workload !== '';
  const isTooLarge = !isAsking && lacksRoom && request > free && scene.victims.length === 0;
  const isChosen = scene.verdict === 'chosen';
  const percent = (amount: number): string => `${(100 * amount) / top}%`;

  return (
    <div className={styles['column']}>
      <div>
        <div
          className={styles['tank']}
          data-tall={ghost.thinShare !== undefined || undefined}
          data-magnified={all > top || undefined}
          style={{ '--capacity': percent(Math.min(all, OVERFLOW * top)) } as React.CSSProperties}
        >
          {blocks.map((block) => (
            <ResidentBlock key={block.key} block={block} {...scale} />
          ))}
          {hasGhost && (
            <PodBlock
              {...scale}
              block={{ ...ghost, pods: 1, amount: request }}
              contents={{ containers, version }}
              below={all - free}
              isEnlarged
              workload={ghost.workload}
              look={isTooLarge ? 'failed' : podLook(isChosen ? 'Creating' : 'Pending', false)}
              data-state={isChosen ? 'placed' : 'ghost'}
              data-incoming={resource}
              data-open-ended={all - free + request > OVERFLOW * top || undefined}
              data-no-pan={onResize && ''}
              onPointerDown={onResize && ((event) => drag(event, (share) => onResize(request + share * top)))}
            />
          )}
          {isTooLarge && <FullLine />}
          <ThinLabels
            {...scale}
            blocks={blocks}
            bottom={`calc(${percent(all - free)} + ${hasGhost ? `max(${percent(request)}, 18px)` : '0px'})`}
          />
        </div>
      </div>
      <Capacity scene={scene} resource={resource} request={request} top={top} />
    </div>
  );
}

/** CPU and memory give way to other resources unless the pod requests them. */
export function Columns({ scene, ghost }: Pick<Props, 'scene' | 'ghost'>): React.JSX.Element {
  const { resources = RESOURCES, others = [], letters = DEFAULT_LETTERS } = ghost;
  const usual = resources.map((resource) => ({ resource, request: ghost[resource], top: ghost.tops[resource] }));
  const scales = [...usual.filter(({ request }) => request > 0 || others.length === 0), ...others];
  const fitted = { ...ghost, letters: Math.floor((letters * RESOURCES.length) / scales.length) };
  return (
    <div className={styles['columns']} data-preempting={ghost.isPreempting || undefined}>
      {scales.map((scale) => (
        <Column key={scale.resource} scene={scene} ghost={fitted} {...scale} />
      ))}
    </div>
  );
}
