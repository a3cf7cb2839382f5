import { useTranslation } from 'react-i18next';
import type { ContainerInspection, PodInspection } from '../../../sim/node/inspect.ts';
import type { PodSummary } from '../../../protocol/index.ts';
import { useAnswer } from '../../actions/useAnswer.ts';
import { Note, Row } from '../../diagram/Card.tsx';
import { PodCard } from '../../diagram/PodCard.tsx';
import styles from './PodList.module.css';

interface PodDetailsProps {
  readonly node: string;
  readonly pods: readonly PodSummary[];
  readonly top: number;
}

const LINES_MAX = 4;

/** The zoomed-in pods of a node: the sandbox with its pause container and IP address, the containers and the volumes. */
export function PodDetails({ node, pods, top }: PodDetailsProps): React.JSX.Element {
  const { t } = useTranslation('stage');
  const answer = useAnswer({ type: 'node', node });
  return (
    <ul className={styles['details']} style={{ top }} aria-label={t('node.pods', { node, count: pods.length })}>
      {pods.map((pod) => (
        <li key={pod.key}>
          <PodDetail pod={pod} inside={answer?.inspection.pods.find((each) => each.uid === pod.uid)} />
        </li>
      ))}
    </ul>
  );
}

function PodDetail({ pod, inside }: { readonly pod: PodSummary; readonly inside: PodInspection | undefined }): React.JSX.Element {
  const { t } = useTranslation('stage');
  const sandbox = inside?.sandboxes.findLast((each) => each.state === 'SANDBOX_READY') ?? inside?.sandboxes.at(-1);
  const containers = newest(inside?.containers ?? []);
  const volumes = inside?.volumes ?? [];
  return (
    <PodCard pod={pod} size="line" data-testid={`pod-${pod.name}`}>
      <Row title={sandbox && t('pod.sandbox', { pid: sandbox.pausePid })} data-testid={sandbox && 'sandbox'}>
        <code>{sandbox ? 'pause' : t('pod.noSandbox')}</code>
        <Note>{sandbox ? sandbox.ip || t('pod.noAddress') : pod.status}</Note>
      </Row>
      {containers.slice(0, LINES_MAX).map((container) => (
        <Row key={container.name} title={container.image} data-state={container.state} data-testid="sandbox-container">
          <code>{container.name}</code>
          <Note tone={container.exitCode === 0 ? undefined : 'bad'}>{stateText(container, t)}</Note>
        </Row>
      ))}
      {containers.length > LINES_MAX && <Note>+{containers.length - LINES_MAX}</Note>}
      {volumes.slice(0, 2).map(({ name, driver, phase }) => (
        <Row key={name} title={`${name} · ${driver || t('pod.volume.local')}`} data-testid="sandbox-volume">
          <code>{name}</code>
          <Note>{t(`pod.volume.${phase}`)}</Note>
        </Row>
      ))}
    </PodCard>
  );
}

/** Keeps the latest attempt of each container. */
function newest(containers: readonly ContainerInspection[]): readonly ContainerInspection[] {
  const byName = new Map<string, ContainerInspection>();
  for (const each of containers) if ((byName.get(each.name)?.attempt ?? -1) <= each.attempt) byName.set(each.name, each);
  return [...byName.values()];
}

function stateText(container: ContainerInspection, t: ReturnType<typeof useTranslation<'stage'>>['t']): string {
  switch (container.state) {
    case 'CONTAINER_CREATED':
      return t('pod.created');
    case 'CONTAINER_RUNNING':
      return container.attempt > 0 ? t('pod.runningAgain', { count: container.attempt }) : t('pod.running');
    case 'CONTAINER_EXITED':
      return t('pod.exited', { code: container.exitCode });
  }
}
