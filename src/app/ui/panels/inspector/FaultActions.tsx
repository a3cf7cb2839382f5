import { useTranslation } from 'react-i18next';
import { kindOf } from '#lib/kubernetes/actor-id.ts';
import { isInSeat, takeActionFor } from '#app/state/seat.ts';
import { useWorld } from '#app/state/store.ts';
import { Button, type ButtonProps } from '../../kit/Button.tsx';
import { useInject } from '../../actions/useInject.ts';
import styles from '../../diagram/explanation/Details.module.css';
import type { Fault } from '../../actions/session/frame-port.ts';
import { takeSeat } from '../../actions/take-seat.ts';
import { linkFault } from '../../actions/faults.ts';

const SERVER = 'kube-apiserver';
/** The components whose link to the API server can be cut from the inspector. */
const CUTTABLE = /^(etcd|kube-scheduler|kube-controller-manager|kubelet)(\/.+)?$/;

/** Renders nothing for a cluster that takes no faults, such as a real one. */
function FaultButton({ fault, ...button }: ButtonProps & { readonly fault: Fault }): React.ReactNode {
  const inject = useInject();
  return inject && <Button small look="outlined" icon="fault" {...button} onClick={() => inject(fault)} />;
}

/** Offers the seat of an actor that has one. `name` tells the actor from the thing that the inspector shows. */
function TakeSeatButton({ actor, name }: { readonly actor: string; readonly name?: string }): React.ReactNode {
  const { t } = useTranslation('faults');
  const action = takeActionFor(actor);
  const isTaken = useWorld(({ model }) => isInSeat(model, action?.parts[0], action?.node));
  const isSimulated = useInject() !== undefined;
  if (!action || isTaken || !isSimulated) return undefined;

  return (
    <Button small look="outlined" hint={t('takeSeatHint')} data-testid="take-seat" onClick={() => void takeSeat(action)}>
      {t('takeSeat')}
      {name && ` (${name})`}
    </Button>
  );
}

/** The fault and repair actions for a node. */
export function NodeFaults({ node }: { readonly node: string }): React.JSX.Element | null {
  const { t } = useTranslation('faults');
  const canInject = useInject() !== undefined;
  const up = useWorld((state) => state.model.nodes.get(node)?.up);
  const hasKubelet = useWorld((state) => state.model.nodes.get(node)?.stopped.includes('kubelet') === false);
  if (!canInject || up === undefined) return null;
  return (
    <p className={styles['actions']}>
      {up && hasKubelet && <TakeSeatButton actor={`kubelet/${node}`} name="kubelet" />}
      <FaultButton data-testid="node-power" fault={{ type: up ? 'nodeStop' : 'nodeStart', node }}>
        {t(up ? 'stopThis' : 'startThis')}
      </FaultButton>
      {up && (
        <FaultButton
          data-testid="kubelet-power"
          {...(hasKubelet && { hint: t('stopKubeletHint') })}
          fault={{ type: hasKubelet ? 'kubeletStop' : 'kubeletStart', node }}
        >
          {t(hasKubelet ? 'stopThisKubelet' : 'startThisKubelet')}
        </FaultButton>
      )}
      <LinkFault actor={`kubelet/${node}`} />
      <FaultButton icon="trash" data-testid="node-remove" fault={{ type: 'nodeRemove', node }}>
        {t('removeThis')}
      </FaultButton>
    </p>
  );
}

/** The fault and repair actions for a control plane component. */
export function ComponentFaults({ actor }: { readonly actor: string }): React.JSX.Element | null {
  const { t } = useTranslation('faults');
  const stopped = useWorld(({ model }) => model.facts.parts.find(({ id }) => id === actor)?.stopped);
  const isPart = stopped !== undefined;
  const isCuttable = CUTTABLE.test(actor) && (isPart || kindOf(actor) === 'kubelet');
  if (!isPart && !isCuttable && !takeActionFor(actor)) return null;
  return (
    <p className={styles['actions']}>
      {!stopped && <TakeSeatButton actor={actor} />}
      {isPart && (
        <FaultButton data-testid="component-power" fault={{ type: stopped ? 'componentStart' : 'componentStop', component: actor }}>
          {t(stopped ? 'startThisComponent' : 'stopThisComponent')}
        </FaultButton>
      )}
      {isCuttable && <LinkFault actor={actor} />}
    </p>
  );
}

function LinkFault({ actor }: { readonly actor: string }): React.JSX.Element {
  const { t } = useTranslation('faults');
  const cut = useWorld((state) =>
    state.model.facts.faults.some((fault) => fault.cut && [fault.a, fault.b].includes(actor) && [fault.a, fault.b].includes(SERVER)),
  );
  return (
    <FaultButton data-testid="link-fault" fault={linkFault(SERVER, actor, !cut)}>
      {t(cut ? 'mendThis' : 'cutThis')}
    </FaultButton>
  );
}

export function KillContainer(target: Readonly<Record<'namespace' | 'pod' | 'container', string>>): React.JSX.Element {
  const { t } = useTranslation('faults');
  return (
    <FaultButton data-testid={`kill-${target.container}`} hint={t('killThisHint')} fault={{ type: 'containerKill', ...target }}>
      {t('killThis')}
    </FaultButton>
  );
}
