// The cards of all objects except pods.
import { useTranslation } from 'react-i18next';
import type { AppObject } from '#protocol/index.ts';
import { useWorld } from '#app/state/store.ts';
import { ROW_ROLES, isRetired } from '#app/scenes/apps/rows.ts';
import type { Density } from '#app/scenes/apps/scene.ts';
import { formatWait } from '#app/scenes/apps/schedule.ts';
import { shortTag, shortVolumeName } from '#app/scenes/diagram/names.ts';
import { revisionsOf, versionOf } from '#app/scenes/diagram/revisions.ts';
import { Chip, Note, ObjectCard } from '../../diagram/Card.tsx';
import { Gauge } from '../../diagram/Gauge.tsx';
import { OpenInBrowser, opensInBrowser } from '../../diagram/OpenInBrowser.tsx';
import { ShapeIcon } from '../../diagram/icons.tsx';
import { PodIcon } from '../../diagram/PodIcon.tsx';
import styles from './Apps.module.css';
import { ActionMenu, Controls } from './Controls.tsx';
import { cardProps, useSelectedKey } from './parts.tsx';
import { useFormat } from './texts.ts';
import { AutoscalerDetails } from './traffic/AutoscalerDetails.tsx';
import { BROWSER_KEY } from '#app/scenes/apps/browser-card.ts';
import { BrowserCard } from './traffic/BrowserCard.tsx';
import { SendVisitors, VisitorsCard } from './traffic/VisitorsCard.tsx';

interface Props {
  readonly object: AppObject;
}

export function NextRun({ object }: Props): React.ReactNode {
  const { t } = useTranslation('apps');
  const cron = object.controller?.cron;
  const atUs = cron?.comingUs[0];
  const seconds = useWorld(({ model }) => atUs && Math.max(0, Math.ceil((atUs - model.nowUs) / 1e6)));
  const none = cron?.suspended ? 'phrase.suspended' : 'noNextRun';
  return cron && <Note tone="now">{seconds === undefined ? t(none) : t('nextRun', { time: formatWait(seconds) })}</Note>;
}

/** An object's card with its menu and its problem. */
export function BaseCard({ object, children, ...rest }: Props & Partial<React.ComponentProps<typeof ObjectCard>>): React.JSX.Element {
  const { t } = useTranslation('apps');
  const format = useFormat();
  const { key, kind, name, problem, controller, address } = object;
  const pod = useWorld(({ model }) => (kind === 'Pod' ? model.pods.get(`${object.namespace}/${name}`) : undefined));
  const hasOutsideAddress = opensInBrowser(kind) && (kind !== 'Service' || address?.entrance !== undefined);
  return (
    <ObjectCard
      {...cardProps(object)}
      {...(pod && { icon: <PodIcon pod={pod} /> })}
      {...(kind === 'PersistentVolume' && { name: shortVolumeName(name) })}
      {...(object.terminating && { kind: `${kind} · ${t('deleting')}`, isAbsent: true })}
      title={`${kind} ${name}`}
      workload={controller && object.workload}
      controls={
        !object.missing && (
          <>
            {hasOutsideAddress && <OpenInBrowser target={{ key }} isCompact />}
            <ActionMenu object={object} />
          </>
        )
      }
      data-problem={problem?.code}
      data-selected={useSelectedKey() === key || undefined}
      {...rest}
    >
      {object.finalizer && (
        <Note tone="warn" className={styles['finalizer']}>
          {t('waitsForFinalizer', { finalizer: object.finalizer })}
        </Note>
      )}
      {problem && <Note tone={problem.code === 'noController' ? 'warn' : 'bad'}>{format(problem)}</Note>}
      {children}
    </ObjectCard>
  );
}

export function AppCard({ object, density }: Props & { readonly density: Density }): React.JSX.Element {
  const format = useFormat();
  const { role, facts, details = [], selector, gauges, controller, autoscaler } = object;
  if (object.key === BROWSER_KEY) return <BrowserCard />;
  if (object.visitors) return <VisitorsCard object={object} visitors={object.visitors} />;
  const isSmall = density === 'line';
  if (isSmall && !ROW_ROLES.has(role) && !gauges) return <BaseCard object={object} size="line" />;
  const lines = density === 'large' ? [...facts, ...details] : isSmall && role === 'service' ? facts.slice(-1) : facts;
  const notes = lines.map((fact, index) => <Note key={index}>{format(fact)}</Note>);
  if (autoscaler)
    return (
      <BaseCard object={object}>
        <AutoscalerDetails facts={autoscaler}>{notes}</AutoscalerDetails>
      </BaseCard>
    );
  return (
    <BaseCard object={object}>
      <div className={styles['facts']}>
        {notes}
        {!(isSmall && role === 'service') &&
          selector?.map((label) => (
            <Chip key={label} tone="identity">
              {label}
            </Chip>
          ))}
        <NextRun object={object} />
        {!object.isReadOnly && controller?.containers && <Controls object={object} />}
      </div>
      {gauges?.map(({ name, used, limit, fraction }) => (
        <Gauge key={name} label={name} share={fraction} tone={fraction < 1 ? 'good' : 'warn'}>{`${used} / ${limit}`}</Gauge>
      ))}
      {controller?.job && <Gauge share={controller.job.succeeded / controller.job.completions} tone="good" />}
      {object.acceptsVisitors && <SendVisitors object={object} />}
    </BaseCard>
  );
}

/** A ReplicaSet of a Deployment, or a Job of a CronJob. */
export function ManagerCard({ object, density }: Props & { readonly density: Density }): React.JSX.Element {
  const { t } = useTranslation('apps');
  const format = useFormat();
  const { namespace, name, facts, controller } = object;
  const badge = useWorld(({ model }) => revisionsOf(model.objects).get(`${namespace}/${name}`)?.badge);
  const version = useWorld(({ model }) => versionOf({ namespace, revisionName: name }, model.objects));
  const hasSiblings = controller?.revision !== undefined && (version > 0 || object.outdated === true);
  const icon = <ShapeIcon kind="container" version={version} />;
  const suffix = name.replace(/^.+-/, '…-');
  const revision = controller?.revision && t('revision', { number: controller.revision.number });
  return (
    <BaseCard object={object} size="line" name={badge ? shortTag(badge) : suffix} {...(hasSiblings && { icon })}>
      {badge && density === 'large' && <b>{suffix}</b>}
      <Note>{[revision, ...(isRetired(object) ? [t('noPods')] : facts.map(format))].filter(Boolean).join(' · ')}</Note>
    </BaseCard>
  );
}
