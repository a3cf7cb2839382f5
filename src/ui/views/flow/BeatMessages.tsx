import { ViewportPortal, useStore } from '@xyflow/react';
import { useTranslation } from 'react-i18next';
import type { Mark } from '../../../view/mark-store.ts';
import { parkingPlaces, writtenParts } from '../../../view/flow/parking.ts';
import type { Capsule } from '../../../view/flow/parking.ts';
import { endOf, pointAt, svgPath } from '../../../view/flow/curve.ts';
import type { Curve } from '../../../view/flow/curve.ts';
import { PASSING } from '../../../view/flow/scene.ts';
import type { Scene } from '../../../view/flow/scene.ts';
import { curveBetween } from '../../../view/flow/ways.ts';
import { useWorld } from '../../../state/store.ts';
import { useUiScale } from '../../shared/preferences.ts';
import { useFocus } from './focus.ts';
import { inspectComponent, inspectMessage } from './inspect.ts';
import styles from './Stage.module.css';

const NAMED_MAX = 6;
/** A good enough width of a capsule in px: 13 px letters, padding and border. */
const LETTER_PX = 7.5;
const CAPSULE_PX = { sides: 20, height: 24 } as const;
/** Beats shorter than this are too fast to read: then only dots travel. */
export const READABLE_MS = 140;

const TEXTS = { 'metrics-server': 'metrics', 'cloud-controller-manager': 'cloud', 'load-balancer': 'balancer' } as const;

interface Hop {
  readonly mark: Mark;
  readonly curve: Curve;
}

function capsuleOf({ mark, curve }: Hop, scale: number): Capsule {
  return { curve, width: (mark.label.length * LETTER_PX + CAPSULE_PX.sides) * scale, height: CAPSULE_PX.height * scale };
}

/**
 * What happens now, for as long as it is told: the lines of the beat lit towards their receivers, and beside each what is sent.
 * The names stand still and can be read, clicked and reached by keyboard; only dots travel (see MessageLayer).
 */
export function BeatMessages({ scene, wholeZoom }: { readonly scene: Scene; readonly wholeZoom: number }): React.JSX.Element | null {
  const { t } = useTranslation('stage');
  const playing = useWorld((state) => state.playing);
  const readable = useWorld((state) => (state.flight?.durationMs ?? 0) >= READABLE_MS);
  const hasMembers = useWorld((state) => state.model.facts.etcd.members.length > 0);
  const { marks } = useFocus();
  const zoom = useStore((state) => state.transform[2]);
  const uiScale = useUiScale();
  if (!readable) return null;
  const hops = marks.flatMap((mark): readonly Hop[] => {
    const curve = curveBetween(scene, mark.from, mark.to);
    return curve ? [{ mark, curve }] : [];
  });
  // As large as what is written on the cards, wherever one looks from.
  const scale = Math.max(uiScale, wholeZoom) / zoom;
  const named = hops.slice(0, NAMED_MAX);
  const names = PASSING.flatMap((id) => {
    const box = hops.some(({ mark }) => mark.from === id || mark.to === id) ? scene.anchors.get(id) : undefined;
    return box ? [{ id, box }] : [];
  });
  const places = parkingPlaces(
    named.map((hop) => capsuleOf(hop, scale)),
    scene.extent,
    [...writtenParts(scene, hasMembers), ...names.map(({ box }) => box)],
  );
  return (
    <ViewportPortal>
      <svg className={styles['ties']} width={scene.extent.width} height={scene.extent.height} aria-hidden="true">
        {hops.map(({ mark, curve }) => (
          <Way key={mark.id} mark={mark} curve={curve} scale={scale} />
        ))}
        {places.map((place, i) => place.tie && <path key={named[i]?.mark.id} d={`M${place.x} ${place.y}L${place.tie.x} ${place.tie.y}`} />)}
      </svg>
      {names.map(({ id, box: { x, y, width, height } }) => (
        <button
          key={id}
          type="button"
          className={styles['passing']}
          style={{ left: x, top: y, width, height }}
          title={t(`${TEXTS[id]}.hint`)}
          tabIndex={playing ? -1 : undefined}
          onClick={() => inspectComponent(id)}
        >
          {t(`${TEXTS[id]}.title`)}
        </button>
      ))}
      {named.map(({ mark }, i) => (
        <button
          key={mark.id}
          type="button"
          className={styles['parked']}
          data-kind={mark.kind}
          data-refused={mark.refused || mark.lost || undefined}
          data-testid="parked-message"
          tabIndex={playing ? -1 : undefined}
          style={{ transform: `translate(${places[i]?.x ?? 0}px, ${places[i]?.y ?? 0}px) translate(-50%, -50%) scale(${scale})` }}
          onClick={() => inspectMessage(mark.id)}
          title={mark.lost ? t('message.lost') : t('message.open')}
        >
          {mark.label}
          {mark.lost ? ` · ${t('message.lostShort')}` : ''}
          {i === NAMED_MAX - 1 && hops.length > NAMED_MAX ? ` +${hops.length - NAMED_MAX}` : ''}
        </button>
      ))}
    </ViewportPortal>
  );
}

/** The line of a message with an arrow head where it arrives. */
function Way({ mark, curve, scale }: Hop & { readonly scale: number }): React.JSX.Element {
  const [end, before] = [endOf(curve), pointAt(curve, 0.94)];
  const angle = (Math.atan2(end.y - before.y, end.x - before.x) * 180) / Math.PI;
  return (
    <g data-kind={mark.kind} data-refused={mark.refused || mark.lost || undefined}>
      <path className={styles['way']} d={svgPath(curve)} />
      {!mark.lost && (
        <path className={styles['tip']} d="M0 0L-9 -5V5Z" transform={`translate(${end.x} ${end.y}) rotate(${angle}) scale(${scale})`} />
      )}
    </g>
  );
}
