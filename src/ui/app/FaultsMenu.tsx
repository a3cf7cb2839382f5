import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { kindOf } from '../../base/actor-id.ts';
import { Button } from '../kit/Button.tsx';
import { useLive } from '../kit/live.ts';
import { Menu, MenuHeading, MenuItem, MenuLine, MenuSwitch, SubMenu } from '../kit/Menu.tsx';
import type { Fault, FaultTargets, FramePort } from '../actions/session/frame-port.ts';
import { useInject } from '../actions/useInject.ts';
import { anotherNode, etcdDelay, linkFault, partName } from '../actions/faults.ts';
import { MACHINE, machineOf } from '../../base/control-plane.ts';
import { stopChaos, useChaos } from '../../state/chaos-switch.ts';
import { notify, reasonOf } from '../kit/notices.ts';

/** Limits the targets in the menu, because longer lists are easier to browse on the stage. */
const MAX_TARGETS = 12;
const ETCD_DELAYS_MS = [50, 250, 1_000] as const;

interface TargetItem {
  readonly key: string;
  readonly words: string;
  readonly fault: Fault;
}

function Targets({
  label,
  empty,
  items,
  testId,
  onPick,
}: {
  readonly label: string;
  readonly empty: string;
  readonly items: readonly TargetItem[];
  readonly testId: string;
  readonly onPick: (fault: Fault) => void;
}): React.JSX.Element {
  const { t } = useTranslation('faults');
  return (
    <SubMenu label={label} testId={testId}>
      {items.length === 0 && <MenuHeading>{empty}</MenuHeading>}
      {items.slice(0, MAX_TARGETS).map((item) => (
        <MenuItem key={item.key} onSelect={() => onPick(item.fault)}>
          {item.words}
        </MenuItem>
      ))}
      {items.length > MAX_TARGETS && <MenuHeading>{t('moreThanShown', { count: items.length - MAX_TARGETS })}</MenuHeading>}
    </SubMenu>
  );
}

/** The containers of one pod, fetched when the menu shows them. */
function PodContainers({
  port,
  pod,
  onPick,
}: {
  readonly port: FramePort;
  readonly pod: FaultTargets['pods'][number];
  readonly onPick: (fault: Fault) => void;
}): React.JSX.Element {
  const { namespace, name } = pod;
  const [containers, setContainers] = useState<readonly string[]>([]);
  useEffect(() => {
    let current = true;
    port.containersOf(namespace, name).then(
      (names) => {
        if (current) setContainers(names);
      },
      () => undefined,
    );
    return () => {
      current = false;
    };
  }, [port, namespace, name]);
  return (
    <>
      {containers.map((container) => (
        <MenuItem
          key={container}
          onSelect={() => onPick({ type: 'containerKill', namespace, pod: name, container })}
        >{`${name} · ${container}`}</MenuItem>
      ))}
    </>
  );
}

/** The fault actions for machines and their kubelets. */
function NodeItems({
  nodes,
  onPick,
}: {
  readonly nodes: FaultTargets['nodes'];
  readonly onPick: (fault: Fault) => void;
}): React.JSX.Element {
  const { t } = useTranslation('faults');
  const node =
    (type: 'nodeStop' | 'nodeStart' | 'kubeletStop' | 'kubeletStart') =>
    ({ name }: { name: string }): TargetItem => ({ key: name, words: name, fault: { type, node: name } });
  return (
    <>
      <Targets
        label={t('stopNode')}
        empty={t('noNodes')}
        testId="fault-stop-node"
        items={nodes.filter((n) => !n.stopped).map(node('nodeStop'))}
        onPick={onPick}
      />
      <Targets
        label={t('startNode')}
        empty={t('noStopped')}
        testId="fault-start-node"
        items={nodes.filter((n) => n.stopped).map(node('nodeStart'))}
        onPick={onPick}
      />
      <Targets
        label={t('stopKubelet')}
        empty={t('noKubelets')}
        testId="fault-stop-kubelet"
        items={nodes.filter((n) => !n.stopped && n.hasKubelet).map(node('kubeletStop'))}
        onPick={onPick}
      />
      <Targets
        label={t('startKubelet')}
        empty={t('noStoppedKubelet')}
        testId="fault-start-kubelet"
        items={nodes.filter((n) => !n.stopped && !n.hasKubelet).map(node('kubeletStart'))}
        onPick={onPick}
      />
    </>
  );
}

