import i18next from 'i18next';
import { useTranslation } from 'react-i18next';
import { API_LOAD_BALANCER, machineId } from '../../../../base/control-plane.ts';
import en from '../../../../i18n/en/machines.ts';
import { useWorld } from '../../../../state/store.ts';
import type { Box } from '../../../../view/diagram/curve.ts';
import { podGridFor } from '../../../../view/flow/density.ts';
import type { MachinesLayout, PlacedMachine } from '../../../../view/flow/machines.ts';
import { useInject } from '../../../actions/useInject.ts';
import { showDecision } from '../../../actions/show-decision.ts';
import { cx } from '../../../kit/classNames.ts';
import { Tooltip } from '../../../kit/Tooltip.tsx';
import { useIsInspected, useHighlight } from '../focus.ts';
import { inspectComponent } from '../../../actions/inspect.ts';
import { ICONS } from '../../../diagram/NodeControls.tsx';
import { PodList, usePodsOn } from '../PodList.tsx';
import { Leases } from './Leases.tsx';
import styles from './Machines.module.css';
import { Part, useIsStopped } from './Part.tsx';

i18next.addResourceBundle('en', 'machines', en);

const placed = ({ x, y, width, height }: Box): React.CSSProperties => ({ left: x, top: y, width, height });

/** A control plane of three machines: the load balancer, the machines with their components, and the Leases. */
export function Machines({ plane }: { readonly plane: MachinesLayout }): React.JSX.Element {
  return (
    <div className={cx(styles['plane'], 'nopan')} data-two-lines={plane.hasTwoLines || undefined}>
      <Balancer box={plane.balancer} />
      {plane.machines.map((machine) => (
        <Machine key={machine.name} machine={machine} plane={plane} />
      ))}
      <div className={styles['leases']} style={placed(plane.leases)}>
        <Leases />
      </div>
      {plane.pending && <PendingPods box={plane.pending} />}
    </div>
  );
}

function Balancer({ box }: { readonly box: Box }): React.JSX.Element {
  const { t } = useTranslation('machines');
  const count = useWorld(({ model }) => model.facts.controlPlane?.servers.filter(({ isHealthy }) => isHealthy).length ?? 0);
  return (
    <button
      type="button"
      className={styles['balancer']}
      style={placed(box)}
      title={t('balancer.hint')}
      aria-current={useIsInspected(API_LOAD_BALANCER) || undefined}
      data-standing={useHighlight(API_LOAD_BALANCER)}
      data-testid={`component-${API_LOAD_BALANCER}`}
      onClick={() => inspectComponent(API_LOAD_BALANCER)}
    >
      <b>{t('balancer.title')}</b> <span>{t('balancer.healthy', { count })}</span>
    </button>
  );
}

function Machine({ machine, plane }: { readonly machine: PlacedMachine; readonly plane: MachinesLayout }): React.JSX.Element {
  const { t } = useTranslation('stage');
  const { name, box, parts } = machine;
  const inject = useInject();
  const isOff = useIsStopped(machineId(name));
  const text = t(isOff ? 'node.powerOn' : 'node.powerOff', { node: name });
  return (
    <section
      className={styles['machine']}
      style={placed(box)}
      aria-label={name}
      data-state={isOff ? 'off' : 'on'}
      data-testid={`machine-${name}`}
    >
      <p className={styles['head']} style={{ height: plane.headHeight - 1 }}>
        <b>{name}</b>
        <Tooltip text={text}>
          <button
            type="button"
            aria-label={text}
            data-no-export
            data-testid={`power-${name}`}
            onClick={() => inject?.({ type: isOff ? 'componentStart' : 'componentStop', component: machineId(name) })}
          >
            <svg viewBox="0 0 16 16" aria-hidden="true">
              <path d={ICONS.power} />
            </svg>
          </button>
        </Tooltip>
      </p>
      {parts.map(({ id, box: part }) => (
        <Part key={id} id={id} isOff={isOff} style={placed({ ...part, x: part.x - box.x - 1, y: part.y - box.y - 1 })} />
      ))}
    </section>
  );
}

const LABEL_WIDTH = 96;

/** The pods that wait for whichever scheduler leads. */
function PendingPods({ box }: { readonly box: Box }): React.JSX.Element {
  const { t } = useTranslation('stage');
  const pods = usePodsOn('');
  const tray = { x: LABEL_WIDTH, y: 4, width: box.width - LABEL_WIDTH, height: 20 };
  return (
    <div className={styles['pending']} style={placed(box)}>
      <button
        type="button"
        title={t('scheduler.openHint')}
        data-testid="open-scheduling-card"
        onClick={() => showDecision({ pod: useWorld.getState().model.facts.scheduler.unschedulable[0] ?? '' })}
      >
        {t('scheduler.open')}
      </button>
      {pods.length === 0 ? (
        t('scheduler.idle')
      ) : (
        <PodList
          pods={pods}
          grid={podGridFor(pods.length, tray, true)}
          box={tray}
          label={t('scheduler.tray', { count: pods.length })}
          testId="pending-pods"
        />
      )}
    </div>
  );
}
