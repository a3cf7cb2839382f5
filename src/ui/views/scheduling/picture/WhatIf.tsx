// Sliders that re-run the attempt with other requests or score weights. The cluster does not change.
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { FoundAttempt } from '../../../../protocol/index.ts';
import { world } from '../../../../state/store.ts';
import { requestFields, withField } from '../../../../view/scheduling/fields.ts';
import { quantity, SIZES } from '../../../../view/scheduling/fixes.ts';
import { NO_EDITS, podText } from '../edits.ts';
import { amountText, useLabel } from './labels.ts';
import styles from './Picture.module.css';

type Values = Pick<FoundAttempt, 'requests' | 'weights'>;

interface Props {
  readonly found: FoundAttempt;
  readonly messageId: number;
  readonly onResult: (result: FoundAttempt) => void;
}

function editedPod(found: FoundAttempt, { requests }: Values): string {
  const text = podText(found);
  return requestFields(text)
    .filter(({ resource }) => requests[resource] !== found.requests[resource])
    .reduce((edited, { path, resource }) => withField(edited, path, quantity(resource, requests[resource])), text);
}

export function WhatIf({ found, messageId, onResult }: Props): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const label = useLabel();
  const [values, setValues] = useState<Values>({ requests: found.requests, weights: found.weights });
  const [problem, setProblem] = useState('');
  useEffect(() => {
    let current = true;
    world.query({ type: 'whatIf', messageId, edits: { ...NO_EDITS, pod: editedPod(found, values), weights: values.weights } }).then(
      ({ attempt, problems }) => {
        if (!current) return;
        setProblem(problems.map(({ field, message }) => `${field}: ${message}`).join(' '));
        if (attempt) onResult({ ...found, ...values, attempt });
      },
      (error: unknown) => setProblem(String(error)),
    );
    return () => {
      current = false;
    };
  }, [found, messageId, values, onResult]);
  // With several containers, the pod's total is no single field.
  const single = found.pod.spec?.containers.length === 1 && !found.pod.spec.initContainers && !found.pod.spec.overhead;
  const { requests, weights } = values;
  return (
    <fieldset className={styles['sliders']} aria-label={t('tabs.whatIf')}>
      {single &&
        (['cpu', 'memory'] as const).map((resource) => (
          <label key={resource}>
            {amountText(resource, requests[resource])}
            <input
              type="range"
              data-testid={`decision-request-${resource}`}
              step={SIZES[resource] / 4}
              max={Math.max(found.requests[resource], ...found.nodes.map((node) => node[resource].all)) + SIZES[resource]}
              value={requests[resource]}
              onChange={({ target }) => setValues({ weights, requests: { ...requests, [resource]: target.valueAsNumber } })}
            />
          </label>
        ))}
      {found.attempt.detail?.columns?.map(({ plugin, weight }) => (
        <label key={plugin}>
          {label('score', plugin) ?? plugin} × {weights[plugin]}
          <input
            type="range"
            max={Math.max(10, weight)}
            value={weights[plugin]}
            onChange={({ target }) => setValues({ requests, weights: { ...weights, [plugin]: target.valueAsNumber } })}
          />
        </label>
      ))}
      {problem && <p role="alert">{problem}</p>}
    </fieldset>
  );
}
