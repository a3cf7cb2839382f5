import { useTranslation } from 'react-i18next';
import { workloadOf } from '../../../../base/workload.ts';
import type { FoundAttempt } from '../../../../protocol/index.ts';
import { regionsOf, type SceneNode } from '../../../../view/scheduling/scene.ts';
import { NodeCard } from './NodeCard.tsx';
import styles from './Picture.module.css';

export const MAX_CARDS = 8;
const ENLARGED = 3;

function Tiles({ scene }: { readonly scene: readonly SceneNode[] }): React.ReactNode {
  const { t } = useTranslation('scheduling');
  const groupOf = ({ verdict, rejection }: SceneNode): string => `${t(`picture.verdict.${verdict}`)} ${rejection?.plugin ?? ''}`;
  const groups = scene.map(groupOf);
  return [...new Set(groups)].map((group) => {
    const members = scene.filter((_, i) => groups[i] === group);
    return (
      <div key={group} className={styles['tiles']}>
        <strong>
          {group} × {members.length}
        </strong>
        {members.map(({ node, verdict }) => (
          <span key={node.name} title={node.name} data-testid={`decision-node-${node.name}`} data-verdict={verdict} />
        ))}
      </div>
    );
  });
}

function rank({ verdict, victims, scores }: SceneNode): number {
  if (verdict === 'chosen' || victims.length > 0) return Number.MAX_SAFE_INTEGER;
  return scores.reduce((sum, { points }) => sum + points, { rejected: -2, pending: -1, feasible: 0 }[verdict]);
}

interface Props {
  readonly found: FoundAttempt;
  readonly scene: readonly SceneNode[];
  readonly showSkew: boolean;
  readonly extras: (node: string) => React.ReactNode;
  readonly tags: (node: string) => React.ReactNode;
}

/** The nodes as cards, inside their regions where those matter. In a large cluster most are tiles. */
export function Nodes({ found, scene, showSkew, extras, tags }: Props): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const { spec } = found.pod;
  const ghost = { ...found.requests, workload: workloadOf(found.pod), priority: spec?.priority ?? 0 };
  const card = (each: SceneNode): React.JSX.Element => (
    <NodeCard key={each.node.name} scene={each} ghost={ghost} tags={tags(each.node.name)}>
      {extras(each.node.name)}
    </NodeCard>
  );
  if (scene.length > MAX_CARDS) {
    const ranked = scene.toSorted((a, b) => rank(b) - rank(a));
    return (
      <>
        <div className={styles['nodes']}>{ranked.slice(0, ENLARGED).map(card)}</div>
        <Tiles scene={ranked.slice(ENLARGED)} />
      </>
    );
  }
  const ordered = scene.toSorted((a, b) => a.node.name.localeCompare(b.node.name, 'en', { numeric: true }));
  if (!scene.some(({ node }) => node.region)) return <div className={styles['nodes']}>{ordered.map(card)}</div>;
  const max = spec?.topologySpreadConstraints?.[0]?.maxSkew;
  return (
    <div className={styles['nodes']} data-regions>
      {regionsOf(found.attempt, ordered).map(({ name, nodes, count, skew }) => (
        <div key={name} className={styles['region']} style={{ gridColumn: `span ${nodes.length}` }}>
          <p>
            <strong>{name}</strong>
            {name !== '' && max !== undefined && (
              <>
                <strong>{t('picture.matching', { pods: count })}</strong>
                <span data-blamed={skew > max || undefined} style={{ visibility: showSkew ? 'visible' : 'hidden' }}>
                  {t('picture.skew', { skew, max })}
                </span>
              </>
            )}
          </p>
          {nodes.map(card)}
        </div>
      ))}
    </div>
  );
}
