// A node's CPU and memory as columns filled with its pods.
import { useTranslation } from 'react-i18next';
import { identityOf } from '../../../../state/identity.ts';
import { type Block, blocksOf } from '../../../../view/scheduling/blocks.ts';
import type { SceneNode } from '../../../../view/scheduling/scene.ts';
import { amountText, type Resource } from './labels.ts';
import styles from './Picture.module.css';

/** The pod to be placed. */
export interface Ghost {
  readonly workload: string;
  readonly cpu: number;
  readonly memory: number;
  readonly priority?: number;
  /** Makes the block draggable. */
  readonly onResize?: ((resource: Resource, amount: number) => void) | undefined;
}

interface Props {
  readonly scene: SceneNode;
  readonly ghost: Ghost;
}

const nameOf = ({ workload, pods }: Pick<Block, 'workload' | 'pods'>): string => `${workload.split('/')[1]}${pods > 1 ? ` ×${pods}` : ''}`;

/** Reports how far the pointer has moved up, as a fraction of the column. Listens on the window, because the block may unmount mid-drag. */
function drag(start: React.PointerEvent<HTMLElement>, onMove: (share: number) => void): void {
  const height = start.currentTarget.parentElement?.clientHeight ?? 1;
  const control = new AbortController();
  const { signal } = control;
  start.preventDefault();
  addEventListener('pointermove', ({ clientY }) => onMove((start.clientY - clientY) / height), { signal });
  for (const end of ['pointerup', 'pointercancel']) addEventListener(end, () => control.abort(), { signal });
}

function Column({ scene, ghost, resource }: Props & { readonly resource: Resource }): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const { all, free } = scene.node[resource];
  const { rejection, verdict } = scene;
  const { onResize, [resource]: request } = ghost;
  const heightOf = (amount: number): React.CSSProperties => ({ height: `${Math.min(120, (100 * amount) / (all || 1))}%` });
  const priorityOf = (priority: number): React.ReactNode =>
    !!ghost.priority && resource === 'cpu' && <small>{t('picture.priority', { priority })}</small>;
  const lacksRoom = rejection?.plugin === 'NodeResourcesFit';
  return (
    <div className={styles['column']}>
      <div className={styles['clip']}>
        <div className={styles['tank']}>
          {blocksOf(scene, resource).map((block) => (
            <span
              key={block.key}
              className={styles['block']}
              title={t('picture.requests', { name: nameOf(block), amount: amountText(resource, block.amount) })}
              data-state={block.victim ? 'victim' : 'placed'}
              data-identity={identityOf(block.workload)}
              style={heightOf(block.amount)}
            >
              <span>{nameOf(block)}</span>
              {priorityOf(block.priority)}
            </span>
          ))}
          {(!rejection || lacksRoom) && (request > 0 || onResize) && (
            <span
              className={styles['block']}
              data-state={lacksRoom && request > free ? 'overflow' : verdict === 'chosen' ? 'placed' : 'ghost'}
              data-incoming={resource}
              data-draggable={onResize && ''}
              data-identity={identityOf(ghost.workload)}
              style={heightOf(request)}
              onPointerDown={onResize && ((event) => drag(event, (share) => onResize(resource, request + share * all)))}
            >
              <span>{nameOf({ ...ghost, pods: 1 })}</span>
              {priorityOf(ghost.priority ?? 0)}
            </span>
          )}
        </div>
      </div>
      {amountText(resource, all)}
    </div>
  );
}

/** Pods without requests take no room in the columns, so they sit in a row below them. */
function Unmetered({ scene, ghost }: Props): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const blocks = blocksOf(scene, 'none');
  const incoming = ghost.cpu + ghost.memory === 0 && !scene.rejection;
  return (
    <p className={styles['unmetered']} data-testid="decision-unmetered">
      {incoming && (
        <span data-incoming="none" data-state={scene.verdict === 'chosen' ? 'placed' : 'ghost'} data-identity={identityOf(ghost.workload)}>
          {nameOf({ ...ghost, pods: 1 })}
        </span>
      )}
      {blocks.map((block) => (
        <span
          key={block.key}
          title={nameOf(block)}
          data-state={block.victim ? 'victim' : 'placed'}
          data-identity={identityOf(block.workload)}
        >
          {nameOf(block)}
        </span>
      ))}
      {(incoming || blocks.length > 0) && <small>{t('picture.noRequests')}</small>}
    </p>
  );
}

/** `unmetered` adds the row for pods without requests. All cards have it or none, so that their columns stay comparable. */
export function Columns({ scene, ghost, unmetered }: Props & { readonly unmetered: boolean }): React.JSX.Element {
  return (
    <div className={styles['columns']}>
      <Column scene={scene} ghost={ghost} resource="cpu" />
      <Column scene={scene} ghost={ghost} resource="memory" />
      {unmetered && <Unmetered scene={scene} ghost={ghost} />}
    </div>
  );
}
