// Starts the containers of the control plane. A component comes up only if its manifest lets it.
import { klogLine } from '#lib/kubernetes/klog.ts';
import { SECOND_US } from '#lib/base/time.ts';
import { goQuote } from '#lib/go/format.ts';
import type { Context } from '../../kernel/actor.ts';
import type { StartContainerRequest } from '../../wire/cri.ts';
import type { ComponentRejected, PlaneComponent } from '../../wire/setup.ts';
import { diskOf, machineDisk } from '../system/disk.ts';
import { etcdctl } from '../system/etcdctl.ts';
import { goesOnWith, noEffect } from '../system/hints.ts';
import { NODE_PROGRAMS } from '../system/programs.ts';
import { startFailed } from '../../node/runtime/containers.ts';
import { filesOf } from '../../node/runtime/serving.ts';
import type { ContainerRecord, RuntimeState } from '../../node/runtime/state.ts';
import { scheduleExit } from '../../node/runtime/stop.ts';
import type { MachinePrograms } from '../../linux/process.ts';
import { planComponentStart } from './component-flags.ts';
import { componentPorts } from './component-ports.ts';
import { PLANE_COMPONENTS, errorLine } from './containers.ts';
import { imageOf } from '../kubeadm/images.ts';
import { ETCD_DATA } from '../kubeadm/manifests.ts';
import { bareOf } from './settings.ts';
import { type KubernetesVersion, kubernetesOf } from '#lib/kubernetes/version.ts';

const EXIT_US = 500_000;
/** How long the API server tries to reach etcd. */
const STORAGE_TIMEOUT_US = 20 * SECOND_US;
const ETCD_PROGRAMS: MachinePrograms = new Map([['etcdctl', etcdctl], ...[...NODE_PROGRAMS].filter(([name]) => name === 'etcdutl')]);

/** Returns the component whose image a container in kube-system runs. */
function componentOf({ sandboxes }: RuntimeState, { config, container }: ContainerRecord): PlaneComponent | undefined {
  const isSystem = sandboxes.get(container.sandboxId)?.namespace === 'kube-system';
  return isSystem ? PLANE_COMPONENTS.find((each) => config.image.includes(`/${each}:`)) : undefined;
}

const isProgram = (component: PlaneComponent, word = ''): boolean => word === component || word === `/usr/local/bin/${component}`;

/** Fails the start of a component whose command names a program that its image lacks. Returns whether it did. */
export function failComponentStart(state: RuntimeState, { requestId, containerId }: StartContainerRequest, ctx: Context): boolean {
  const record = state.containers.get(containerId);
  const component = record && componentOf(state, record);
  const program = record?.config.command[0];
  if (!component || program === undefined || isProgram(component, program) || (component === 'etcd' && program.endsWith('etcdctl')))
    return false;
  startFailed(state, record, requestId, ctx, 0, `exec: "${program}": executable file not found in $PATH`);
  return true;
}

/** Changes a container's record, and adds lines to its log. */
function update(state: RuntimeState, record: ContainerRecord, lines: readonly string[], change: Partial<ContainerRecord> = {}): void {
  const parts = lines.map((line) => errorLine(line));
  state.containers.set(record.container.id, { ...record, ...change, farewell: [...record.farewell, ...parts] });
}

function exit(state: RuntimeState, record: ContainerRecord, error: string, ctx: Context): void {
  const isUsage = /^(?:unknown flag|invalid argument)|does not take/.test(error);
  const line = isUsage ? `Error: ${error}` : klogLine('E', ctx.unixUs, 1, 'run.go:72', `"command failed" err=${goQuote(error)}`);
  update(state, record, [componentOf(state, record) === 'etcd' ? error : line], { componentFlags: undefined });
  scheduleExit(state, record.container.id, 1, EXIT_US, ctx);
}

/** Returns warnings about the parts of a pod, other than its flags, that would change what the real component does. */
function podWarnings(component: PlaneComponent, { config }: ContainerRecord, kubernetes: KubernetesVersion): readonly string[] {
  const tagOf = (image: string): string => image.slice(image.lastIndexOf(':') + 1);
  const tag = tagOf(imageOf(component, '', kubernetes));
  const data = config.mounts.find(({ containerPath }) => containerPath === ETCD_DATA)?.subPath ?? ETCD_DATA.slice(1);
  return [
    ...(tagOf(config.image) === tag ? [] : [goesOnWith(config.image, tag)]),
    ...(`/${data}` === ETCD_DATA ? [] : [goesOnWith(`hostPath /${data}`, ETCD_DATA)]),
  ];
}

export function onComponentStarted(state: RuntimeState, containerId: string, ctx: Context): void {
  const started = state.containers.get(containerId);
  const component = started?.container.state === 'CONTAINER_RUNNING' ? componentOf(state, started) : undefined;
  if (!started || !component) return;
  // An actor does the work of this container's program, so the log must not say that the program only listens.
  const record = { ...started, plan: { ...started.plan, unsimulated: [] } };
  const [program, ...words] = [...record.config.command, ...record.config.args];
  const { name: pod, hostNetwork } = state.sandboxes.get(record.container.sandboxId) ?? {};
  if (pod !== `${component}-${state.nodeName}` || !bareOf(state).ownsCa || !isProgram(component, program))
    return update(state, record, [noEffect(`${component} (${pod})`)]);
  const disk = diskOf(filesOf(state, record), 0);
  const {
    flags,
    warnings = [],
    error,
    connectionError,
  } = planComponentStart(component, words, disk, machineDisk(state, ctx), bareOf(state));
  if (error !== undefined) return exit(state, record, error, ctx);
  if (connectionError === undefined)
    return update(
      state,
      record,
      [
        ...(hostNetwork ? [] : [goesOnWith('hostNetwork: false', 'hostNetwork: true')]),
        ...podWarnings(component, record, kubernetesOf(state.args.options)),
        ...warnings,
      ],
      { componentFlags: flags, ...componentPorts(component, record), ...(component === 'etcd' && { programs: ETCD_PROGRAMS }) },
    );
  if (component !== 'kube-apiserver')
    return update(state, record, [
      klogLine('E', ctx.unixUs, 1, 'leaderelection.go:448', `error retrieving resource lock kube-system/${component}: ${connectionError}`),
    ]);
  const retry = `grpc: addrConn.createTransport failed to connect. Err: connection error: desc = "${connectionError}"`;
  const fatal = klogLine(
    'E',
    ctx.unixUs + STORAGE_TIMEOUT_US,
    1,
    'instance.go:232',
    'Error creating leases: error creating storage factory: context deadline exceeded',
  );
  const farewell = [errorLine(klogLine('W', ctx.unixUs, 1, 'logging.go:55', retry)), errorLine(`F${fatal.slice(1)}`, STORAGE_TIMEOUT_US)];
  state.containers.set(containerId, { ...record, farewell });
  scheduleExit(state, containerId, 255, STORAGE_TIMEOUT_US + EXIT_US, ctx);
}

/** Returns the containers whose components have come up. */
export function componentContainers(state: RuntimeState): readonly (readonly [PlaneComponent, ContainerRecord])[] {
  return [...state.containers.values()].flatMap((record) => {
    const component = state.on && record.componentFlags && record.container.state === 'CONTAINER_RUNNING' && componentOf(state, record);
    return component ? [[component, record] as const] : [];
  });
}

/** Ends the container of a component that has refused the value of a flag. */
export function onComponentRejected(state: RuntimeState, { component, error }: ComponentRejected, ctx: Context): void {
  for (const [name, record] of componentContainers(state)) if (name === component) exit(state, record, error, ctx);
}
