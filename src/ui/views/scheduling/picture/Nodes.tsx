import { useCallback, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { workloadOf } from '../../../../base/workload.ts';
import type { FoundAttempt } from '../../../../protocol/index.ts';
import { regionsOf, type SceneNode, type SceneStep } from '../../../../view/scheduling/scene.ts';
import type { Ghost } from './Columns.tsx';
import { NodeCard } from './NodeCard.tsx';
import { Tiles } from './Tiles.tsx';
import styles from './Picture.module.css';

const MAX_CARDS = 8;
const ENLARGED = 3;
const VERDICT_RANKS = { rejected: -2, pending: -1, feasible: 0 } as const;

function rank({ verdict, victims, scores }: SceneNode): number {
  if (verdict === 'chosen' || victims.length > 0) return Number.MAX_SAFE_INTEGER;
  return scores.reduce<number>((sum, { points }) => sum + points, VERDICT_RANKS[verdict]);
}

/** Returns the nodes to enlarge: the best ones, plus the user's pick or else one that the current filter rejects. */
function enlargedOf(scene: readonly SceneNode[], picked: string, plugin: string): readonly SceneNode[] {
  const ranks = scene.map(rank);
  const best = Array.from({ length: ENLARGED }).flatMap(() => {
    const index = ranks.indexOf(Math.max(...ranks));
    ranks[index] = -Infinity;
    return scene[index] ?? [];
  });
  const extra = scene.find(({ node }) => node.name === picked) ?? scene.find(({ rejection }) => rejection?.plugin === plugin);
  return extra && !best.includes(extra) ? best.with(-1, extra) : best;
}

interface Props {
  readonly found: FoundAttempt;
  readonly scene: readonly SceneNode[];
  readonly step: SceneStep | undefined;
  /** The names of the nodes never change, so the picker takes them from the actual attempt. */
  readonly nodes: FoundAttempt['nodes'];
  readonly guess: string | undefined;
  /** Defined while the user is asked to predict the winner. */
  readonly onGuess: ((node: string) => void) | undefined;
  readonly onResize: Ghost['onResize'];
  /** Replaces a card's tags. `keep` keeps that node enlarged whatever its verdict becomes. */
  readonly tags: (node: string, keep: () => void) => React.ReactNode;
}

/** The nodes as cards, inside their regions where those matter. In a large cluster most are tiles. */
export function Nodes({ found, scene, step, nodes: all, guess, onGuess, onResize, tags }: Props): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const [picked, setPicked] = useState('');
  const guessTile = useCallback(
    (name: string) => {
      setPicked(name);
      onGuess?.(name);
    },
    [onGuess],
  );
  const { spec } = found.pod;
  const ghost = { ...found.requests, workload: workloadOf(found.pod), priority: spec?.priority ?? 0, onResize };
  const shown = scene.length > MAX_CARDS ? enlargedOf(scene, picked, step?.plugin ?? '') : scene;
  const unmetered = [ghost, ...shown.flatMap(({ node }) => node.residents)].some(({ cpu, memory }) => cpu + memory === 0);
  const card = (each: SceneNode): React.JSX.Element => {
    const { name } = each.node;
    return (
      <NodeCard key={name} scene={each} ghost={ghost} tags={tags(name, () => setPicked(name))} unmetered={unmetered} canOpen={!onGuess}>
        {onGuess && <button type="button" className={styles['pick']} aria-label={name} onClick={() => guessTile(name)} />}
        {guess === name && <em>{t('picture.guess')}</em>}
      </NodeCard>
    );
  };
  if (shown !== scene)
    return (
      <div className={styles['large']}>
        <div className={styles['nodes']}>{shown.map(card)}</div>
        <Tiles
          scene={scene}
          nodes={all}
          enlarged={shown.map(({ node }) => node.name)}
          label={t(onGuess ? 'picture.predict' : 'picture.enlarge')}
          onPick={guessTile}
        />
      </div>
    );
  const few = scene.length <= ENLARGED || undefined;
  const ordered = scene.toSorted((a, b) => a.node.name.localeCompare(b.node.name, 'en', { numeric: true }));
  if (!scene.some(({ node }) => node.region))
    return (
      <div className={styles['nodes']} data-few={few}>
        {ordered.map(card)}
      </div>
    );
  const max = spec?.topologySpreadConstraints?.[0]?.maxSkew;
  return (
    <div className={styles['nodes']} data-few={few} data-regions>
      {regionsOf(found.attempt, ordered).map(({ name, nodes, count, skew }) => (
        <div key={name} className={styles['region']} style={{ gridColumn: `span ${nodes.length}` }}>
          <p>
            <strong>{name}</strong>
            {name !== '' && max !== undefined && (
              <>
                <strong>{t('picture.matching', { pods: count })}</strong>
                <span data-blamed={skew > max || undefined} style={{ visibility: step?.kind === 'start' ? 'hidden' : 'visible' }}>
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
