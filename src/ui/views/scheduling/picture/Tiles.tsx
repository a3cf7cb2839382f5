// The nodes of a large cluster as tiles, grouped by verdict.
import { memo, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { AttemptNode } from '../../../../protocol/index.ts';
import type { SceneNode } from '../../../../view/scheduling/scene.ts';
import { useSize } from '../../../kit/useSize.ts';
import { useLabel } from './labels.ts';
import { TileCanvas } from './TileCanvas.tsx';
import styles from './Picture.module.css';
import { openInNodeView } from '../../../actions/open-node.ts';

const MAX_NAMED = 30;
const MAX_MEDIUM = 200;
const VERDICTS = ['chosen', 'feasible', 'pending', 'rejected'] as const;

interface TileProps extends Pick<SceneNode, 'node' | 'verdict'> {
  readonly order: number;
  readonly size: 'named' | 'medium';
  /** The node also has a card, which carries its test id. */
  readonly enlarged: boolean;
  readonly onPick: (node: string) => void;
}

const Tile = memo(function Tile({ node, verdict, order, size, enlarged, onPick }: TileProps): React.JSX.Element {
  const { all, free } = node.cpu;
  return (
    <button
      type="button"
      tabIndex={-1}
      title={node.name}
      aria-current={enlarged || undefined}
      data-testid={enlarged ? undefined : `decision-node-${node.name}`}
      data-tile={verdict}
      data-verdict={enlarged ? undefined : verdict}
      style={{ order, backgroundSize: `100% ${(100 * (all - free)) / (all || 1)}%` }}
      onClick={() => onPick(node.name)}
      onDoubleClick={() => openInNodeView(`nodes//${node.name}`)}
    >
      {size === 'named' && node.name}
    </button>
  );
});

interface PickerProps {
  readonly nodes: readonly AttemptNode[];
  readonly label: string;
  readonly onPick: (node: string) => void;
}

/** Lets keyboard users pick a node without tabbing through a thousand tiles. */
const NodePicker = memo(function NodePicker({ nodes, label, onPick }: PickerProps): React.JSX.Element {
  const pick = (event: React.FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const name = new FormData(event.currentTarget).get('node');
    if (typeof name === 'string') onPick(name);
  };
  const { t } = useTranslation('scheduling');
  return (
    <form className={styles['picker']} onSubmit={pick}>
      <select name="node" aria-label={t('picture.node')} data-testid="decision-pick">
        {nodes
          .map(({ name }) => name)
          .sort(new Intl.Collator('en', { numeric: true }).compare)
          .map((name) => (
            <option key={name}>{name}</option>
          ))}
      </select>
      <button type="submit" className={styles['toggle']}>
        {label}
      </button>
    </form>
  );
});

interface Props extends PickerProps {
  readonly scene: readonly SceneNode[];
  readonly enlarged: readonly string[];
}

/** Tiles keep their place in the DOM and are grouped by CSS `order`, so a step only changes attributes. */
export function Tiles({ scene, enlarged, ...picker }: Props): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const label = useLabel();
  const plugins = [...new Set(scene.flatMap(({ rejection }) => rejection?.plugin ?? []))].sort();
  const orderOf = ({ verdict, rejection }: SceneNode): number =>
    VERDICTS.indexOf(verdict) + (rejection ? plugins.indexOf(rejection.plugin) : 0);
  const groups = new Map<number, [SceneNode, ...SceneNode[]]>();
  for (const each of scene) if (!groups.get(orderOf(each))?.push(each)) groups.set(orderOf(each), [each]);
  const grid = useRef<HTMLDivElement>(null);
  const { width } = useSize(grid);
  const decided = scene.some(({ verdict }) => verdict === 'feasible' || verdict === 'chosen');
  const size = scene.length <= MAX_NAMED ? 'named' : scene.length <= MAX_MEDIUM ? 'medium' : 'small';
  return (
    <section className={styles['overview']} aria-label={t('picture.allNodes')}>
      <div ref={grid} className={styles['tiles']} data-size={size}>
        {[...groups].map(
          ([
            order,
            {
              0: { verdict, rejection },
              length: count,
            },
          ]) => (
            <p key={order} style={{ order }} data-group={verdict}>
              <strong>
                {rejection && `✕ ${label('rulesOut', rejection.plugin) ?? t('picture.verdict.rejected')}`}
                {!rejection && t(verdict === 'pending' && !decided ? 'picture.candidates' : `picture.verdict.${verdict}`)} × {count}
              </strong>{' '}
              {rejection?.plugin}
            </p>
          ),
        )}
        {size === 'small' &&
          [...groups].map(([order, nodes]) => (
            <TileCanvas key={order} nodes={nodes} verdict={nodes[0].verdict} width={width} order={order} onPick={picker.onPick} />
          ))}
        {size !== 'small' &&
          scene.map((each) => (
            <Tile
              key={each.node.name}
              node={each.node}
              verdict={each.verdict}
              order={orderOf(each)}
              size={size}
              enlarged={enlarged.includes(each.node.name)}
              onPick={picker.onPick}
            />
          ))}
      </div>
      <NodePicker {...picker} />
    </section>
  );
}
