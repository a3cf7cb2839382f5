// A pod's share of the requests and its CPU use, on its card.
import { useTranslation } from 'react-i18next';
import type { PodTraffic } from '../../../../protocol/index.ts';
import styles from './Traffic.module.css';

interface Props {
  readonly traffic: PodTraffic;
}

export function Share({ traffic: { share, failing } }: Props): React.JSX.Element {
  const { t } = useTranslation('traffic');
  const percent = Math.round(share * 100);
  return (
    <span
      className={styles['share']}
      title={t(failing > 0 ? 'pod.failing' : 'pod.share', { percent })}
      data-testid="pod-share"
      data-percent={percent}
      data-failing={failing > 0 || undefined}
    >
      {`${percent}%`}
    </span>
  );
}

/** A pod is overloaded when its CPU use exceeds its request or reaches its limit. */
const isOverloaded = ({ cpuMilli, requestMilli, limitMilli }: PodTraffic): boolean =>
  (requestMilli > 0 && cpuMilli > requestMilli) || (limitMilli > 0 && cpuMilli >= limitMilli);

/** CPU as a percentage of the pod's request, as an autoscaler sees it, or else in millicores. */
export function CpuText({ traffic }: Props): React.JSX.Element {
  const { t } = useTranslation('traffic');
  const { cpuMilli: used, requestMilli: request } = traffic;
  return (
    <span
      className={styles['cpu']}
      title={request > 0 ? t('pod.cpuOfRequest', { used, request }) : t('pod.cpu', { used })}
      data-testid="pod-cpu"
      data-overloaded={isOverloaded(traffic) || undefined}
    >
      {`CPU ${request > 0 ? `${Math.round((used / request) * 100)}%` : `${used}m`}`}
    </span>
  );
}

const CORE_MILLI = 1000;

export function CpuBar({ traffic }: Props): React.JSX.Element {
  const fraction = Math.min(1, traffic.cpuMilli / (traffic.requestMilli || traffic.limitMilli || CORE_MILLI));
  return <span className={styles['cpuBar']} style={{ scale: `${fraction} 1` }} data-overloaded={isOverloaded(traffic) || undefined} />;
}
