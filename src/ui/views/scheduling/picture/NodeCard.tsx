import { useTranslation } from 'react-i18next';
import { identityOf } from '../../../../state/identity.ts';
import type { SceneNode } from '../../../../view/scheduling/scene.ts';
import { amountText, type Resource, useLabel } from './labels.ts';
import styles from './Picture.module.css';

interface Props {
  readonly scene: SceneNode;
  /** The pod to be placed, drawn as a ghost block. */
  readonly ghost: { readonly workload: string; readonly cpu: number; readonly memory: number };
}

function Column({ scene, ghost, resource }: Props & { readonly resource: Resource }): React.JSX.Element {
  const { all, free } = scene.node[resource];
  const block = (workload: string, amount: number, state: string, key: string): React.ReactNode =>
    amount > 0 && (
      <span
        key={key}
        className={styles['block']}
        data-state={state}
        data-identity={identityOf(workload)}
        style={{ height: `${Math.min(120, (100 * amount) / (all || 1))}%` }}
      >
        <span>{workload.split('/')[1]}</span>
      </span>
    );
  const overflows = scene.rejection?.plugin === 'NodeResourcesFit' && ghost[resource] > free;
  return (
    <div className={styles['column']}>
      <div className={styles['clip']}>
        <div className={styles['tank']}>
          {scene.node.residents.map((pod) =>
            block(pod.workload, pod[resource], scene.victims.includes(pod.key) ? 'victim' : 'placed', pod.key),
          )}
          {(!scene.rejection || overflows) &&
            block(ghost.workload, ghost[resource], overflows ? 'overflow' : scene.verdict === 'chosen' ? 'placed' : 'ghost', '')}
        </div>
      </div>
      {amountText(resource, all)}
    </div>
  );
}

export function NodeCard({ scene, ghost, children }: Props & { readonly children?: React.ReactNode }): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const label = useLabel();
  const { node, verdict, rejection, scores } = scene;
  const { resource, wanted, used = 0, capacity } = rejection?.collision?.params ?? {};
  const shortage =
    (resource === 'cpu' || resource === 'memory') &&
    t('picture.short', { amount: amountText(resource, Number(wanted) + Number(used) - Number(capacity)) });
  const tags = [
    ...node.taints,
    ...Object.entries(node.labels).flatMap(([key, value]) => (value === '' ? [] : `${key.split('/').at(-1)}=${value}`)),
    ...Object.entries(node.counted).map(([selector, count]) => `${node.zone} ${selector} × ${count}`),
  ];
  return (
    <div className={styles['node']} data-testid={`decision-node-${node.name}`} data-verdict={verdict}>
      <div className={styles['tags']}>
        <strong>{node.name}</strong>
        {tags.map((tag) => (
          <code key={tag}>{tag}</code>
        ))}
      </div>
      <div className={styles['columns']}>
        <Column scene={scene} ghost={ghost} resource="cpu" />
        <Column scene={scene} ghost={ghost} resource="memory" />
      </div>
      <div className={styles['foot']}>
        {rejection && (
          <p className={styles['stamp']}>
            <strong>✕ {shortage || (label('reason', rejection.collision?.code ?? '') ?? rejection.reason)}</strong>
            {rejection.plugin}
          </p>
        )}
        {scores.map(({ plugin, points, max }) => (
          <p
            key={plugin}
            className={styles['score']}
            title={plugin}
            style={{ backgroundSize: `${(100 * points) / max}% 0.3rem, 100% 0.3rem` }}
          >
            {label('score', plugin) ?? plugin} <strong>+{points}</strong>
          </p>
        ))}
        {verdict === 'chosen' && <strong className={styles['chosen']}>✓ {t('picture.verdict.chosen')}</strong>}
        {children}
      </div>
    </div>
  );
}
