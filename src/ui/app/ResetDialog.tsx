import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { hasBareMachines } from '../../base/bare-machines.ts';
import { memberCountOf } from '../../base/federation.ts';
import { POD_NETWORKS, podNetworkOf } from '../../base/pod-network.ts';
import { useLesson } from '../../lessons/state.ts';
import { type EtcdMembers, controlPlanesOf, etcdMembersOf } from '../../state/config.ts';
import { world } from '../../state/store.ts';
import { Button } from '../kit/Button.tsx';
import { Dialog } from '../kit/Dialog.tsx';
import { notify, reasonOf } from '../kit/notices.ts';
import type { FramePort } from '../actions/session/frame-port.ts';
import { FederationChoice } from './FederationChoice.tsx';
import styles from './ResetDialog.module.css';

const CHOICES = [
  [1, 'one'],
  [3, 'three'],
] as const;

/** Confirms a reset and asks for the control plane's topology and the pod network, which a lesson sets itself. */
export function ResetDialog({ port, onClose }: { readonly port: FramePort; readonly onClose: () => void }): React.JSX.Element {
  const { t } = useTranslation('shell');
  const isLesson = useLesson((state) => state.lesson !== undefined);
  const [chosen, choose] = useState<EtcdMembers>(etcdMembersOf(world.config));
  const [machines, setMachines] = useState(controlPlanesOf(world.config));
  const [network, setNetwork] = useState(podNetworkOf(world.config.options));
  const [memberClusters, setMemberClusters] = useState(memberCountOf(world.config.options));
  const canReplicate = memberClusters === 0 && !hasBareMachines(world.config.options);
  const isReplicated = canReplicate && machines === 3;
  const reset = (): void => {
    onClose();
    port.reset(isReplicated ? 1 : chosen, network, memberClusters, machines).then(
      () => notify(t('reset.done')),
      (error: unknown) => notify(reasonOf(error), { kind: 'problem' }),
    );
  };
  return (
    <Dialog
      open
      onClose={onClose}
      title={t('reset.title')}
      explain={t('reset.explain')}
      testId="reset-dialog"
      actions={
        <>
          <Button onClick={onClose}>{t('cancel')}</Button>
          <Button look="primary" data-testid="reset-confirm" onClick={reset}>
            {t('reset.confirm')}
          </Button>
        </>
      }
    >
      {!isLesson && <FederationChoice members={memberClusters} onChoose={setMemberClusters} />}
      {!isLesson && canReplicate && <OneOrThree of="machines" name="control-planes" value={machines} onChoose={setMachines} />}
      {!isLesson && !isReplicated && <OneOrThree of="members" name="etcd-members" value={chosen} onChoose={choose} />}
      {!isLesson && (
        <fieldset className={styles['choices']}>
          <legend>{t('reset.podNetwork')}</legend>
          {POD_NETWORKS.map((each) => (
            <label key={each} className={styles['choice']}>
              <input
                type="radio"
                name="pod-network"
                data-testid={`pod-network-${each}`}
                checked={network === each}
                onChange={() => setNetwork(each)}
              />
              <strong>{t(`reset.networks.${each}`)}</strong>
              <small>{t(`reset.networksHint.${each}`)}</small>
            </label>
          ))}
        </fieldset>
      )}
    </Dialog>
  );
}

interface OneOrThreeProps {
  readonly of: 'machines' | 'members';
  readonly name: string;
  readonly value: 1 | 3;
  readonly onChoose: (count: 1 | 3) => void;
}

function OneOrThree({ of, name, value, onChoose }: OneOrThreeProps): React.JSX.Element {
  const { t } = useTranslation('shell');
  return (
    <fieldset className={styles['choices']}>
      <legend>{t(of === 'machines' ? 'reset.machines' : 'reset.etcd')}</legend>
      {CHOICES.map(([count, word]) => (
        <label key={count} className={styles['choice']}>
          <input type="radio" name={name} data-testid={`${name}-${count}`} checked={value === count} onChange={() => onChoose(count)} />
          <strong>{t(`reset.members.${word}`)}</strong>
          <small>{t(`reset.${of}Hint.${word}`)}</small>
        </label>
      ))}
    </fieldset>
  );
}
