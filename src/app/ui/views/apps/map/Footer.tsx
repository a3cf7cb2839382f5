// The line below the map.
import { useViewportStore } from '@xyflow/react';
import { useTranslation } from 'react-i18next';
import { useLitPath } from '#app/state/visit-path.ts';
import { isEntrance } from '#app/scenes/apps/map/cards.ts';
import type { MapLayout } from '#app/scenes/apps/map/layout.ts';
import { hasOnlyLoggedFailures } from '#app/scenes/apps/map/lit-edges.ts';
import type { AppMap } from '#app/scenes/apps/map/map.ts';
import { useViewRules } from '#app/ui/actions/useViewRules.ts';
import { Note } from '#app/ui/diagram/Card.tsx';
import { More } from '../parts.tsx';
import styles from './Map.module.css';

interface FooterProps {
  readonly map: AppMap;
  readonly layout: MapLayout | undefined;
  readonly onShowAll: () => void;
  /** Set while the map is an overview. */
  readonly onShowDetails: (() => void) | undefined;
}

function Legend({ map: { edges, morePossible } }: Pick<FooterProps, 'map'>): React.JSX.Element {
  const { t } = useTranslation('apps');
  const calls = edges.filter(({ type }) => type === 'calls');
  return (
    <>
      {calls.some(({ isStated }) => isStated) && (
        <Note className={styles['legend']} data-stated>
          {t('map.stated')}
        </Note>
      )}
      {calls.some(({ isStated, isPossible }) => !isStated && !isPossible) && <Note className={styles['legend']}>{t('map.made')}</Note>}
      {calls.some(({ isPossible }) => isPossible) && (
        <Note className={styles['legend']} data-possible>
          {t(morePossible > 0 ? 'map.somePossible' : 'map.possible', { more: morePossible })}
        </Note>
      )}
    </>
  );
}

/** Says what the map does not have. While a fault is hidden, so is its call, and the map cannot say that there is none. */
function Limits({ map: { cards, edges } }: Pick<FooterProps, 'map'>): React.JSX.Element {
  const { t } = useTranslation('apps');
  const hidesCauses = useViewRules((rules) => rules.hidesCauses);
  const hasCalls = edges.some(({ type }) => type === 'calls');
  const hasSeveral = cards.filter(({ type }) => type === 'workload').length > 1;
  return (
    <>
      {!hidesCauses && !cards.some(isEntrance) && (
        <b className={styles['noWayIn']} data-testid="map-no-way-in">
          {t('map.noWayIn')}
        </b>
      )}
      <Note className={styles['limit']}>{t(hasSeveral && !hasCalls && !hidesCauses ? 'map.noCalls' : 'map.notInCode')}</Note>
    </>
  );
}

/** Explains the edges of calls, and counts the cards that are out of sight. */
export function Footer({ map, layout, onShowAll, onShowDetails }: FooterProps): React.JSX.Element {
  const { t } = useTranslation('apps');
  const litPath = useLitPath();
  const hidesCauses = useViewRules((rules) => rules.hidesCauses);
  const hidden = useViewportStore(({ transform: [left, top, zoom], width, height }) => {
    const isShown = (start: number, length: number, offset: number, room: number): boolean =>
      start * zoom + offset >= -1 && (start + length) * zoom + offset <= room + 1;
    const boxes = [...(layout?.boxes.values() ?? [])];
    return boxes.filter((box) => !isShown(box.x, box.width, left, width) || !isShown(box.y, box.height, top, height)).length;
  });

  return (
    <div className={styles['footer']}>
      <Legend map={map} />
      {!hidesCauses && hasOnlyLoggedFailures(map, litPath) && <Note tone="bad">{t('map.logged')}</Note>}
      <Limits map={map} />
      <More count={map.more} />
      {onShowDetails && (
        <button type="button" data-testid="map-show-details" data-no-export onClick={onShowDetails}>
          {t('map.showDetails')}
        </button>
      )}
      {hidden > 0 && (
        <button type="button" data-testid="map-show-all" data-no-export onClick={onShowAll}>
          {t('map.showAll', { count: hidden })}
        </button>
      )}
    </div>
  );
}
