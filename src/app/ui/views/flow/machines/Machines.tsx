import i18next from 'i18next';
import { useTranslation } from 'react-i18next';
import { API_LOAD_BALANCER, machineId } from '#lib/kubernetes/control-plane.ts';
import en from '#app/i18n/en/machines.ts';
import { useShown } from '#app/state/shown.ts';
import type { Box } from '#app/scenes/diagram/curve.ts';
import { podGridFor } from '#app/scenes/flow/density.ts';
import type { MachinesLayout, PlacedMachine } from '#app/scenes/flow/machines.ts';
import { useInject } from '#app/ui/actions/useInject.ts';
import { showDecision } from '#app/ui/actions/show-decision.ts';
import { cx } from '#app/ui/kit/classNames.ts';
import { IconButton } from '#app/ui/kit/Button.tsx';
import { useHighlight } from '../focus.ts';
import { inspectComponent } from '#app/ui/actions/inspect.ts';
import { ObjectCard } from '#app/ui/diagram/Card.tsx';
import { Machine } from '#app/ui/diagram/Machine.tsx';
import { PodList, usePodsOn } from '../PodList.tsx';
import { Leases } from './Leases.tsx';
import styles from './Machines.module.css';
import { MachinePart, useIsStopped } from './MachinePart.tsx';

i18next.addResourceBundle('en', 'machines', en);

const placed = ({ x, y, width, height }: Box): React.CSSProperties => ({ position: 'absolute', left: x, top: y, width, height });

/** A control plane of three machines: the load balancer, the machines with their components, and the Leases. */
export function Machines({ plane }: { readonly plane: MachinesLayout }): React.JSX.Element {
  return (
    <div className={cx(styles['plane'], 'nopan')}>
      <Balancer box={plane.balancer} />
      {plane.machines.map((machine) => (
        <PlaneMachine key={machine.name} machine={machine} plane={plane} />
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
  const count = useShown(({ model }) => model.facts.controlPlane?.servers.filter(({ isHealthy }) => isHealthy).length ?? 0);
  return (
    <ObjectCard
      size="line"
      name={t('balancer.title')}
      aside={t('balancer.healthy', { count })}
      style={{ ...placed(box), paddingTop: 0 }}
      title={t('balancer.hint')}
      highlight={useHighlight(API_LOAD_BALANCER)}
      data-testid={`component-${API_LOAD_BALANCER}`}
      onSelect={() => inspectComponent(API_LOAD_BALANCER)}
    />
  );
}

/** In a narrower machine, the components have room only for their names. */
const FIGURES_FROM_WIDTH = 116;

function PlaneMachine({ machine, plane }: { readonly machine: PlacedMachine; readonly plane: MachinesLayout }): React.JSX.Element {
  const { t } = useTranslation('stage');
  const { name, box, parts } = machine;
  const inject = useInject();
  const isOff = useIsStopped(machineId(name));
  const text = t(isOff ? 'node.powerOn' : 'node.powerOff', { node: name });
  return (
    <Machine
      size="tile"
      name={name}
      state={isOff ? 'off' : 'ready'}
      className={styles['machine']}
      style={{ ...placed(box), '--small-control': `${plane.headHeight - 2}px` } as React.CSSProperties}
      aria-label={name}
      data-state={isOff ? 'off' : 'on'}
      data-testid={`machine-${name}`}
      controls={
        <IconButton
          small
          icon="power"
          label={text}
          data-no-export
          data-testid={`power-${name}`}
          onClick={() => inject?.({ type: isOff ? 'componentStart' : 'componentStop', component: machineId(name) })}
        />
      }
    >
      {parts.map(({ id, box: part }) => (
        <MachinePart
          key={id}
          id={id}
          isOff={isOff}
          hasTwoLines={plane.hasTwoLines}
          hasFigure={box.width >= FIGURES_FROM_WIDTH}
          style={placed({ ...part, x: part.x - box.x - 1, y: part.y - box.y - 1 })}
        />
      ))}
    </Machine>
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
        data-no-export
        onClick={() => showDecision({ pod: useShown.getState().model.facts.scheduler.unschedulable[0] ?? '' })}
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
