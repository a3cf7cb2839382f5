import { useTranslation } from 'react-i18next';
import type { NodeContainer, NodeProbe, TimeSpan } from '#protocol/index.ts';
import { useWorld } from '#app/state/store.ts';
import type { ContainerScene, WorkloadScene } from '#app/scenes/node/scene.ts';
import { formatBytes } from '#app/scenes/node/units.ts';
import { PhaseGlyph } from '../../kit/PhaseGlyph.tsx';
import type { Phase } from '../../kit/phases.ts';
import { CountdownRing } from '../../diagram/Countdown.tsx';
import { Note, ObjectCard } from '../../diagram/Card.tsx';
import { KindIcon } from '../../diagram/icons.tsx';
import styles from './NodeView.module.css';
import { Namespaces, Processes } from './Processes.tsx';
import { useShowsSandbox } from './useIsDetailShown.ts';

const GLYPHS: Readonly<Record<NodeContainer['state'], Phase>> = {
  created: 'Pending',
  waiting: 'Pending',
  pulling: 'Creating',
  starting: 'Creating',
  running: 'Running',
  stopping: 'Terminating',
  completed: 'Succeeded',
  exited: 'Succeeded',
  failed: 'Failed',
};

function TimeLeft({ span: { fromUs, untilUs }, title }: { readonly span: TimeSpan; readonly title: string }): React.JSX.Element {
  const leftUs = useWorld(({ model }) => Math.max(0, untilUs - model.nowUs));
  return <CountdownRing left={Math.min(1, leftUs / Math.max(1, untilUs - fromUs))} seconds={Math.ceil(leftUs / 1e6)} title={title} />;
}

function Probe({ probe: { type, lastResult, failures, failureThreshold, next } }: { readonly probe: NodeProbe }): React.JSX.Element {
  const { t } = useTranslation('node');
  return (
    <p className={styles['line']} data-testid={`probe-${type}`} data-result={lastResult}>
      <Note tone={lastResult === 'failure' ? 'bad' : undefined}>
        {type} {t(`probe.${lastResult || 'none'}`, { failures, failureThreshold })}
      </Note>
      {next && <TimeLeft span={next} title={t('probe.next')} />}
    </p>
  );
}

interface StatusProps {
  readonly container: NodeContainer;
  readonly details?: readonly (string | false)[];
}

export function ContainerStatus({ container: { state, reason, exitCode, restarts }, details = [] }: StatusProps): React.JSX.Element {
  const { t } = useTranslation('node');
  const status = [
    state === 'failed' && reason !== '' ? reason : t(`state.${state}`),
    state === 'failed' && exitCode !== undefined && t('exitCode', { exitCode }),
    restarts > 0 && t('restarts', { number: restarts }),
    ...details,
  ];
  return (
    <Note tone={state === 'failed' ? 'bad' : undefined}>
      <PhaseGlyph phase={GLYPHS[state]} decorative /> {status.filter(Boolean).join(' · ')}
    </Note>
  );
}

export function Backoff({ backoff }: { readonly backoff: NonNullable<NodeContainer['backoff']> }): React.JSX.Element {
  const { t } = useTranslation('node');
  const isDocker = backoff.of === 'policy';
  return (
    <p className={styles['line']} data-testid="backoff">
      <span>{t(backoff.of === 'pull' ? 'backoff.pull' : 'backoff.restart')}</span>
      <TimeLeft span={backoff} title={t(isDocker ? 'docker.backoffHint' : 'backoff.hint')} />
    </p>
  );
}

interface ContainerBoxProps {
  readonly container: ContainerScene;
  /** False while the pod's title shows the countdown instead. */
  /** See `versionOf`. */
  readonly version: number | undefined;
  readonly showsBackoff: boolean;
}

export function ContainerBox({ container, version, showsBackoff }: ContainerBoxProps): React.JSX.Element {
  const { t } = useTranslation('node');
  const { name, kind, image, state, own, processes, listeners, probes, backoff, mounts, memoryLimitBytes = 0 } = container;
  const showsSandbox = useShowsSandbox();
  const uid = processes[0]?.process.uid ?? container.runAsUser;
  const details = [
    uid !== undefined && (uid === 0 ? t('asRoot') : t('asUser', { uid })),
    container.reason === 'OOMKilled' && memoryLimitBytes > 0 && t('memoryLimit', { limit: formatBytes(memoryLimitBytes) }),
    container.hasReadOnlyRoot === true && `/ ${t('readOnly')}`,
    listeners.length > 0 && t('listens', { addresses: listeners.join(' ') }),
  ];
  return (
    <ObjectCard
      size="line"
      kind={kind !== 'container' && kind}
      icon={<KindIcon kind="Container" look={container.state === 'running' ? 'ready' : 'notReady'} version={version} />}
      name={name}
      anchor={name}
      title={image}
      aside={showsSandbox && own.length > 0 && <Namespaces label={t('own')} types={own} />}
      className={styles['container']}
      data-testid="sandbox-container"
      data-name={name}
      data-kind={kind}
      data-state={state}
    >
      <Processes rows={processes} />
      <ContainerStatus container={container} details={details} />
      {backoff && showsBackoff && <Backoff backoff={backoff} />}
      {probes.map((probe) => (
        <Probe key={probe.type} probe={probe} />
      ))}
      {mounts.map(({ volume, path, readOnly }) => (
        <Note key={path}>
          {volume} → <code>{path}</code> {readOnly && t('readOnly')}
        </Note>
      ))}
    </ObjectCard>
  );
}

export function PauseBox({ workload: { pause, isCreatingSandbox } }: { readonly workload: WorkloadScene }): React.JSX.Element {
  const { t } = useTranslation('node');
  const state = pause ? 'running' : isCreatingSandbox ? 'starting' : 'waiting';
  return (
    <ObjectCard
      size="line"
      name="pause"
      icon={<KindIcon kind="Container" look={pause ? 'ready' : 'notReady'} />}
      aside={pause && <Namespaces label={t('own')} types={pause.own} />}
      className={styles['container']}
      data-testid="sandbox"
      data-state={state}
    >
      <Processes rows={pause?.processes ?? []} />
      <Note>{t(`pause.${state}`)}</Note>
    </ObjectCard>
  );
}
