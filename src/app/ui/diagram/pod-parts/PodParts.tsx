// One drawing of a pod for its whole life: its sandbox and address, its containers and its volumes. A part is dashed until it exists.
import { useTranslation } from 'react-i18next';
import type { ContainerPart, PodPart, PodParts as Parts, PodSummary, VolumePart } from '#protocol/index.ts';
import { versionOf } from '#app/scenes/diagram/revisions.ts';
import { useWorld } from '#app/state/store.ts';
import { cx } from '../../kit/classNames.ts';
import { Chip, Note } from '../Card.tsx';
import { KindIcon, VolumeIcon } from '../icons.tsx';
import { NamedPod } from '../NamedPod.tsx';
import { inspectObject } from '../../actions/inspect.ts';
import { VolumeFiles } from '../VolumeFiles.tsx';
import { ContainerBox, Problem } from './ContainerBox.tsx';
import styles from './PodParts.module.css';
import { PauseContainer, hasTellingIds } from './Processes.tsx';

interface PodPartsProps {
  readonly pod: PodSummary;
  /** Undefined until the worker has answered. */
  readonly parts: Parts | undefined;
  /** The part that the story's step is about. */
  readonly active?: PodPart | undefined;
  /** The pod's node is powered off, whatever the API server reports. */
  readonly isDown?: boolean;
  /** Also names the pause container and the token volume, which every pod has. */
  readonly isComplete?: boolean;
  /** Without it, the sandbox is named only if it has a problem. */
  readonly namesSandbox?: boolean;
  /** Draws the files in the volumes, and where each container mounts them. */
  readonly showsFiles?: boolean;
  /** Gives each process both its IDs: inside its container, and on the host. */
  readonly showsHostIds?: boolean;
  /** Drawn below the containers. */
  readonly children?: React.ReactNode;
}

function isActive(container: ContainerPart, all: readonly ContainerPart[], active: PodPart | undefined): boolean {
  if (active === 'init' || active === 'sidecar') return container.kind === active;
  if (active === 'probe') return container.probes.length > 0;
  if (active !== 'image' && active !== 'container') return false;
  const busy = all.filter(({ problem, deadline }) => problem ?? deadline);
  if (busy.length > 0) return busy.includes(container);
  return container.kind === 'container' && container.imageState !== 'absent';
}

/** The API server calls a pod ready until the kubelet has reported a container's end. Around a dead container, that would be a riddle. */
function asOnNode(pod: PodSummary, parts: Parts | undefined): PodSummary {
  const hasEnded = parts?.containers.some(({ kind, state }) => kind === 'container' && (state === 'exited' || state === 'waiting'));
  return pod.phase === 'Running' && hasEnded ? { ...pod, phase: 'NotReady' } : pod;
}

/** Fills its parent, which must have a size. */
export function PodParts(props: PodPartsProps): React.JSX.Element {
  const { parts, active, isDown, isComplete = false, namesSandbox = true, showsFiles = false, children } = props;
  const pod = isDown ? props.pod : asOnNode(props.pod, parts);
  const { t } = useTranslation('stage');
  const status = pod.status === 'Running' ? t(pod.phase === 'Running' ? 'pod.ready' : 'pod.notReady') : pod.status;
  const version = useWorld(({ model }) => versionOf(pod, model.objects));
  const volumes = parts?.volumes.filter(({ isToken }) => isComplete || !isToken) ?? [];
  return (
    <div className={styles['frame']} data-testid="pod-parts" data-part={active}>
      <NamedPod
        pod={pod}
        objectKey={undefined}
        onSelect={() => inspectObject(`pods/${pod.key}`)}
        size="line"
        isCapsule
        className={cx(styles['pod'], 'nowheel')}
        highlight={active === 'sandbox' ? 'now' : undefined}
        data-subject="now"
        data-sandbox={parts?.sandbox ?? 'absent'}
        data-testid={`pod-${pod.name}`}
        aside={isDown ? t('pod.believed', { status }) : <Note tone={pod.phase === 'Running' ? 'good' : undefined}>{status}</Note>}
      >
        {parts && <Sandbox {...{ parts, active, isComplete, namesSandbox }} isEnding={pod.phase === 'Terminating'} />}
        <div className={styles['containers']}>
          {parts?.containers.map((container) => (
            <ContainerBox
              key={container.name}
              container={container}
              version={version}
              showsProcessIds={hasTellingIds(parts)}
              isDown={isDown === true}
              showsHostIds={props.showsHostIds === true}
              showsFiles={showsFiles}
              showsMounts={showsFiles && volumes.length === 1}
              active={isActive(container, parts.containers, active) ? active : undefined}
            />
          ))}
        </div>
        {children}
        {volumes.length > 0 && (
          <div className={styles['volumes']}>
            {volumes.map((volume) => (
              <VolumeBox
                key={volume.name}
                volume={volume}
                showsFiles={showsFiles}
                isNow={active === 'volume' || (active === 'teardown' && volume.isCsi)}
              />
            ))}
          </div>
        )}
      </NamedPod>
    </div>
  );
}