/** The fault actions for the control plane components and each node's kube-proxy. */
function ComponentItems({
  parts,
  onPick,
}: {
  readonly parts: FaultTargets['parts'];
  readonly onPick: (fault: Fault) => void;
}): React.JSX.Element {
  const { t } = useTranslation('faults');
  const machines = parts.filter(({ id }) => kindOf(id) === MACHINE);
  const components = parts.filter(
    ({ id }) => kindOf(id) !== MACHINE && !machines.some((each) => each.stopped && each.id === machineOf(id)),
  );
  const itemsFor = (type: 'componentStop' | 'componentStart'): readonly TargetItem[] =>
    components
      .filter(({ stopped }) => stopped === (type === 'componentStart'))
      .map(({ id }) => ({ key: id, words: kindOf(id) === 'etcd' ? partName(id) : id, fault: { type, component: id } }));
  const switches = machines.map(({ id, stopped }): TargetItem => ({
    key: id,
    words: t(stopped ? 'machineOn' : 'machineOff', { name: partName(id) }),
    fault: { type: stopped ? 'componentStart' : 'componentStop', component: id },
  }));
  return (
    <>
      {switches.length > 0 && <Targets label={t('machinePower')} empty="" testId="fault-machine-power" items={switches} onPick={onPick} />}
      <Targets
        label={t('stopComponent')}
        empty={t('noComponents')}
        testId="fault-stop-component"
        items={itemsFor('componentStop')}
        onPick={onPick}
      />
      <Targets
        label={t('startComponent')}
        empty={t('noStoppedComponent')}
        testId="fault-start-component"
        items={itemsFor('componentStart')}
        onPick={onPick}
      />
    </>
  );
}

function ChaosSwitch(): React.JSX.Element {
  const { t } = useTranslation('faults');
  const isOn = useChaos((state) => state.isOn);
  const start = (): void =>
    void import('../../state/chaos.ts').then(
      ({ startChaos }) => startChaos(),
      (error: unknown) => notify(reasonOf(error), { kind: 'problem' }),
    );
  return (
    <MenuSwitch checked={isOn} testId="chaos" onChange={isOn ? stopChaos : start}>
      {t('chaos')}
    </MenuSwitch>
  );
}

function FaultItems({ port }: { readonly port: FramePort }): React.JSX.Element {
  const { t } = useTranslation('faults');
  const { nodes, parts, pods, links, etcdDelayMs } = useLive(port.faults);
  const inject = useInject();
  const pick = (fault: Fault): void => inject?.(fault);
  const link =
    (cut: boolean) =>
    ({ from, to }: { from: string; to: string }): TargetItem => ({
      key: `${from} ${to}`,
      words: t('link', { from, to }),
      fault: linkFault(from, to, cut),
    });
  return (
    <>
      <NodeItems nodes={nodes} onPick={pick} />
      <ComponentItems parts={parts} onPick={pick} />
      <SubMenu label={t('killContainer')} testId="fault-kill-container">
        {pods.length === 0 && <MenuHeading>{t('noContainers')}</MenuHeading>}
        {pods.slice(0, MAX_TARGETS).map((pod) => (
          <PodContainers key={`${pod.namespace}/${pod.name}`} port={port} pod={pod} onPick={pick} />
        ))}
        {pods.length > MAX_TARGETS && <MenuHeading>{t('moreThanShown', { count: pods.length - MAX_TARGETS })}</MenuHeading>}
      </SubMenu>
      <Targets
        label={t('cutLink')}
        empty={t('noLinks')}
        testId="fault-cut-link"
        items={links.filter((l) => !l.cut).map(link(true))}
        onPick={pick}
      />
      <Targets
        label={t('mendLink')}
        empty={t('allLinksWhole')}
        testId="fault-mend-link"
        items={links.filter((l) => l.cut).map(link(false))}
        onPick={pick}
      />
      <SubMenu label={t('slowEtcd')} testId="fault-slow-etcd">
        <MenuItem icon={etcdDelayMs === 0 ? 'check' : undefined} onSelect={() => pick(etcdDelay(0))}>
          {t('etcdNormal')}
        </MenuItem>
        {ETCD_DELAYS_MS.map((delayMs) => (
          <MenuItem key={delayMs} icon={etcdDelayMs === delayMs ? 'check' : undefined} onSelect={() => pick(etcdDelay(delayMs))}>
            {t('slowEtcdBy', { ms: delayMs })}
          </MenuItem>
        ))}
      </SubMenu>
      <MenuLine />
      <MenuItem icon="add" testId="fault-add-node" onSelect={() => pick(anotherNode())}>
        {t('addNode')}
      </MenuItem>
      <ChaosSwitch />
    </>
  );
}

/** The menu of available faults: stop a node, kill a container, cut a link, slow down etcd. */
export function FaultsMenu({ port }: { readonly port: FramePort | undefined }): React.JSX.Element {
  const { t } = useTranslation('faults');
  const isChaos = useChaos((state) => state.isOn);
  return (
    <Menu
      align="end"
      trigger={
        <Button icon="fault" data-testid="faults" {...(isChaos && { look: 'primary' })}>
          {t(isChaos ? 'chaosOn' : 'label')}
        </Button>
      }
    >
      <MenuHeading>{port === undefined ? t('notRunning') : t('explain')}</MenuHeading>
      {port !== undefined && <FaultItems port={port} />}
    </Menu>
  );
}
