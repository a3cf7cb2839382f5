import { memo } from 'react';
import { useTranslation } from 'react-i18next';
import { type Live, useLive } from '../kit/live.ts';
import { Tooltip } from '../kit/Tooltip.tsx';
import type { ClusterFacts } from '../actions/session/frame-port.ts';
import styles from './Facts.module.css';

interface FactProps {
  readonly name: string;
  readonly value: number;
  readonly of: number;
  readonly title: string;
  readonly testId: string;
  readonly children?: React.ReactNode;
}

const Fact = memo(function Fact({ name, value, of, title, testId, children }: FactProps): React.JSX.Element {
  return (
    <Tooltip text={title}>
      <div className={styles['fact']} data-testid={testId}>
        <dt className={styles['name']}>{name}</dt>
        <dd className={styles['value']}>
          {value}
          {of !== value && <span className={styles['of']}>{`/${of}`}</span>}
          {children}
        </dd>
      </div>
    </Tooltip>
  );
});

interface FactsProps {
  readonly facts: Live<ClusterFacts>;
  readonly isHidden?: boolean;
  readonly onOpenNodes?: (() => void) | undefined;
}

/** The node and pod counts. Only this component re-renders when they change. */
export function Facts({ facts: live, isHidden, onOpenNodes }: FactsProps): React.JSX.Element {
  const { t } = useTranslation('shell');
  const facts = useLive(live);
  return (
    <dl className={styles['facts']} hidden={isHidden} aria-label={t('facts.label')}>
      <Fact
        name={t('facts.nodes')}
        value={facts.nodesReady}
        of={facts.nodes}
        testId="fact-nodes"
        title={t('facts.nodesTitle', { ready: facts.nodesReady, count: facts.nodes })}
      >
        {onOpenNodes && (
          <button
            type="button"
            className={styles['open']}
            aria-label={t('facts.editNodes')}
            data-testid="nodes-open"
            onClick={onOpenNodes}
          />
        )}
      </Fact>
      <Fact
        name={t('facts.pods')}
        value={facts.podsRunning}
        of={facts.pods}
        testId="fact-pods"
        title={t('facts.podsTitle', { running: facts.podsRunning, count: facts.pods })}
      />
    </dl>
  );
}
