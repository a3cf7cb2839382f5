import { useTranslation } from 'react-i18next';
import { workloadOf } from '../../../../base/workload.ts';
import type { FoundAttempt } from '../../../../protocol/index.ts';
import { identityOf } from '../../../../state/identity.ts';
import { amountText } from './labels.ts';
import styles from './Picture.module.css';

interface PodCardProps extends Pick<FoundAttempt, 'pod' | 'requests' | 'asks'> {
  readonly onDoubleClick?: () => void;
}

/** The pending pod, showing only its requirements. */
export function PodCard({ pod, requests, asks, onDoubleClick }: PodCardProps): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const { priority, containers = [], volumes = [] } = pod.spec ?? {};
  const tags = [
    ...(['cpu', 'memory'] as const).flatMap((resource) => (requests[resource] > 0 ? amountText(resource, requests[resource]) : [])),
    ...(requests.cpu + requests.memory === 0 ? [t('picture.noRequests')] : []),
    ...asks.flatMap(({ kind, texts }) =>
      texts.map((text) => t(`picture.asks.${kind}`, { text: text.replaceAll(/(topology\.)?kubernetes\.io\//g, '') })),
    ),
    ...containers.flatMap(({ ports = [] }) => ports.flatMap(({ hostPort }) => (hostPort ? `hostPort ${hostPort}` : []))),
    ...volumes.flatMap(({ persistentVolumeClaim: claim }) => (claim ? t('picture.volume', { claim: claim.claimName }) : [])),
    ...(priority ? [t('picture.priority', { priority })] : []),
  ];
  return (
    <div
      className={`${styles['pod']} ${styles['tags']}`}
      data-identity={identityOf(workloadOf(pod))}
      data-testid="decision-pod"
      role="presentation"
      onDoubleClick={onDoubleClick}
    >
      <strong>{pod.metadata.name}</strong>
      {[...new Set(tags)].map((tag) => (
        <code key={tag}>{tag}</code>
      ))}
    </div>
  );
}
