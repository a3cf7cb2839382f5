// A node's CPU and memory as columns filled with its pods.
import { useTranslation } from 'react-i18next';
import { identityOf } from '../../../../state/identity.ts';
import { blockName, blocksOf } from '../../../../view/scheduling/blocks.ts';
import { amountText, capacityText, type Resource, shortQuantity } from '../../../../view/scheduling/requests.ts';
import type { SceneNode } from '../../../../view/scheduling/scene.ts';
import styles from './Picture.module.css';

/** The pod to be placed, and how the columns of all nodes are drawn. */
export interface Ghost extends Readonly<Record<Resource, number>> {
  readonly workload: string;
  readonly priority?: number | undefined;
  /** The amounts at the top of magnified columns. */
  readonly tops?: Readonly<Record<Resource, number | undefined>>;
  readonly letters?: number;
  /** Makes the block draggable. */
  readonly onResize?: ((resource: Resource, amount: number) => void) | undefined;
}

interface Props {
  readonly scene: SceneNode;
  readonly ghost: Ghost;
  readonly resource: Resource;
}

/** A block that does not fit ends at this multiple of the column's height, where its label can still be seen. */
const OVERFLOW = 1.2;

/** Reports how far the pointer has moved up, as a fraction of the column. Listens on the window, because the block may unmount mid-drag. */
function drag(start: React.PointerEvent<HTMLElement>, onMove: (share: number) => void): void {
  const height = start.currentTarget.parentElement?.getBoundingClientRect().height ?? 1;
  const control = new AbortController();
  const { signal } = control;
  start.preventDefault();
  addEventListener('pointermove', ({ clientY }) => onMove((start.clientY - clientY) / height), { signal });
  for (const end of ['pointerup', 'pointercancel']) addEventListener(end, () => control.abort(), { signal });
}

export function Column({ scene, ghost, resource }: Props): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const { all, free } = scene.node[resource];
  const { onResize, letters = 7, [resource]: request } = ghost;
  const top = ghost.tops?.[resource] ?? all;
  const lacksRoom = scene.rejection?.plugin === 'NodeResourcesFit';
  const block = (
    pods: Parameters<typeof blockName>[0] & Pick<Ghost, 'priority'>,
    amount: number,
    below = 0,
  ): React.ComponentProps<'span'> => ({
    className: styles['block'],
    title: t('picture.requests', { name: blockName(pods), amount: amountText(resource, amount) }),
    style: { height: `${(100 * Math.min(amount, OVERFLOW * top - below)) / (top || 1)}%` },
    children: (
      <>
        <span>{blockName(pods, letters)}</span>
        <small>{(amount % 1000 === 0 ? amountText : shortQuantity)(resource, amount)}</small>
        {!!ghost.priority && resource === 'cpu' && letters > 10 && <i>{t('picture.tag.priority', { text: pods.priority ?? 0 })}</i>}
      </>
    ),
  });
  return (
    <div className={styles['column']}>
      <div>
        <div className={styles['tank']} data-top={top === all ? undefined : shortQuantity(resource, top)}>
          {blocksOf(scene, resource, top).map((each) => (
            <span
              key={each.key}
              {...block(each, each.amount)}
              data-state={each.victim ? 'victim' : 'placed'}
              data-identity={identityOf(each.workload)}
              data-tone={each.victim ? 'bad' : 'identity'}
            />
          ))}
          {(!scene.rejection || lacksRoom) && (request > 0 || onResize) && (
            <span
              {...block({ ...ghost, pods: 1 }, request, all - free)}
              data-state={scene.verdict === 'chosen' ? 'placed' : 'ghost'}
              data-incoming={resource}
              data-open-ended={all - free + request > OVERFLOW * top || undefined}
              data-no-pan={onResize && ''}
              data-identity={identityOf(ghost.workload)}
              data-tone={lacksRoom && request > free ? 'bad' : 'identity'}
              onPointerDown={onResize && ((event) => drag(event, (share) => onResize(resource, request + share * top)))}
            />
          )}
        </div>
      </div>
      {capacityText(resource, all)}
    </div>
  );
}
