import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useLesson } from '../../lessons/state.ts';
import type { EtcdMembers } from '../../state/config.ts';
import { Button } from '../shared/Button.tsx';
import { Dialog } from '../shared/Dialog.tsx';
import { useLive } from '../shared/live.ts';
import { notify, reasonOf } from '../shared/notices.ts';
import type { ShellPort } from './contract.ts';
import styles from './ResetDialog.module.css';

const CHOICES = [
  [1, 'one'],
  [3, 'three'],
] as const;

/** Asks before the cluster starts over, and how many members etcd is to have; a lesson has its own cluster. */
export function ResetDialog({ port, onClose }: { readonly port: ShellPort; readonly onClose: () => void }): React.JSX.Element {
  const { t } = useTranslation('shell');
  const isLesson = useLesson((state) => state.lesson !== undefined);
  const { parts } = useLive(port.faults);
  const [chosen, choose] = useState<EtcdMembers>(parts.some(({ id }) => id === 'etcd') ? 1 : 3);
  const reset = (): void => {
    onClose();
    port.reset(chosen).then(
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
      {!isLesson && (
        <fieldset className={styles['choices']}>
          <legend>{t('reset.etcd')}</legend>
          {CHOICES.map(([count, word]) => (
            <label key={count} className={styles['choice']}>
              <input
                type="radio"
                name="etcd-members"
                data-testid={`etcd-members-${count}`}
                checked={chosen === count}
                onChange={() => choose(count)}
              />
              <strong>{t(`reset.members.${word}`)}</strong>
              <small>{t(`reset.membersHint.${word}`)}</small>
            </label>
          ))}
        </fieldset>
      )}
    </Dialog>
  );
}
