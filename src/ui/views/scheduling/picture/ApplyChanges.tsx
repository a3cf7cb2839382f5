// "Apply this": makes the changes of a what-if in the real cluster.
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { FoundAttempt } from '../../../../protocol/index.ts';
import { useWorld, world } from '../../../../state/store.ts';
import { manifestWithRequests, requestCommand, withWeights } from '../../../../view/scheduling/apply.ts';
import { runningConfiguration } from '../../../../view/scheduling/configuration.ts';
import { changesOf, commandOf } from '../../../../view/scheduling/scene-edits.ts';
import { activeFile, flushEdits, showFile, useFiles } from '../../../actions/files/files.ts';
import { showTerminalBeside } from '../../../actions/layout.ts';
import { takeFailure } from '../../../actions/session/failures.ts';
import { Button } from '../../../kit/Button.tsx';
import { notify, reasonOf } from '../../../kit/notices.ts';
import type { Values, WhatIf } from './useWhatIf.ts';
import styles from './Picture.module.css';

interface Plan {
  readonly weights: FoundAttempt['weights'];
  /** Node changes come first, so that they are in effect when the pod is recreated. */
  readonly commands: readonly string[];
  /** The requests changed, but the pod's owner does not allow that. */
  readonly immutable: boolean;
}

function planOf(found: FoundAttempt, { requests, weights, nodes }: Values, file: string): Plan {
  const resized = requests.cpu !== found.requests.cpu || requests.memory !== found.requests.memory;
  const command = resized ? requestCommand(found, requests, file) : undefined;
  return {
    weights: Object.fromEntries(Object.entries(weights).filter(([plugin, weight]) => weight !== found.weights[plugin])),
    commands: [...changesOf(found.nodes, nodes).map(commandOf), ...(command ? [command] : [])],
    immutable: resized && !command,
  };
}

const fileNameOf = ({ pod }: FoundAttempt): string => `${pod.metadata.name}-what-if.yaml`;

/** Opens the manifest that recreates a bare pod. Returns its file name, which is numbered if the usual one is taken. */
function openManifest(found: FoundAttempt, { requests }: Values): string {
  const text = manifestWithRequests(found, requests);
  if (text === undefined || found.pod.metadata.ownerReferences?.some(({ controller }) => controller)) return '';
  flushEdits();
  showFile(fileNameOf(found), text);
  return activeFile(useFiles.getState())?.name ?? '';
}

async function apply(found: FoundAttempt, values: Values): Promise<void> {
  const { weights, commands } = planOf(found, values, openManifest(found, values));
  if (Object.keys(weights).length > 0) {
    const { inputs, position } = useWorld.getState().model;
    const yaml = withWeights(runningConfiguration(inputs, position), found.profile, weights);
    if (!(await world.input({ type: 'schedulerConfigure', yaml }))) throw new Error(takeFailure());
  }
  if (commands.length === 0) return;
  showTerminalBeside();
  (await import('../../../actions/terminal/session.ts')).start(commands.join('; '));
}

export function ApplyChanges({ found, whatIf }: { readonly found: FoundAttempt; readonly whatIf: WhatIf }): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const [applied, setApplied] = useState<Values>();
  const { values, problem, resize } = whatIf;
  const { weights, commands, immutable } = planOf(found, values, fileNameOf(found));
  const configuration = Object.entries(weights).map(([plugin, weight]) => t('picture.configure', { plugin, weight }));
  const summary = [...configuration, ...commands].join('; ');
  const run = (): void => {
    apply(found, values).then(
      () => setApplied(values),
      (error: unknown) => notify(reasonOf(error), { kind: 'problem' }),
    );
  };
  const hint = immutable ? t('picture.immutable') : t(resize ? 'picture.dragHint' : 'picture.toggleHint');
  const note = problem || (applied === values ? t(commands.length > 0 ? 'picture.applied' : 'picture.configured') : summary ? '' : hint);
  return (
    <div className={styles['apply']}>
      <span role="status">{note}</span>
      {!note && (
        <>
          <code title={summary}>{immutable ? `${hint} ${summary}` : summary}</code>
          <Button small look="primary" data-testid="decision-apply" onClick={run}>
            {t('picture.apply')}
          </Button>
        </>
      )}
    </div>
  );
}
