import { useTranslation } from 'react-i18next';
import type { SceneNode } from '../../../../view/scheduling/scene.ts';
import { openInNodeView } from '../../../actions/open-node.ts';
import { Columns, type Ghost } from './Columns.tsx';
import { amountText, taintText, useLabel } from './labels.ts';
import styles from './Picture.module.css';

interface Props {
  readonly scene: SceneNode;
  readonly ghost: Ghost;
}

const MAX_NAMED = 2;

function Tags({ scene: { node, rejection } }: Pick<Props, 'scene'>): React.ReactNode {
  const { t } = useTranslation('scheduling');
  const { plugin, collision } = rejection ?? {};
  const tags = [
    ...node.taints.map((taint, i) => ({ text: taintText(taint), blamed: collision?.node === `spec.taints[${i}]` })),
    ...Object.entries(node.labels)
      .filter(([, value]) => value !== '')
      .map(([key, value]) => ({
        text: `${key.split('/').at(-1)}=${value}`,
        blamed: plugin === 'NodeAffinity' && !!collision?.node?.includes(`"${key}"`),
      })),
    ...(node.claims ?? []).map((claim) => ({ text: t('picture.hasVolume', { claim }), blamed: false })),
    ...(node.ports ?? []).map((port) => ({ text: t('picture.portTaken', { port }), blamed: plugin === 'NodePorts' })),
  ];
  return tags.map(({ text, blamed }) => (
    <code key={text} data-blamed={blamed || undefined}>
      {text}
    </code>
  ));
}

/** Shows the pods on this node that the pending pod has affinity to, or a barrier for those that it has anti-affinity to. */
function Related({ scene, relation }: Pick<Props, 'scene'> & { readonly relation: 'near' | 'away' }): React.ReactNode {
  const { t } = useTranslation('scheduling');
  const names = scene.node.residents.filter(({ relations }) => relations?.includes(relation)).map(({ key }) => key.split('/')[1]);
  const pods = names.slice(0, MAX_NAMED).join(', ') + (names.length > MAX_NAMED ? ` +${names.length - MAX_NAMED}` : '');
  return names.length > 0 && <code data-relation={relation}>{t(`picture.related.${relation}`, { pods })}</code>;
}

interface CardProps extends Props {
  /** Replaces the taints and labels. */
  readonly tags?: React.ReactNode;
  readonly unmetered?: boolean;
  /** A double click opens the node in the Node view. */
  readonly canOpen?: boolean;
  readonly children?: React.ReactNode;
}

export function NodeCard({ scene, ghost, tags, unmetered = false, canOpen, children }: CardProps): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const label = useLabel();
  const { node, verdict, rejection, scores } = scene;
  const { resource, wanted, used = 0, capacity } = rejection?.collision?.params ?? {};
  const shortage =
    (resource === 'cpu' || resource === 'memory') &&
    t('picture.short', { amount: amountText(resource, Number(wanted) + Number(used) - Number(capacity)) });
  return (
    <div
      className={styles['node']}
      data-testid={`decision-node-${node.name}`}
      data-verdict={verdict}
      role="presentation"
      onDoubleClick={canOpen ? () => openInNodeView(`nodes//${node.name}`) : undefined}
    >
      <div className={styles['tags']}>
        <strong>{node.name}</strong>
        {tags ?? <Tags scene={scene} />}
        <Related scene={scene} relation="near" />
        <Related scene={scene} relation="away" />
      </div>
      <Columns scene={scene} ghost={ghost} unmetered={unmetered} />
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
