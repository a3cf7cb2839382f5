import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { hasBareMachines } from '#lib/kubernetes/bare-machines.ts';
import { memberCountOf } from '#lib/kubernetes/federation.ts';
import { POD_NETWORKS, podNetworkOf } from '#lib/kubernetes/pod-network.ts';
import { useLesson } from '#app/lessons/state.ts';
import { type EtcdMembers, controlPlanesOf, etcdMembersOf } from '#app/state/config.ts';
import { world } from '#app/state/store.ts';
import { Button } from '../kit/Button.tsx';
import { Dialog } from '../kit/Dialog.tsx';
import { notify, reasonOf } from '../kit/notices.ts';
import type { FramePort } from '../actions/session/frame-port.ts';
import styles from './ResetDialog.module.css';

const COUNTS = [1, 3] as const;
const WORDS = { 1: 'one', 3: 'three' } as const;
const SHAPES = ['single', 'federation'] as const;

interface ChoicesProps<T> {
  readonly legend: string;
  readonly name: string;
  readonly options: readonly T[];
  /** Returns an option's label and its hint. */
  readonly describe: (option: T) => readonly [string, string];
  readonly value: T;
  readonly onChoose: (option: T) => void;
}

function Choices<T extends string | number>({ legend, name, options, describe, value, onChoose }: ChoicesProps<T>): React.JSX.Element {
  return (
    <fieldset className={styles['choices']}>
      <legend>{legend}</legend>
      {options.map((option) => (
        <label key={option} className={styles['choice']}>
          <input type="radio" name={name} data-testid={`${name}-${option}`} checked={value === option} onChange={() => onChoose(option)} />
          <strong>{describe(option)[0]}</strong>
          <small>{describe(option)[1]}</small>
        </label>
      ))}
    </fieldset>
  );
}

/** Confirms a reset and asks for the control plane's topology and the pod network, which a lesson sets itself. */
export function ResetDialog({ port, onClose }: { readonly port: FramePort; readonly onClose: () => void }): React.JSX.Element {
  const { t } = useTranslation(['reset', 'shell']);
  const isLesson = useLesson((state) => state.lesson !== undefined);
  const [chosen, choose] = useState<EtcdMembers>(etcdMembersOf(world.config));
  const [machines, setMachines] = useState(controlPlanesOf(world.config));
  const [network, setNetwork] = useState(podNetworkOf(world.config.options));
  const [memberClusters, setMemberClusters] = useState(memberCountOf(world.config.options));
  // Bare machines have no control plane that could be replicated or join a federation.
  const isBare = hasBareMachines(world.config.options);
  const canReplicate = memberClusters === 0 && !isBare;
  const isReplicated = canReplicate && machines === 3;
  const reset = (): void => {
    onClose();
    port.reset(isReplicated ? 1 : chosen, network, memberClusters, machines).then(
      () => notify(t('done')),
      (error: unknown) => notify(reasonOf(error), { kind: 'problem' }),
    );
  };
  const counts = (of: 'machines' | 'members'): Pick<ChoicesProps<1 | 3>, 'options' | 'describe'> => ({
    options: COUNTS,
    describe: (count) => [t(`members.${WORDS[count]}`), t(`${of}Hint.${WORDS[count]}`)],
  });
  return (
    <Dialog
      open
      onClose={onClose}
      title={t('title')}
      explain={t('explain')}
      testId="reset-dialog"
      actions={
        <>
          <Button onClick={onClose}>{t('shell:cancel')}</Button>
          <Button look="primary" data-testid="reset-confirm" onClick={reset}>
            {t('confirm')}
          </Button>
        </>
      }
    >
      {!isLesson && !isBare && (
        <Choices
          legend={t('clusters')}
          name="clusters"
          options={SHAPES}
          describe={(shape) => [t(`shapes.${shape}`), t(`shapesHint.${shape}`)]}
          value={memberClusters > 0 ? 'federation' : 'single'}
          onChoose={(shape) => setMemberClusters(shape === 'single' ? 0 : 3)}
        />
      )}
      {!isLesson && canReplicate && (
        <Choices legend={t('machines')} name="control-planes" {...counts('machines')} value={machines} onChoose={setMachines} />
      )}
      {!isLesson && !isReplicated && (
        <Choices legend={t('etcd')} name="etcd-members" {...counts('members')} value={chosen} onChoose={choose} />
      )}
      {!isLesson && (
        <Choices
          legend={t('podNetwork')}
          name="pod-network"
          options={POD_NETWORKS}
          describe={(each) => [t(`networks.${each}`), t(`networksHint.${each}`)]}
          value={network}
          onChoose={setNetwork}
        />
      )}
    </Dialog>
  );
}
