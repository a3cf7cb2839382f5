import { useTranslation } from 'react-i18next';
import { kindOf } from '../../../base/actor-id.ts';
import { useWorld } from '../../../state/store.ts';
import { Button } from '../../kit/Button.tsx';
import { useInject } from '../../actions/useInject.ts';
import styles from '../../diagram/explanation/Details.module.css';
import { linkFault } from '../../actions/faults.ts';

const SERVER = 'kube-apiserver';
/** The components whose link to the API server can be cut from the inspector. */
const CUTTABLE = /^(etcd|kube-scheduler|kube-controller-manager|kubelet)(\/.+)?$/;

/** The fault and repair actions for a node. */
export function NodeFaults({ node }: { readonly node: string }): React.JSX.Element | null {
  const { t } = useTranslation('faults');
  const inject = useInject();
  const up = useWorld((state) => state.model.nodes.get(node)?.up);
  const hasKubelet = useWorld((state) => state.model.nodes.get(node)?.stopped.includes('kubelet') === false);
  if (!inject || up === undefined) return null;
  return (
    <p className={styles['actions']}>
      <Button
        small
        look="outlined"
        icon="fault"
        data-testid="node-power"
        onClick={() => inject({ type: up ? 'nodeStop' : 'nodeStart', node })}
      >
        {up ? t('stopThis') : t('startThis')}
      </Button>
      {up && (
        <Button
          small
          look="outlined"
          icon="fault"
          data-testid="kubelet-power"
          {...(hasKubelet && { hint: t('stopKubeletHint') })}
          onClick={() => inject({ type: hasKubelet ? 'kubeletStop' : 'kubeletStart', node })}
        >
          {hasKubelet ? t('stopThisKubelet') : t('startThisKubelet')}
        </Button>
      )}
      <LinkFault actor={`kubelet/${node}`} />
      <Button small look="outlined" icon="trash" data-testid="node-remove" onClick={() => inject({ type: 'nodeRemove', node })}>
        {t('removeThis')}
      </Button>
    </p>
  );
}

/** The fault and repair actions for a control plane component. */
export function ComponentFaults({ actor }: { readonly actor: string }): React.JSX.Element | null {
  const isPart = useWorld(({ model }) => model.facts.parts.some(({ id }) => id === actor));
  const isCuttable = CUTTABLE.test(actor) && (isPart || kindOf(actor) === 'kubelet');
  if (!isPart && !isCuttable) return null;
  return (
    <p className={styles['actions']}>
      {isPart && <ComponentPower actor={actor} />}
      {isCuttable && <LinkFault actor={actor} />}
    </p>
  );
}

/** Ends a component's process or starts it again. */
function ComponentPower({ actor }: { readonly actor: string }): React.JSX.Element | null {
  const { t } = useTranslation('faults');
  const inject = useInject();
  const stopped = useWorld(({ model }) => model.facts.parts.find(({ id }) => id === actor)?.stopped);
  if (!inject) return null;
  return (
    <Button
      small
      look="outlined"
      icon="fault"
      data-testid="component-power"
      onClick={() => inject({ type: stopped ? 'componentStart' : 'componentStop', component: actor })}
    >
      {stopped ? t('startThisComponent') : t('stopThisComponent')}
    </Button>
  );
}

function LinkFault({ actor }: { readonly actor: string }): React.JSX.Element | null {
  const { t } = useTranslation('faults');
  const inject = useInject();
  const cut = useWorld((state) =>
    state.model.facts.faults.some((fault) => fault.cut && [fault.a, fault.b].includes(actor) && [fault.a, fault.b].includes(SERVER)),
  );
  if (!inject) return null;
  return (
    <Button small look="outlined" icon="fault" data-testid="link-fault" onClick={() => inject(linkFault(SERVER, actor, !cut))}>
      {cut ? t('mendThis') : t('cutThis')}
    </Button>
  );
}

export function KillContainer({
  namespace,
  pod,
  container,
}: {
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
}): React.JSX.Element | null {
  const { t } = useTranslation('faults');
  const inject = useInject();
  if (!inject) return null;
  return (
    <Button
      small
      look="outlined"
      icon="fault"
      data-testid={`kill-${container}`}
      hint={t('killThisHint')}
      onClick={() => inject({ type: 'containerKill', namespace, pod, container })}
    >
      {t('killThis')}
    </Button>
  );
}