interface SandboxProps {
  readonly parts: Parts;
  readonly active: PodPart | undefined;
  readonly isComplete: boolean;
  readonly isEnding: boolean;
  readonly namesSandbox: boolean;
}

function Sandbox({ parts, active, isComplete, isEnding, namesSandbox }: SandboxProps): React.JSX.Element {
  const { t } = useTranslation('stage');
  const { sandbox, sandboxProblem, ip, isHostNetwork, services, pauseProcesses } = parts;
  const hasPause = pauseProcesses.length > 0;
  const name = isComplete && sandbox === 'present' ? 'pause' : t(`pod.sandbox.${sandbox}`);
  const hasAddress = sandbox === 'present' && (ip !== '' || isHostNetwork);
  const absentAddress = t(sandbox === 'stopped' ? 'pod.addressReleased' : 'pod.noAddress');
  return (
    <div
      className={styles['sandbox']}
      data-pause={hasPause || undefined}
      title={t('pod.sandboxHint')}
      data-testid={sandbox === 'absent' ? undefined : 'sandbox'}
    >
      {sandboxProblem && <Problem problem={sandboxProblem} />}
      {hasPause && <PauseContainer parts={parts} />}
      {!sandboxProblem && !hasPause && namesSandbox && <Note tone={active === 'sandbox' ? 'now' : undefined}>{name}</Note>}
      <span
        className={styles['address']}
        data-exists={hasAddress}
        data-now={active === 'network' || active === 'teardown'}
        data-testid="sandbox-address"
      >
        {hasAddress ? ip || 'hostNetwork' : absentAddress}
      </span>
      {services
        .filter(({ isReady }) => !isComplete && (isReady || isEnding))
        .map(({ name, isReady }) => (
          <Chip
            key={name}
            tone={isReady ? 'good' : 'warn'}
            highlight={active === 'endpoint' ? 'now' : undefined}
            data-testid="sandbox-service"
          >
            <KindIcon kind="Service" /> {t(isReady ? 'pod.inService' : 'pod.outOfService', { name })}
          </Chip>
        ))}
    </div>
  );
}

interface VolumeBoxProps {
  readonly volume: VolumePart;
  readonly isNow: boolean;
  readonly showsFiles: boolean;
}

function VolumeBox({ volume, isNow, showsFiles }: VolumeBoxProps): React.JSX.Element {
  const { t } = useTranslation('stage');
  const { name, source, size, phase, paths, files, problem } = volume;
  const hasFiles = showsFiles && files.length > 0;
  const origin = size || (source === 'persistentVolumeClaim' ? 'PVC' : source);
  return (
    <div
      className={styles['volume']}
      title={[name, source, ...paths].join(' · ')}
      data-exists={phase === 'mounted'}
      data-now={isNow}
      data-failed={problem !== undefined}
      data-testid="sandbox-volume"
    >
      <VolumeIcon type={source} />
      <b>{name}</b>
      {!volume.isToken && !problem && <Note>{origin}</Note>}
      {problem && <Problem problem={problem} />}
      {!problem && !(hasFiles && phase === 'mounted') && <Note tone={isNow ? 'now' : undefined}>{t(`pod.volume.${phase}`)}</Note>}
      {hasFiles ? <VolumeFiles files={files} lines={2} /> : !volume.isToken && paths[0] && <code>{paths[0]}</code>}
    </div>
  );
}
