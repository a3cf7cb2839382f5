import { workloadOf } from '../../../../base/workload.ts';
import type { FoundAttempt } from '../../../../protocol/index.ts';
import { identityOf } from '../../../../state/identity.ts';
import { amountText } from './labels.ts';
import styles from './Picture.module.css';

const FIELDS = {
  selects: 'node',
  prefers: 'nodeAffinity',
  tolerates: 'toleration',
  spreads: 'spread',
  near: 'podAffinity',
  ratherNear: 'podAffinity',
  away: 'podAntiAffinity',
  ratherAway: 'podAntiAffinity',
} as const;

/** The waiting pod, with only what it asks for. */
export function PodCard({ pod, requests, asks }: Pick<FoundAttempt, 'pod' | 'requests' | 'asks'>): React.JSX.Element {
  const tags = [
    ...(['cpu', 'memory'] as const).flatMap((resource) => (requests[resource] > 0 ? amountText(resource, requests[resource]) : [])),
    ...asks.flatMap(({ kind, texts }) => texts.map((text) => `${FIELDS[kind]}: ${text}`)),
  ];
  return (
    <div className={`${styles['pod']} ${styles['tags']}`} data-identity={identityOf(workloadOf(pod))} data-testid="decision-pod">
      <strong>{pod.metadata.name}</strong>
      {[...new Set(tags)].map((tag) => (
        <code key={tag}>{tag}</code>
      ))}
    </div>
  );
}
