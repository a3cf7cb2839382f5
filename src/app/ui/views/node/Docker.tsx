import { useTranslation } from 'react-i18next';
import type { DockerSettings, NodeInternalsAnswer } from '#protocol/index.ts';
import { type DockerScene, describeFiles, dockerScene } from '#app/scenes/node/docker.ts';
import { formatBytes, formatCpu } from '#app/scenes/node/units.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { Chip, Note, ObjectCard, Row, Zone } from '../../diagram/Card.tsx';
import { Edges, type Link } from '../../diagram/Edge.tsx';
import { usePortrait } from '../../kit/portrait.ts';
import { KindIcon } from '../../diagram/icons.tsx';
import { Backoff, ContainerStatus } from './ContainerBox.tsx';
import { OpenInBrowser } from '../../diagram/OpenInBrowser.tsx';
import styles from './NodeView.module.css';

/** A container's published ports, its restart policy, and the files in its writable layer. */
export function DockerChips({ settings: { ports, restartPolicy, layerFiles } }: { readonly settings: DockerSettings }): React.JSX.Element {
  const { t } = useTranslation('node');
  return (
    <>
      {ports.map(({ hostPort, containerPort }) => (
        <Chip key={hostPort} tone="good" title={t('docker.portHint', { hostPort, containerPort })} data-testid="docker-port">
          {t('docker.port', { hostPort, containerPort })}
        </Chip>
      ))}
      {ports[0] && <OpenInBrowser target={{ url: `http://localhost:${ports[0].hostPort}/` }} isCompact />}
      {restartPolicy && <Chip data-testid="docker-restart">--restart {restartPolicy}</Chip>}
      {layerFiles.length > 0 && (
        <Row className={styles['volume']} data-testid="docker-layer">
          <span>{t('docker.layer')}</span>
          <Note>{describeFiles({ files: layerFiles })}</Note>
        </Row>
      )}
    </>
  );
}

function Container({ workload }: { readonly workload: DockerScene['containers'][number] }): React.ReactNode {
  const { t } = useTranslation('node');
  const { id, name, docker, cgroup, volumes } = workload;
  const [container] = workload.containers;
  if (!container || !docker) return null;
  const limit = cgroup?.memoryLimitBytes ? ` / ${formatBytes(cgroup.memoryLimitBytes)}` : '';
  const isInMemory = (volume: string): boolean => volumes.some((each) => each.name === volume && each.type === 'tmpfs');
  return (
    <ObjectCard
      size="line"
      name={name}
      anchor={id}
      icon={<KindIcon kind="Container" />}
      aside={container.image}
      data-testid={`docker-${name}`}
    >
      <div className={styles['line']}>
        <ContainerStatus container={container} />
        {cgroup && (
          <Note data-testid="docker-stats">
            {t('docker.usage', { cpu: formatCpu(cgroup.cpuMilli), memory: formatBytes(cgroup.memoryBytes) + limit })}
          </Note>
        )}
        {container.backoff && <Backoff backoff={container.backoff} />}
      </div>
      <div className={styles['line']}>
        {docker.endpoints.map(
          ({ network, ip }) =>
            ip && (
              <Chip key={network} data-testid="docker-address">
                {network} {ip}
              </Chip>
            ),
        )}
        <DockerChips settings={docker} />
        {container.mounts.map(({ volume, path, readOnly }) => (
          <Note key={path} data-testid="docker-mount">
            {isInMemory(volume) ? 'tmpfs' : volume} → <code>{path}</code> {readOnly && t('readOnly')}
          </Note>
        ))}
      </div>
    </ObjectCard>
  );
}

function linksOf({ containers }: DockerScene): readonly Link[] {
  return containers.flatMap(({ id, docker, volumes, cgroup }): readonly Link[] => {
    const look = { route: 'across', state: cgroup ? 'selected' : undefined, isDashed: !cgroup } as const;
    return [
      ...(docker?.endpoints ?? []).map(({ network }) => ({ ...look, from: `network ${network}`, to: id })),
      ...volumes.map(({ name }) => ({ ...look, from: id, to: `volume ${name}` })),
    ];
  });
}

/** A beginner's picture leaves out the networks, and suggests no command beside that of the task. */
function ContainersAlone({ containers }: Pick<DockerScene, 'containers'>): React.JSX.Element {
  const { t } = useTranslation('node');
  return (
    <div className={styles['containersAlone']} data-testid="docker-picture">
      {containers.map((workload) => (
        <Container key={workload.id} workload={workload} />
      ))}
      {containers.length === 0 && <Note className={styles['vacant']}>{t('docker.none')}</Note>}
    </div>
  );
}

/** Shows Docker's containers between the networks that they are on and the volumes that they mount. */
export function Docker({ answer }: { readonly answer: NodeInternalsAnswer }): React.JSX.Element {
  const { t } = useTranslation('node');
  const isPortrait = usePortrait();
  const scene = dockerScene(answer);
  const { networks, containers, volumes } = scene;
  const isQuiet = useViewRules((rules) => rules.isQuiet);
  if (isQuiet && volumes.length === 0) return <ContainersAlone containers={containers} />;

  return (
    <div className={styles['docker']} data-testid="docker-picture">
      <Zone className={styles['zone']} label={t('docker.networks')}>
        {networks.map(({ name, subnet, bridge, kind }) => (
          <ObjectCard key={name} size="line" name={name} anchor={`network ${name}`} title={bridge} data-testid={`docker-network-${name}`}>
            {subnet && <code>{subnet}</code>}
            <Note>{t(`docker.network.${kind}`)}</Note>
          </ObjectCard>
        ))}
        {networks.length === 0 && <Note>docker network create …</Note>}
      </Zone>
      <div className={styles['guests']}>
        {containers.map((workload) => (
          <Container key={workload.id} workload={workload} />
        ))}
        {containers.length === 0 && <Note className={styles['vacant']}>{t('docker.vacant')}</Note>}
      </div>
      <Zone className={styles['zone']} label={t('docker.volumes')}>
        {volumes.map((volume) => (
          <ObjectCard
            key={volume.name}
            size="line"
            name={volume.name}
            icon={<KindIcon kind="Volume" />}
            anchor={`volume ${volume.name}`}
            data-testid={`docker-volume-${volume.name}`}
          >
            {volume.type === 'bind' && <Note>{t('docker.bind')}</Note>}
            <Note>{describeFiles(volume) || (volume.type === 'volume' && t('docker.empty'))}</Note>
            {!volume.isUsed && <Note>{t('volume.unused')}</Note>}
          </ObjectCard>
        ))}
        {volumes.length === 0 && <Note>docker volume create …</Note>}
      </Zone>
      {!isPortrait && <Edges links={linksOf(scene)} />}
    </div>
  );
}
