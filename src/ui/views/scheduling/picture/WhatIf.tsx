// Re-runs the attempt with other requests, score weights, taints or labels. Only "Apply this" changes the cluster.
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { AttemptNode, FoundAttempt, WhatIfAnswer } from '../../../../protocol/index.ts';
import { world } from '../../../../state/store.ts';
import { requestFields, withField } from '../../../../view/scheduling/fields.ts';
import { quantity, SIZES } from '../../../../view/scheduling/fixes.ts';
import { changesOf, commandOf, editedText } from '../../../../view/scheduling/scene-edits.ts';
import { decidingScores } from '../../../../view/scheduling/scene.ts';
import { Button } from '../../../shared/Button.tsx';
import { showTerminal } from '../../../frame/layout.ts';
import { notify, reasonOf } from '../../../shared/notices.ts';
import { NO_EDITS, nodeText, podText } from '../edits.ts';
import { amountText, useLabel } from './labels.ts';
import styles from './Picture.module.css';

type Values = Pick<FoundAttempt, 'requests' | 'weights'>;

interface Props {
  readonly found: FoundAttempt;
  readonly messageId: number;
  /** The nodes with the user's taints and labels. */
  readonly nodes: readonly AttemptNode[];
  readonly onResult: (result: FoundAttempt) => void;
}

function editedPod(found: FoundAttempt, { requests }: Values): string {
  const text = podText(found);
  return requestFields(text)
    .filter(({ resource }) => requests[resource] !== found.requests[resource])
    .reduce((edited, { path, resource }) => withField(edited, path, quantity(resource, requests[resource])), text);
}

async function decide({ found, messageId, nodes }: Omit<Props, 'onResult'>, values: Values): Promise<WhatIfAnswer> {
  const changes = changesOf(found.nodes, nodes);
  const edited = await Promise.all(
    [...new Set(changes.map(({ node }) => node))].map(async (name) => ({
      name,
      text: editedText(
        await nodeText(messageId, name),
        changes.filter(({ node }) => node === name),
      ),
    })),
  );
  return world.query({
    type: 'whatIf',
    messageId,
    edits: { ...NO_EDITS, pod: editedPod(found, values), nodes: edited, weights: values.weights },
  });
}

function ApplyChanges({ found, nodes }: Pick<Props, 'found' | 'nodes'>): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const [applied, setApplied] = useState('');
  const command = changesOf(found.nodes, nodes).map(commandOf).join('; ');
  const apply = (): void => {
    setApplied(command);
    showTerminal(true);
    import('../../../terminal/session.ts').then(
      ({ start }) => start(command),
      (error: unknown) => notify(reasonOf(error), { kind: 'problem' }),
    );
  };
  if (command === '') return <p className={styles['apply']}>{t('picture.toggleHint')}</p>;
  if (command === applied)
    return (
      <p className={styles['apply']} role="status">
        {t('picture.applied')}
      </p>
    );
  return (
    <p className={styles['apply']}>
      <code>{command}</code>
      <Button small look="outlined" data-testid="decision-apply" onClick={apply}>
        {t('picture.apply')}
      </Button>
    </p>
  );
}

export function WhatIf({ found, messageId, nodes, onResult }: Props): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const label = useLabel();
  const [values, setValues] = useState<Values>({ requests: found.requests, weights: found.weights });
  const [problem, setProblem] = useState('');
  useEffect(() => {
    let current = true;
    decide({ found, messageId, nodes }, values).then(
      ({ attempt, problems }) => {
        if (!current) return;
        setProblem(problems.map(({ field, message }) => `${field}: ${message}`).join(' '));
        if (attempt) onResult({ ...found, ...values, nodes, attempt });
      },
      (error: unknown) => setProblem(String(error)),
    );
    return () => {
      current = false;
    };
  }, [found, messageId, nodes, values, onResult]);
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
      {decidingScores(found.attempt).map(({ plugin, weight }) => (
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
      <ApplyChanges found={found} nodes={nodes} />
      {problem && <p role="alert">{problem}</p>}
    </fieldset>
  );
}
