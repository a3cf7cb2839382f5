import { useTranslation } from 'react-i18next';
import type { PodParts, ProcessPart } from '#protocol/index.ts';
import { Note } from '../Card.tsx';
import { KindIcon } from '../icons.tsx';
import styles from './PodParts.module.css';

interface ProcessesProps {
  readonly processes: readonly ProcessPart[];
  readonly showsIds: boolean;
}

const sharesProcesses = ({ containers }: PodParts): boolean =>
  containers.some(({ processes }) => processes.length > 0 && processes.every(({ pid }) => pid !== 1));

/** Process IDs say something only where a zombie is left, or where a container does not have its own PID 1. */
export function hasTellingIds(parts: PodParts): boolean {
  return sharesProcesses(parts) || parts.containers.some(({ processes }) => processes.some(({ state }) => state === 'Z'));
}

/** The processes of one container, with their IDs as the container sees them. */
export function Processes({ processes, showsIds }: ProcessesProps): React.JSX.Element {
  const { t } = useTranslation('cluster');
  return (
    <span className={styles['processes']}>
      {processes.map(({ pid, name, state }) => (
        <span key={pid} className={styles['process']} data-testid={`process-${name}`} data-state={state}>
          {showsIds && <span>PID {pid}</span>} <code>{name}</code> {state === 'Z' && <b>{t('pod.zombie')}</b>}
        </span>
      ))}
    </span>
  );
}

/** A container's main process, between the two IDs by which it is known. */
export function ProcessIds({ process: { name, pid, hostPid } }: { readonly process: ProcessPart }): React.JSX.Element {
  const { t } = useTranslation('cluster');
  return (
    <span className={styles['processIds']} data-testid={`process-${name}`}>
      <code>{name}</code>
      <span data-testid="inner-pid">{t('pod.innerPid', { pid })}</span>
      <span data-testid="host-pid">{t('pod.hostPid', { pid: hostPid })}</span>
    </span>
  );
}

/** The container that holds the pod's network, in the line of the pod's address. */
export function PauseContainer({ parts }: { readonly parts: PodParts }): React.JSX.Element {
  const { t } = useTranslation('cluster');
  return (
    <>
      <span className={styles['title']}>
        <KindIcon kind="Container" />
        <b>pause</b>
        <Note>{t('pod.addedByKubernetes')}</Note>
      </span>
      {hasTellingIds(parts) && <Processes processes={parts.pauseProcesses} showsIds />}
      {sharesProcesses(parts) && <b>{t('pod.collects')}</b>}
      {parts.sandboxAttempt > 0 && !hasTellingIds(parts) && <Note tone="bad">{t('pod.newSandbox')}</Note>}
      {!sharesProcesses(parts) && <span className={styles['holds']}>{t('pod.holdsNetwork')}</span>}
    </>
  );
}
