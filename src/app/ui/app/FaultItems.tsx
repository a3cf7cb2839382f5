// The items of the Faults menu.
import { type ComponentProps, type ReactNode, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { kindOf } from '#lib/kubernetes/actor-id.ts';
import { useLive } from '../kit/live.ts';
import { MenuHeading, MenuItem, MenuLine, MenuSwitch, SubMenu } from '../kit/Menu.tsx';
import type { Fault, FaultTargets, FramePort } from '../actions/session/frame-port.ts';
import { useInject } from '../actions/useInject.ts';
import { anotherNode, etcdDelay, linkFault, partName } from '../actions/faults.ts';
import { MACHINE, machineOf } from '#lib/kubernetes/control-plane.ts';
import { stopChaos, useChaos } from '#app/state/chaos-switch.ts';
import { notify, reasonOf } from '../kit/notices.ts';

/** Limits the targets in the menu, because longer lists are easier to browse on the stage. */
const MAX_TARGETS = 12;
const ETCD_DELAYS_MS = [0, 50, 250, 1_000] as const;

function FaultItem({ fault, ...item }: { readonly fault: Fault } & Omit<ComponentProps<typeof MenuItem>, 'onSelect'>): React.JSX.Element {
  const inject = useInject();
  return <MenuItem {...item} onSelect={() => inject?.(fault)} />;
}

interface TargetsProps {
  readonly label: string;
  readonly empty: string;
  readonly testId: string;
  readonly children: readonly ReactNode[];
}

function Targets({ label, empty, testId, children }: TargetsProps): React.JSX.Element {
  const { t } = useTranslation('faults');
  return (
    <SubMenu label={label} testId={testId}>
      {children.length === 0 && <MenuHeading>{empty}</MenuHeading>}
      {children.slice(0, MAX_TARGETS)}
      {children.length > MAX_TARGETS && <MenuHeading>{t('moreThanShown', { count: children.length - MAX_TARGETS })}</MenuHeading>}
    </SubMenu>
  );
}

const target = (words: string, fault: Fault): ReactNode => (
  <FaultItem key={words} fault={fault}>
    {words}
  </FaultItem>
);

/** The containers of one pod, fetched when the menu shows them. */
function PodContainers({ port, pod }: { readonly port: FramePort; readonly pod: FaultTargets['pods'][number] }): ReactNode {
  const { namespace, name } = pod;
  const [containers, setContainers] = useState<readonly string[]>([]);
  useEffect(() => void port.containersOf(namespace, name).then(setContainers, () => undefined), [port, namespace, name]);
  return containers.map((container) => target(`${name} · ${container}`, { type: 'containerKill', namespace, pod: name, container }));
}

const NODE_FAULTS = [
  ['nodeStop', 'stopNode', 'noNodes', 'fault-stop-node'],
  ['nodeStart', 'startNode', 'noStopped', 'fault-start-node'],
  ['kubeletStop', 'stopKubelet', 'noKubelets', 'fault-stop-kubelet'],
  ['kubeletStart', 'startKubelet', 'noStoppedKubelet', 'fault-start-kubelet'],
] as const;

/** The fault actions for machines and their kubelets. */
function NodeItems({ nodes }: Pick<FaultTargets, 'nodes'>): ReactNode {
  const { t } = useTranslation('faults');
  const running = nodes.filter(({ stopped }) => !stopped);
  const targets = {
    nodeStop: running,
    nodeStart: nodes.filter(({ stopped }) => stopped),
    kubeletStop: running.filter(({ hasKubelet }) => hasKubelet),
    kubeletStart: running.filter(({ hasKubelet }) => !hasKubelet),
  };
  return NODE_FAULTS.map(([type, label, empty, testId]) => (
    <Targets key={type} label={t(label)} empty={t(empty)} testId={testId}>
      {targets[type].map(({ name }) => target(name, { type, node: name }))}
    </Targets>
  ));
}

/** The fault actions for the control plane components and each node's kube-proxy. */
function ComponentItems({ parts }: Pick<FaultTargets, 'parts'>): React.JSX.Element {
  const { t } = useTranslation('faults');
  const machines = parts.filter(({ id }) => kindOf(id) === MACHINE);
  const components = parts.filter(
    ({ id }) => kindOf(id) !== MACHINE && !machines.some((each) => each.stopped && each.id === machineOf(id)),
  );
  const itemsFor = (type: 'componentStop' | 'componentStart'): readonly ReactNode[] =>
    components
      .filter(({ stopped }) => stopped === (type === 'componentStart'))
      .map(({ id }) => target(kindOf(id) === 'etcd' ? partName(id) : id, { type, component: id }));
  const switches = machines.map(({ id, stopped }) =>
    target(t(stopped ? 'machineOn' : 'machineOff', { name: partName(id) }), {
      type: stopped ? 'componentStart' : 'componentStop',
      component: id,
    }),
  );
  return (
    <>
      {switches.length > 0 && (
        <Targets label={t('machinePower')} empty="" testId="fault-machine-power">
          {switches}
        </Targets>
      )}
      <Targets label={t('stopComponent')} empty={t('noComponents')} testId="fault-stop-component">
        {itemsFor('componentStop')}
      </Targets>
      <Targets label={t('startComponent')} empty={t('noStoppedComponent')} testId="fault-start-component">
        {itemsFor('componentStart')}
      </Targets>
    </>
  );
}

function ChaosSwitch(): React.JSX.Element {
  const { t } = useTranslation('faults');
  const isOn = useChaos((state) => state.isOn);
  const start = (): void =>
    void import('#app/state/chaos.ts').then(
      ({ startChaos }) => startChaos(),
      (error: unknown) => notify(reasonOf(error), { kind: 'problem' }),
    );
  return (
    <MenuSwitch checked={isOn} testId="chaos" onChange={isOn ? stopChaos : start}>
      {t('chaos')}
    </MenuSwitch>
  );
}

export function FaultItems({ port }: { readonly port: FramePort }): React.JSX.Element {
  const { t } = useTranslation('faults');
  const { nodes, parts, pods, links, etcdDelayMs } = useLive(port.faults);
  const inject = useInject();
  const linkItems = (cut: boolean): readonly ReactNode[] =>
    links.filter((link) => link.cut !== cut).map(({ from, to }) => target(t('link', { from, to }), linkFault(from, to, cut)));
  return (
    <>
      <NodeItems nodes={nodes} />
      <ComponentItems parts={parts} />
      <Targets label={t('killContainer')} empty={t('noContainers')} testId="fault-kill-container">
        {pods.map((pod) => (
          <PodContainers key={`${pod.namespace}/${pod.name}`} port={port} pod={pod} />
        ))}
      </Targets>
      <Targets label={t('cutLink')} empty={t('noLinks')} testId="fault-cut-link">
        {linkItems(true)}
      </Targets>
      <Targets label={t('mendLink')} empty={t('allLinksWhole')} testId="fault-mend-link">
        {linkItems(false)}
      </Targets>
      <SubMenu label={t('slowEtcd')} testId="fault-slow-etcd">
        {ETCD_DELAYS_MS.map((delayMs) => (
          <FaultItem key={delayMs} icon={etcdDelayMs === delayMs ? 'check' : undefined} fault={etcdDelay(delayMs)}>
            {delayMs === 0 ? t('etcdNormal') : t('slowEtcdBy', { ms: delayMs })}
          </FaultItem>
        ))}
      </SubMenu>
      <MenuLine />
      <MenuItem icon="add" testId="fault-add-node" onSelect={() => inject?.(anotherNode())}>
        {t('addNode')}
      </MenuItem>
      <ChaosSwitch />
    </>
  );
}
