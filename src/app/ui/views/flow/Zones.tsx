import { useTranslation } from 'react-i18next';
import { useShown } from '#app/state/shown.ts';
import type { Box } from '#app/scenes/diagram/curve.ts';
import type { Scene } from '#app/scenes/flow/scene.ts';
import { useInject } from '../../actions/useInject.ts';
import { Zone } from '../../diagram/Card.tsx';
import { Countdown } from '../../diagram/Countdown.tsx';
import { Chip } from './ComponentCard.tsx';
import { fittedPodName, inLetters } from '#app/scenes/diagram/names.ts';
import { useDecision } from './decision.ts';
import { useFocus, useWait } from './focus.ts';
import styles from './Stage.module.css';
import { anotherNode } from '../../actions/faults.ts';
import { ZoneTitle } from './setup/lazy.ts';
import { ZONE_TITLE_WIDTH, hasZoneJobs } from '#app/scenes/flow/label-placement.ts';
import { useViewRules } from '../../actions/useViewRules.ts';

/** The number of letters of a pod's name that fit beside the workers' title. */
const POD_LETTERS = 20;

const placed = ({ x, y, width, height }: Box): React.CSSProperties => ({ left: x, top: y, width, height });

/** The two zones behind the cards, the labels of availability zones, and the components that appear only while they are involved. */
export function Zones({ scene }: { readonly scene: Scene }): React.JSX.Element {
  const { t } = useTranslation(['stage', 'shell']);
  const isSimulated = useViewRules((rules) => rules.isSimulated);
  const wait = useWait();
  const actors = useFocus((state) => state.actors);
  const isBare = useShown(({ model }) => model.facts.setup !== undefined);
  const hiddenNodes = useShown(({ model }) => model.nodes.size) - scene.tiles.length;
  const decision = useDecision();
  const title = { height: scene.titleHeight };
  // Components with the same role share one position, so draw only the first.
  const involved = scene.transient.filter(({ id }) => actors.has(id)).filter(({ role }, i, all) => all[i - 1]?.role !== role);
  // A low scene has room for such a component only in place of the title.
  const { x, y } = scene.controlPlane;
  const hasTitle = !involved.some(({ box }) => box.x < x + ZONE_TITLE_WIDTH && box.y < y + scene.titleHeight / 2);
  const hasJobs = hasZoneJobs(scene);
  const controlPlane = t(hasJobs ? 'zoneJob.controlPlane' : 'zone.controlPlane');
  const workers = t(hasJobs && !decision ? 'zoneJob.workers' : 'zone.workers');
  return (
    <>
      {isSimulated && (
        <Zone className={styles['zone']} style={placed(scene.controlPlane)} data-testid="zone-control-plane">
          {hasTitle && <p style={title}>{isBare ? <ZoneTitle zone="controlPlane" /> : controlPlane}</p>}
        </Zone>
      )}
      <Zone className={styles['zone']} style={placed(scene.workers)} data-testid="zone-workers">
        <p style={title}>
          {!isSimulated ? t('shell:facts.nodes') : isBare ? <ZoneTitle zone="workers" /> : workers}
          {scene.open && hiddenNodes > 0 && ` · ${t('follow.moreNodes', { nodes: hiddenNodes })}`}
          {decision &&
            !scene.open &&
            ` · ${t('verdict.about', { pod: fittedPodName(decision.key.split('/')[2] ?? '', inLetters(POD_LETTERS)) })}`}
          {/* Small tiles have no room for a countdown. */}
          {wait && scene.shown !== 'parts' && wait.focus.some((key) => /^(?:pods|nodes)\//.test(key)) && <Countdown step={wait} />}
        </p>
      </Zone>
      {scene.zones.map(({ zone, nodes, box }) => (
        <span key={zone} className={styles['zoneLabel']} style={{ left: box.x, top: box.y, transform: `scale(${1 / scene.nearness})` }}>
          {zone || t('dots.noZone')} · {nodes}
        </span>
      ))}
      {involved.map(({ id, box }) => (
        <div key={id} className={styles['transient']} style={placed(box)}>
          <Chip actor={id} />
        </div>
      ))}
      {scene.tiles.length === 0 && <NoNodes box={scene.nodeArea} />}
    </>
  );
}

/** Offers to add the first node of an empty cluster. */
function NoNodes({ box }: { readonly box: Box }): React.JSX.Element | null {
  const { t } = useTranslation('stage');
  const { t: tf } = useTranslation('faults');
  const inject = useInject();
  const ready = useShown((state) => state.status === 'ready');
  if (!ready) return null;
  return (
    <div className={styles['noNodes']} style={placed(box)} data-testid="stage-no-nodes">
      <p>{t('noNodes')}</p>
      {inject && (
        <button type="button" className={styles['link']} onClick={() => inject(anotherNode())}>
          {tf('addNode')}
        </button>
      )}
    </div>
  );
}
