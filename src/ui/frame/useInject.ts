import { useTranslation } from 'react-i18next';
import { instanceOf } from '../../base/actor-id.ts';
import { usePorts } from '../ports.ts';
import { notify, reasonOf } from '../shared/notices.ts';
import type { Fault } from './contract.ts';

function useDoneText(): (fault: Fault) => string {
  const { t } = useTranslation('faults');
  return (fault) => {
    switch (fault.kind) {
      case 'addNode':
        return t('done.addNode');
      case 'stopNode':
      case 'startNode':
      case 'stopKubelet':
      case 'startKubelet':
      case 'removeImage':
      case 'restoreImage':
        return t(`done.${fault.kind}`, { name: fault.name });
      case 'stopComponent':
      case 'startComponent':
        return t(`done.${fault.kind}`, { name: instanceOf(fault.name) || fault.name });
      case 'killContainer':
        return t('done.killContainer', { pod: fault.pod, container: fault.container });
      case 'cutLink':
      case 'mendLink':
        return t(`done.${fault.kind}`, { from: fault.from, to: fault.to });
      case 'slowEtcd':
        return fault.delayMs === 0 ? t('done.normalEtcd') : t('done.slowEtcd', { ms: fault.delayMs });
    }
  };
}

/** Returns a function that injects or repairs a fault and shows a notice with Undo. Undefined until the control plane runs. */
export function useInject(): ((fault: Fault) => void) | undefined {
  const port = usePorts((ports) => ports.shell);
  const doneText = useDoneText();
  if (port === undefined) return undefined;
  return (fault) => {
    port.inject(fault).then(
      () => notify(doneText(fault)),
      (error: unknown) => notify(reasonOf(error), { kind: 'problem' }),
    );
  };
}
