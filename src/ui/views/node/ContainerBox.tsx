import { useTranslation } from 'react-i18next';
import type { NodeContainer, NodeProbe, TimeSpan } from '../../../protocol/index.ts';
import { useWorld } from '../../../state/store.ts';
import type { ContainerScene, WorkloadScene } from '../../../view/node/scene.ts';
import { PhaseGlyph } from '../../kit/PhaseGlyph.tsx';
import type { Phase } from '../../kit/phases.ts';
import { CountdownRing } from '../../diagram/Countdown.tsx';
import styles from './Boxes.module.css';
import { Namespaces, Processes } from './Processes.tsx';

const GLYPHS: Readonly<Record<NodeContainer['state'], Phase>> = {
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
    <p className={styles['fact']} data-testid={`probe-${type}`} data-result={lastResult}>
      <span>
        {type} {t(`probe.${lastResult || 'none'}`, { failures, failureThreshold })}
      </span>
      {next && <TimeLeft span={next} title={t('probe.next')} />}
    </p>
  );
}

interface ContainerBoxProps {
  readonly container: ContainerScene;
  /** False while the pod's title shows the countdown instead. */
  readonly showsBackoff: boolean;
}

export function ContainerBox({ container, showsBackoff }: ContainerBoxProps): React.JSX.Element {
  const { t } = useTranslation('node');
  const { name, kind, image, state, reason, exitCode, restarts, own, processes, listeners, probes, backoff, mounts } = container;
  const status = [
    state === 'failed' && reason !== '' ? reason : t(`state.${state}`),
    state === 'failed' && exitCode !== undefined && t('exitCode', { exitCode }),
    restarts > 0 && t('restarts', { number: restarts }),
    listeners.length > 0 && t('listens', { addresses: listeners.join(' ') }),
  ];
  return (
    <div className={styles['container']} data-testid="sandbox-container" data-name={name} data-kind={kind} data-state={state}>
      <div className={styles['title']}>
        <b title={image}>{name}</b>
        {kind !== 'container' && <span className={styles['badge']}>{kind}</span>}
        <Namespaces label={t('own')} types={own} />
      </div>
      <Processes rows={processes} />
      <p className={styles['status']}>
        <PhaseGlyph phase={GLYPHS[state]} size={12} decorative />
        <span>{status.filter(Boolean).join(' · ')}</span>
      </p>
      {backoff && showsBackoff && (
        <p className={styles['fact']} data-testid="backoff">
          <span>{t(`backoff.${backoff.of}`)}</span>
          <TimeLeft span={backoff} title={t('backoff.hint')} />
        </p>
      )}
      {probes.map((probe) => (
        <Probe key={probe.type} probe={probe} />
      ))}
      {mounts.map(({ volume, path, readOnly }) => (
        <p key={path} className={styles['mount']}>
          {volume} → <code>{path}</code> {readOnly && t('readOnly')}
        </p>
      ))}
    </div>
  );
}

export function PauseBox({ workload: { pause, isCreatingSandbox } }: { readonly workload: WorkloadScene }): React.JSX.Element {
  const { t } = useTranslation('node');
  const state = pause ? 'running' : isCreatingSandbox ? 'starting' : 'waiting';
  return (
    <div className={styles['container']} data-testid="sandbox" data-state={state}>
      <div className={styles['title']}>
        <b>pause</b>
        <Namespaces label={t('own')} types={pause?.own ?? []} />
      </div>
      <Processes rows={pause?.processes ?? []} />
      <p className={styles['status']}>{t(`pause.${state}`)}</p>
    </div>
  );
}
