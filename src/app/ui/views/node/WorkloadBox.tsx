import { useTranslation } from 'react-i18next';
import { useWorld } from '#app/state/store.ts';
import { fidelityLabel } from '#app/scenes/diagram/pods.ts';
import { versionOf } from '#app/scenes/diagram/revisions.ts';
import { describeFiles } from '#app/scenes/node/docker.ts';
import type { StartStage, WorkloadScene } from '#app/scenes/node/scene.ts';
import { type CardProps, Chip, Note, ObjectCard, Row } from '../../diagram/Card.tsx';
import { Edges } from '../../diagram/Edge.tsx';
import { NamedPod } from '../../diagram/NamedPod.tsx';
import { KindIcon, VolumeIcon } from '../../diagram/icons.tsx';
import { ContainerBox, PauseBox } from './ContainerBox.tsx';
import { DockerChips } from './Docker.tsx';
import styles from './NodeView.module.css';
import { Namespaces } from './Processes.tsx';
import { useIsDetailShown, useShowsSandbox } from './useIsDetailShown.ts';
import { usePod } from './usePod.ts';

const STAGE_TONES = { done: 'good', now: 'now', later: 'soft' } as const;

function Stages({ stages }: { readonly stages: readonly StartStage[] }): React.JSX.Element {
  const { t } = useTranslation('node');
  return (
    <div className={styles['line']} role="group" aria-label={t('stage.label')} data-testid="pod-stages">
      {stages.map(({ name, state }) => (
        <Chip key={name} tone={STAGE_TONES[state]} data-state={state} aria-current={state === 'now' ? 'step' : undefined}>
          {state === 'done' && '✓ '}
          {t(`stage.${name}`)}
        </Chip>
      ))}
    </div>
  );
}

function Volumes({ workload: { kind, volumes, containers } }: { readonly workload: WorkloadScene }): React.ReactNode {
  const { t } = useTranslation('node');
  return volumes.map((each) => {
    const { name, type, source, phase, files } = each;
    // Docker's volumes and directories keep their files while the container is stopped.
    const hasFiles = files.length > 0 && (phase === 'mounted' || kind === 'docker');
    const isUsed = containers.some(({ mounts }) => mounts.some(({ volume }) => volume === name));
    return (
      <Row key={name} anchor={`volume ${name}`} className={styles['volume']} data-testid="sandbox-volume" data-phase={phase}>
        <span>
          <VolumeIcon type={type} /> {type} <b>{source ?? name}</b>
        </span>
        <Note>{hasFiles ? describeFiles(each) : t(`volume.${phase === 'mounted' && !isUsed ? 'unused' : phase}`)}</Note>
      </Row>
    );
  });
}

/** The card of a pod or of a Docker container. Without children it is one line. */
export function WorkloadCard({ workload, ...rest }: Omit<CardProps, 'workload'> & { readonly workload: WorkloadScene }): React.JSX.Element {
  const { t } = useTranslation('node');
  const { kind, name } = workload;
  const pod = usePod(workload);
  const props = { size: 'line', 'data-testid': `${kind}-${name}`, ...rest } as const;
  return pod ? (
    <NamedPod pod={pod} isCapsule={rest.children !== undefined} {...props} />
  ) : (
    <ObjectCard kind={t(`kind.${kind}`)} icon={<KindIcon kind={kind === 'pod' ? 'Pod' : 'Container'} />} name={name} {...props} />
  );
}

/** Draws a pod with its containers, or a Docker container. */
export function WorkloadBox({ workload }: { readonly workload: WorkloadScene }): React.JSX.Element {
  const { t } = useTranslation(['node', 'stage']);
  const { id, kind, containers, network, hostNetwork, stages, shared, ofHost } = workload;
  const pod = usePod(workload);
  const isWaiting = useWorld(({ story }) => story?.wait !== undefined && story.focus.includes(`pods/${pod?.key}`));
  const version = useWorld(({ model }) => pod && versionOf(pod, model.objects));
  const showsVeth = useIsDetailShown('veth');
  const showsSandbox = useShowsSandbox();
  const fidelity = pod && fidelityLabel(pod);
  const links = containers.flatMap(({ name, mounts }) =>
    [...new Set(mounts.map(({ volume }) => volume))].map(
      (volume) => ({ from: name, to: `volume ${volume}`, route: 'down', workload: pod?.workload }) as const,
    ),
  );
  const facts = (
    <>
      {pod && pod.status !== 'Running' && <Note tone={pod.phase === 'Failed' ? 'bad' : undefined}>{pod.status}</Note>}
      {fidelity && <i>{t(`stage:pod.${fidelity}`)}</i>}
      {showsSandbox && <Namespaces label={t('shares')} types={shared} />}
      <Namespaces label={t('ofHost')} types={ofHost} />
    </>
  );
  return (
    <WorkloadCard workload={workload} className={styles['workload']} aside={facts}>
      {stages.length > 0 && <Stages stages={stages} />}
      <div className={styles['containers']}>
        {kind === 'pod' && showsSandbox && <PauseBox workload={workload} />}
        {containers.map((container) => (
          <ContainerBox key={container.name} container={container} version={version} showsBackoff={!isWaiting} />
        ))}
      </div>
      <div className={styles['line']}>
        {network && showsVeth && (
          <Row anchor={`eth0 ${id}`} data-testid="veth" title={t('vethHint', { name: network.hostVeth || 'veth', bridge: network.bridge })}>
            <Note>veth</Note> <code>eth0 {network.ip}</code>
          </Row>
        )}
        {hostNetwork && <Note>{t('hostNetwork')}</Note>}
        {workload.docker && <DockerChips settings={workload.docker} />}
        <Volumes workload={workload} />
      </div>
      {links.length > 0 && <Edges links={links} />}
    </WorkloadCard>
  );
}
