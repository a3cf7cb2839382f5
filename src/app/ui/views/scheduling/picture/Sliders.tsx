import { useTranslation } from 'react-i18next';
import type { FoundAttempt } from '#protocol/index.ts';
import { amountText, RESOURCES } from '#app/scenes/scheduling/requests.ts';
import { decidingScores, measureOf } from '#app/scenes/scheduling/scores.ts';
import { workloadOf } from '#lib/kubernetes/workload.ts';
import { CompareButton } from '../remedies/CompareButton.tsx';
import { ApplyChanges } from './ApplyChanges.tsx';
import { useLabel } from './labels.ts';
import { maxRequest, requestStep, type WhatIf } from './useWhatIf.ts';
import styles from './Picture.module.css';

const MAX_WEIGHT = 10;

/** Sliders for the pod's requests, and for the weights of the score plugins that differ between nodes. */
export function Sliders({ found, whatIf }: { readonly found: FoundAttempt; readonly whatIf: WhatIf }): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const label = useLabel();
  const { values, result } = whatIf;
  const { change, resize } = whatIf.controls;
  const { requests, weights } = values;
  const deciding = new Set([found, result].flatMap(({ attempt }) => decidingScores(attempt)));
  const plugins = Object.entries(found.weights).filter(([plugin, weight]) => deciding.has(plugin) || result.weights[plugin] !== weight);
  return (
    <fieldset className={styles['sliders']} aria-label={t('tabs.whatIf')}>
      {RESOURCES.map((resource) => (
        <label key={resource}>
          {t(resource === 'memory' ? 'picture.requestMemory' : 'picture.request', { amount: amountText(resource, requests[resource]) })}
          <input
            type="range"
            data-testid={`decision-request-${resource}`}
            step={requestStep(found, resource)}
            max={maxRequest(found, resource)}
            value={requests[resource]}
            onChange={({ target }) => resize(resource, target.valueAsNumber)}
          />
        </label>
      ))}
      {plugins.map(([plugin, weight]) => (
        <label key={plugin} title={plugin}>
          {label('score', measureOf(found.attempt, plugin))} × {weights[plugin]}
          <input
            type="range"
            data-testid={`decision-weight-${plugin}`}
            max={Math.max(MAX_WEIGHT, weight)}
            value={weights[plugin]}
            onChange={({ target }) => change({ weights: { ...weights, [plugin]: target.valueAsNumber } })}
          />
        </label>
      ))}
      <CompareButton workload={workloadOf(found.pod)} label="openWorkload" />
      <ApplyChanges found={found} whatIf={whatIf} />
    </fieldset>
  );
}
