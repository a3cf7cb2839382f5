// The cards of all objects except pods.
import { useTranslation } from 'react-i18next';
import type { AppObject, Controller, Gauge } from '../../../protocol/index.ts';
import { useWorld } from '../../../state/store.ts';
import { hasControls } from '../../../view/apps/geometry.ts';
import { CardFrame } from '../../diagram/CardFrame.tsx';
import styles from '../../diagram/Cards.module.css';
import { Controls } from '../../diagram/Controls.tsx';
import { useFormat } from './texts.ts';
import { AutoscalerDetails } from './traffic/AutoscalerDetails.tsx';
import { SendVisitors } from './traffic/VisitorsCard.tsx';

export interface CardProps {
  readonly object: AppObject;
  readonly shape: 'full' | 'wide' | 'short' | 'line';
  readonly workload: string;
}

const MAX_SEGMENTS = 20;

/** Draws a Job's progress as one segment per completion, or per group of completions if there are many. */
function Completions({ job }: { readonly job: NonNullable<Controller['job']> }): React.JSX.Element {
  const count = Math.min(job.completions, MAX_SEGMENTS);
  const stateOf = (segment: number): string => {
    const needed = ((segment + 1) * job.completions) / count;
    return needed <= job.succeeded ? 'done' : needed <= job.succeeded + job.active ? 'active' : 'open';
  };
  return (
    <span className={styles['completions']}>
      {Array.from({ length: count }, (_, segment) => (
        <span key={segment} data-state={stateOf(segment)} />
      ))}
    </span>
  );
}

function formatWait(seconds: number): string {
  if (seconds < 3600) return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
  const hours = Math.floor(seconds / 3600);
  return hours < 48 ? `${hours}h ${Math.floor(seconds / 60) % 60}m` : `${Math.floor(hours / 24)}d`;
}

export function NextRun({ cron: { nextRunUs, suspended } }: { readonly cron: NonNullable<Controller['cron']> }): string {
  const { t } = useTranslation('apps');
  const seconds = useWorld(({ model }) => (nextRunUs === undefined ? undefined : Math.max(0, Math.ceil((nextRunUs - model.nowUs) / 1e6))));
  return seconds === undefined ? t(suspended ? 'phrase.suspended' : 'noNextRun') : t('nextRun', { time: formatWait(seconds) });
}

function GaugeRow({ gauge: { name, used, limit, fraction } }: { readonly gauge: Gauge }): React.JSX.Element {
  return (
    <span className={styles['gauge']} data-full={fraction >= 1 || undefined}>
      <span>{name}</span>
      <span className={styles['track']}>
        <span style={{ width: `${fraction * 100}%` }} />
      </span>
      <span>{`${used} / ${limit}`}</span>
    </span>
  );
}

/** A ReplicaSet of a Deployment, or a Job of a CronJob. */
function ManagerCard({ object, shape, workload }: CardProps): React.JSX.Element {
  const { t } = useTranslation('apps');
  const format = useFormat();
  const { revision, job } = object.controller ?? {};
  const version = revision && <span className={styles['badge']}>{revision.version}</span>;
  return (
    <CardFrame object={object} shape={shape} workload={workload}>
      <span className={styles['row']}>
        {shape === 'line' ? version : <b>{object.kind}</b>}
        <span className={styles['fact']}>
          {revision ? t('revision', { number: revision.number }) : object.name.slice(object.name.lastIndexOf('-') + 1)}
          {shape === 'line' && ` · ${t('noPods')}`}
        </span>
      </span>
      {shape === 'short' && (
        <span className={styles['row']}>
          {version}
          <span className={styles['fact']}>{object.facts.map(format).join(' · ')}</span>
          {job && <Completions job={job} />}
        </span>
      )}
    </CardFrame>
  );
}

export function ObjectCard(props: CardProps): React.JSX.Element {
  const { t } = useTranslation('apps');
  const format = useFormat();
  const { object, shape } = props;
  if (shape === 'short' || shape === 'line') return <ManagerCard {...props} />;
  const { kind, name, facts, problem, selector, gauges, controller } = object;
  const lines = facts.map(format).map((fact, index) => (
    <span key={index} className={styles['fact']} title={fact}>
      {fact}
    </span>
  ));
  return (
    <CardFrame
      {...props}
      controls={object.acceptsVisitors ? <SendVisitors object={object} /> : hasControls(object) && <Controls object={object} />}
    >
      {name !== '' && (
        <>
          <span className={styles['kind']}>{object.terminating ? `${kind} · ${t('deleting')}` : kind}</span>
          <b className={styles['name']}>{name}</b>
        </>
      )}
      {!object.missing && lines}
      {object.autoscaler && <AutoscalerDetails facts={object.autoscaler} />}
      {selector?.map((label) => (
        <span key={label} className={styles['chip']} title={label}>
          {label}
        </span>
      ))}
      {gauges?.map((gauge) => (
        <GaugeRow key={gauge.name} gauge={gauge} />
      ))}
      {controller?.job && <Completions job={controller.job} />}
      {controller?.cron && (
        <span className={styles['next']}>
          <NextRun cron={controller.cron} />
        </span>
      )}
      {problem && (
        <span className={styles['problem']} title={format(problem)}>
          {format(problem)}
        </span>
      )}
      {object.missing && lines}
    </CardFrame>
  );
}
