// All nodes of a large cluster as tiles, in the order of their names, and by zone where zones matter.
import { memo, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { AttemptNode } from '#protocol/index.ts';
import { distinctNames } from '#app/scenes/diagram/distinct-names.ts';
import type { Region, SceneNode } from '#app/scenes/scheduling/scene.ts';
import type { TileMark } from '#app/scenes/scheduling/tags.ts';
import { legendOf, squareAt, squaresOf, VERDICT_TONES } from '#app/scenes/scheduling/tiles.ts';
import { identityOf } from '#app/state/identity.ts';
import { openInNodeView } from '#app/ui/actions/open-node.ts';
import { Chip, Note, Zone } from '#app/ui/diagram/Card.tsx';
import { Button } from '#app/ui/kit/Button.tsx';
import { useSize } from '#app/ui/kit/useSize.ts';
import { useLabel } from './labels.ts';
import { useTagText } from './Tags.tsx';
import { podLook } from '#app/scenes/diagram/pods.ts';
import look from '../../../diagram/look.module.css';
import styles from './Picture.module.css';

const MAX_NAMED = 30;
/** A named tile has a dot for each pod that the rules count. */
const MAX_DOTS = 2;
const NAME_LETTERS = 13;
/** The width of a letter, as a share of that of a sign. */
const LETTER_SIGNS = 0.58;
export const MAX_BUTTONS = 200;

interface PickerProps {
  readonly nodes: readonly AttemptNode[];
  readonly label: string;
  readonly onPick: (node: string) => void;
}

/** Lets keyboard users pick a node without tabbing through a thousand tiles. */
const NodePicker = memo(function NodePicker({ nodes, label, onPick }: PickerProps): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const select = useRef<HTMLSelectElement>(null);
  return (
    <span className={styles['tags']}>
      <select ref={select} aria-label={t('picture.node')} data-testid="decision-pick" data-long={nodes.length > MAX_BUTTONS || undefined}>
        {nodes.map(({ name }) => (
          <option key={name}>{name}</option>
        ))}
      </select>
      <Button small look="outlined" onClick={() => onPick(select.current?.value ?? '')}>
        {label}
      </Button>
    </span>
  );
});

interface Props extends PickerProps {
  readonly scene: readonly SceneNode[];
  readonly regions: readonly Region[];
  readonly cards: readonly SceneNode[];
  readonly marks: readonly TileMark[];
}

/** Draws one path for each verdict, because a thousand elements would take several frames to restyle. */
function Squares({ scene, marks, onPick }: Pick<Props, 'scene' | 'marks' | 'onPick'>): React.JSX.Element {
  const frame = useRef<HTMLDivElement>(null);
  const { width } = useSize(frame);
  const { height, paths } = squaresOf(scene, marks, width);
  const nameAt = ({ nativeEvent }: React.PointerEvent): string =>
    scene[squareAt(nativeEvent.offsetX, nativeEvent.offsetY, width)]?.node.name ?? '';
  return (
    <div
      ref={frame}
      className={styles['squares']}
      style={{ height }}
      onPointerMove={(event) => (event.currentTarget.title = nameAt(event))}
      onPointerUp={(event) => nameAt(event) && onPick(nameAt(event))}
    >
      <svg aria-hidden>
        {paths.map(({ tone, d }) => (
          <path key={tone ?? ''} d={d} data-tone={tone} />
        ))}
      </svg>
    </div>
  );
}

interface GroupsProps extends Pick<Props, 'scene' | 'regions'> {
  readonly children: (nodes: readonly SceneNode[]) => React.ReactNode;
}

/** Draws the nodes of each region under its name. Regions that are only the nodes' own names are no groups. */
function Groups({ scene, regions, children }: GroupsProps): React.ReactNode {
  const { t } = useTranslation('scheduling');
  if (regions.every(({ name, nodes }) => nodes[0]?.node.name === name)) return children(scene);

  return (
    <div className={styles['groups']}>
      {regions.map(({ name, nodes, count }) => (
        <div key={name}>
          <b>{name || t('picture.noRegion')}</b>{' '}
          {count !== undefined && (
            <Note>
              {t('picture.matching')} {count}
            </Note>
          )}
          {children(nodes)}
        </div>
      ))}
    </div>
  );
}

export function Tiles({ scene, regions, cards, marks: all, ...picker }: Props): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const [label, tagText] = [useLabel(), useTagText()];
  const isHuge = scene.length > MAX_BUTTONS;
  // A square has room for the first label's sign and the first taint's.
  const marks = isHuge ? all.filter(({ glyph }) => '●▲'.includes(glyph)) : all;
  const names = distinctNames(scene.length <= MAX_NAMED ? scene.map(({ node }) => node.name) : [], NAME_LETTERS);
  const signs =
    marks.length + (names.size > 0 ? MAX_DOTS : 0) + LETTER_SIGNS * Math.max(0, ...[...names.values()].map(({ length }) => length));
  const tile = (each: SceneNode): React.JSX.Element => {
    const {
      node: { name, residents },
      verdict,
    } = each;
    const counted = names.has(name) ? residents.filter(({ relations }) => relations?.length) : [];
    // An enlarged node's card carries its test id.
    const own = cards.includes(each) ? { 'aria-current': true } : { 'data-testid': `decision-node-${name}`, 'data-verdict': verdict };
    return (
      <button
        key={name}
        type="button"
        tabIndex={-1}
        title={name}
        aria-label={`${names.get(name) ?? ''} ${name}`.trim()}
        data-tile={verdict}
        data-tone={VERDICT_TONES[verdict]}
        {...own}
        onClick={() => picker.onPick(name)}
        onDoubleClick={() => openInNodeView(`nodes//${name}`)}
      >
        {(names.has(name) ? `${names.get(name)} ` : '') + marks.map(({ glyph, nodes }) => (nodes.has(name) ? glyph : '')).join('')}
        {counted.slice(0, MAX_DOTS).map(({ key, workload, phase = 'Running' }) => (
          <i key={key} className={look['pod']} data-look={podLook(phase, false)} data-identity={identityOf(workload)} />
        ))}
        {counted.length > MAX_DOTS && '+'}
      </button>
    );
  };
  return (
    <Zone className={styles['overview']} role="group" aria-label={t('picture.allNodes')}>
      <div className={styles['tags']}>
        <span className={styles['legend']}>
          {legendOf(scene).map(({ verdict, key, plugin, count }) => (
            <Chip key={key} tone={VERDICT_TONES[verdict]} title={plugin}>
              {plugin ? `✕ ${label('rulesOut', key)}` : t(`picture.verdict.${verdict}`)} × {count}
            </Chip>
          ))}
          {marks.map(({ glyph, tag }) => (
            <Note key={glyph}>{`${glyph} ${tagText(tag)}`}</Note>
          ))}
        </span>
        <NodePicker {...picker} />
      </div>
      <Groups scene={scene} regions={regions}>
        {(nodes) =>
          isHuge ? (
            <Squares scene={nodes} marks={marks} onPick={picker.onPick} />
          ) : (
            <div className={styles['tiles']} style={{ '--signs': signs } as React.CSSProperties}>
              {nodes.map(tile)}
            </div>
          )
        }
      </Groups>
    </Zone>
  );
}
