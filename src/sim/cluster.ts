import type { FactsByImage } from '#lib/calls/image-facts.ts';
import { kindOf } from '#lib/kubernetes/actor-id.ts';
import {
  API_SERVER,
  CLOUD_CONTROLLER_MANAGER,
  CLUSTER,
  ETCD,
  KUBE_PROXY,
  LOAD_BALANCER,
  METRICS_SERVER,
  cniId,
  csiNodeId,
  instancesOf,
  isHighlyAvailable,
  kubeletId,
  membersOf,
  runtimeId,
} from './wire/actors.ts';
import { ApiClient } from './client/client.ts';
import type { ClientMessage, Identity } from './client/client.ts';
import { deleteRequest } from './client/requests.ts';
import type { ApiObject } from './api/meta.ts';
import { NODES } from './api/resources.ts';
import type { Assume } from './wire/assumptions.ts';
import type { EtcdWake } from './wire/etcd.ts';
import type { AddImageFacts, MachineSpec } from './wire/machine.ts';
import type { Message } from './wire/message.ts';
import { type ImageLoad, loadImage, onImageImported } from './image-loads.ts';
import type { ImportImageResponse, LoadImage } from './wire/image-load.ts';
import { afterInstall, install } from './installer.ts';
import type { Install } from './installer.ts';
import type { Actor, ActorId, Body, Context, LinkFault } from './kernel/actor.ts';
import { internalIpOf } from './node/args.ts';
import { LOOPBACK, isAddress } from './net/names.ts';
import { type NetDial, dialResponse } from './wire/network.ts';
import { NO_ROUTE, UNKNOWN_NAME, errorChunk } from './wire/streams.ts';
import type { LoginMessage } from './wire/streams.ts';
import { DEFAULT_MACHINE } from './wire/docker.ts';
import type { RegisterImage, UserImage } from './wire/docker.ts';
import { hasBareMachines } from '#lib/kubernetes/bare-machines.ts';
import { SETUP } from './wire/setup.ts';
import type { RebootMachine, SetupArgs } from './wire/setup.ts';
import { MACHINE } from '#lib/kubernetes/control-plane.ts';
import type { ControlPlaneHost, JoinMachines } from './control-plane-machines.ts';
import type { SeatInput } from './wire/seat.ts';
import { relaySeatInput } from './with-seat.ts';
import { controlPlaneMachines } from './lazy-modules.ts';
import type { SchedulerConfigure } from './wire/scheduler.ts';
import { dockerDaemon } from './software/lazy-modules.ts';
import { type KubernetesVersion, currentKubernetes, kubernetesOf, userAgentOf } from '#lib/kubernetes/version.ts';

export type Component =
  | 'apiserver'
  | 'controller-manager'
  | 'scheduler'
  | 'nodes'
  | 'coredns'
  | 'kube-proxy'
  | 'metrics-server'
  | 'cloud-controller-manager';

/** Boots the cluster. The first input of every session. */
export interface Boot extends Body {
  readonly type: 'boot';
  readonly components: readonly Component[];
  readonly nodes: readonly MachineSpec[];
  readonly options: Readonly<Record<string, string>>;
  /** The objects of components that run in pods. They are created as soon as the API server is up. */
  readonly addons?: readonly ApiObject[];
}
export type ClusterInput =
  | Boot
  | { readonly type: 'node-add'; readonly node: MachineSpec }
  | { readonly type: 'node-stop' | 'node-start' | 'node-remove'; readonly node: string }
  /** Affects only the kubelet; the machine and its containers keep running. */
  | { readonly type: 'kubelet-stop' | 'kubelet-start'; readonly node: string }
  | { readonly type: 'container-kill'; readonly node: string; readonly namespace: string; readonly pod: string; readonly container: string }
  | {
      readonly type: 'link';
      readonly a: ActorId;
      readonly b: ActorId;
      readonly cut: boolean;
      readonly factor: number;
      readonly extraUs: number;
    }
  /** `image` is a full name, such as `docker.io/library/nginx:latest`. */
  | { readonly type: 'image-remove' | 'image-restore'; readonly image: string }
  | { readonly type: 'link-restore'; readonly a: ActorId; readonly b: ActorId }
  /** Stops or starts a component or control-plane machine listed by `partsOfPlane`, or a node's kube-proxy. */
  | { readonly type: 'component-stop' | 'component-start'; readonly component: ActorId };

interface BootStep {
  readonly type: 'boot-step';
  readonly step: number;
}
/** `index` starts at 1 and is never reused, because addresses are derived from it. */
interface Machine {
  readonly spec: MachineSpec;
  readonly index: number;
  readonly up: boolean;
}
export interface ClusterState {
  /** The facts of the images of the user's project. */
  imageFacts?: FactsByImage;
  /** The worker's record of the seat that the user took last. */
  seat?: unknown;
  boot: Boot | undefined;
  machines: Map<string, Machine>;
  /** The machines that have been removed. */
  formerMachines: readonly MachineSpec[];
  lastIndex: number;
  /** Full names of the images that the user treats as missing. */
  missingImages: readonly string[];
  /** The image names that users have built or pushed. */
  userImages: readonly UserImage[];
  imageLoads: readonly ImageLoad[];
  /** The full names under which a stand-in has been loaded onto nodes. */
  loadedStandIns: readonly string[];
  /** The names of the control-plane machines that are powered off. */
  poweredOff: readonly string[];
  client: ApiClient<'node-removed' | Install>;
}

/** Acts as the cloud controller manager, which deletes the Node of a removed machine. */
const identityOf = (kubernetes: KubernetesVersion): Identity => ({
  userAgent: userAgentOf('cloud-controller-manager', kubernetes),
  qps: 0,
  burst: 0,
  credentials: { user: 'system:cloud-controller-manager', groups: ['system:masters', 'system:authenticated'] },
});

const PLANE: readonly (readonly ActorId[])[] = [
  [ETCD],
  ['kube-apiserver'],
  ['kubectl', 'kube-controller-manager', 'kube-scheduler', 'csi-controller', METRICS_SERVER, CLOUD_CONTROLLER_MANAGER],
];
/** The components that every control-plane machine runs. */
const REPLICATED = [ETCD, API_SERVER, 'kube-controller-manager', 'kube-scheduler'];
const STEP_US = 1_000_000;

/** The infrastructure actor: starts components and machines, and injects faults. */
export const clusterActor: Actor<
  ClusterState,
  | ClusterInput
  | BootStep
  | JoinMachines
  | SchedulerConfigure
  | SeatInput
  | Assume
  | Install
  | NetDial
  | LoginMessage
  | RegisterImage
  | AddImageFacts
  | LoadImage
  | ImportImageResponse
  | RebootMachine
  | ClientMessage
  | { readonly type: 'start' }
> = {
  kind: CLUSTER,
  init: () => ({
    boot: undefined,
    machines: new Map(),
    formerMachines: [],
    lastIndex: 0,
    missingImages: [],
    userImages: [],
    imageLoads: [],
    loadedStandIns: [],
    poweredOff: [],
    client: new ApiClient(identityOf(currentKubernetes())),
  }),
  receive(state, message, ctx) {
    switch (message.type) {
      case 'start':
        return;
      case 'boot':
        return bootCluster(state, message, ctx);
      case 'reboot-machine':
        return reboot(state, message.node, ctx);
      case 'boot-step':
        return bootStep(state, message.step, ctx);
      case 'join-machines':
        return controlPlaneMachines.get().join(hostOf(state, ctx), ctx);
      case 'scheduler-configure':
        return instancesOf('kube-scheduler').forEach((scheduler) => send(ctx, scheduler, message));
      case 'seat-input':
        return relaySeatInput(state, message, ctx);
      case 'assume':
        return assume(state, message, ctx);
      case 'node-add':
        return addMachine(state, message.node, state.boot?.options ?? {}, ctx);
      case 'node-stop':
        return powerOff(state, message.node, ctx);
      case 'node-start':
        return powerOn(state, message.node, ctx);
      case 'node-remove':
        return removeMachine(state, message.node, ctx);
      case 'kubelet-stop':
      case 'kubelet-start':
        return switchKubelet(message.node, message.type === 'kubelet-stop' ? 'stop' : 'start', ctx);
      case 'container-kill':
        return send(ctx, runtimeId(message.node), {
          type: 'kill-container',
          namespace: message.namespace,
          pod: message.pod,
          container: message.container,
        });
      case 'image-remove':
      case 'image-restore':
        return switchImage(state, message.image, message.type === 'image-remove', ctx);
      case 'register-image':
        return registerImage(state, message.image, ctx);
      case 'add-image-facts':
        return addImageFacts(state, message.facts, ctx);
      case 'load-image':
        return loadImage(state, message, ctx);
      case 'import-image-response':
        return onImageImported(state, message, ctx);
      case 'link':
        return changeLinks(state, message, { cut: message.cut, factor: message.factor, extraUs: message.extraUs }, ctx);
      case 'link-restore':
        return changeLinks(state, message, undefined, ctx);
      case 'component-stop':
      case 'component-start':
        return switchComponent(state, message, ctx);
      case 'net-dial':
        return message.isFromNode ? carryFromNode(state, message, ctx) : carry(state, message, ctx);
      case 'login':
      case 'login-input':
      case 'login-end':
        return carryLogin(state, message, ctx);
      case 'install':
        return install(state.client, message, kubernetesOf(state.boot?.options ?? {}), ctx);
      default:
        for (const event of state.client.receive(ctx, message))
          if (event.kind === 'response' && event.tag !== 'node-removed') afterInstall(event.tag, event.response.code, ctx);
    }
  },
  clone: (state) => ({ ...state, machines: new Map(state.machines), client: state.client.clone() }),
};

/** Lists the control plane's components and machines that can be stopped. */
export function partsOfPlane({ components = [], options = {} }: Partial<Boot> = {}): readonly ActorId[] {
  const parts = REPLICATED.filter((id) => id !== ETCD && isWanted(id, components));
  return isHighlyAvailable(options) ? [MACHINE, ...parts, ETCD].flatMap(instancesOf) : [...parts, ...membersOf(options)];
}

function hostOf(state: ClusterState, ctx: Context): ControlPlaneHost {
  const { components = [], options = {} } = state.boot ?? {};
  return {
    state,
    components: REPLICATED.filter((kind) => isWanted(kind, components)).flatMap(instancesOf),
    spawn: (id) => ctx.spawn(id, { flags: flagsFor(kindOf(id), options), options }),
  };
}

function bootCluster(state: ClusterState, boot: Boot, ctx: Context): void {
  state.boot = boot;
  // The cluster's version is known only now.
  state.client = new ApiClient(identityOf(kubernetesOf(boot.options)));

  if (hasBareMachines(boot.options)) bootBareMachines(state, boot, ctx);
  else bootStep(state, 0, ctx);
}

/** Starts etcd, the API server, its clients and then the machines, one second apart, as systemd units would order them. */
function bootStep(state: ClusterState, step: number, ctx: Context): void {
  const { components = [], nodes = [], options = {}, addons = [] } = state.boot ?? {};
  const stage = PLANE[step];
  if (!stage) {
    for (const object of addons) install(state.client, { type: 'install', object }, kubernetesOf(options), ctx);
    if (components.includes('nodes')) for (const node of nodes) addMachine(state, node, options, ctx);
    return;
  }
  for (const part of stage.filter((each) => isWanted(each, components)))
    if (isHighlyAvailable(options) && REPLICATED.includes(part)) controlPlaneMachines.get().boot(hostOf(state, ctx), part, ctx);
    else for (const id of part === ETCD ? membersOf(options) : [part]) ctx.spawn(id, { flags: flagsFor(part, options), options });
  const next: BootStep = { type: 'boot-step', step: step + 1 };
  ctx.after(STEP_US, next);
}

/**
 * Returns a component's flags. For example, `controller-manager.node-monitor-period` sets kube-controller-manager's node-monitor-period.
 */
export function flagsFor(id: ActorId, options: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
  const prefix = `${id.replace(/^kube-/, '')}.`;
  return Object.fromEntries(
    Object.entries(options)
      .filter(([name]) => name.startsWith(prefix))
      .map(([name, value]) => [name.slice(prefix.length), value]),
  );
}

function isWanted(id: ActorId, components: readonly Component[]): boolean {
  if (id === 'kube-controller-manager') return components.includes('controller-manager');
  if (id === 'kube-scheduler') return components.includes('scheduler');
  if (id === 'csi-controller') return components.includes('nodes') && components.includes('controller-manager');
  if (id === METRICS_SERVER || id === CLOUD_CONTROLLER_MANAGER) return components.some((component) => component === id);
  return true;
}

const partsOf = (node: string): readonly ActorId[] => [cniId(node), csiNodeId(node), runtimeId(node), kubeletId(node)];

function addMachine(state: ClusterState, spec: MachineSpec, options: Readonly<Record<string, string>>, ctx: Context): void {
  if (state.machines.has(spec.name)) return;
  const index = ++state.lastIndex;
  state.machines.set(spec.name, { spec, index, up: true });
  for (const id of partsOf(spec.name)) ctx.spawn(id, { machine: spec, index, options });
  if (state.missingImages.length > 0) send(ctx, runtimeId(spec.name), { type: 'set-missing-images', images: state.missingImages });
  if (state.userImages.length > 0) send(ctx, runtimeId(spec.name), { type: 'set-user-images', images: state.userImages });
  if (state.imageFacts) send(ctx, runtimeId(spec.name), { type: 'set-image-facts', facts: state.imageFacts });
}

function addImageFacts(state: ClusterState, added: FactsByImage, ctx: Context): void {
  const facts = { ...state.imageFacts, ...added };
  state.imageFacts = facts;
  for (const node of state.machines.keys()) send(ctx, runtimeId(node), { type: 'set-image-facts', facts });
}

function assume(state: ClusterState, message: Assume, ctx: Context): void {
  const managers = ['kube-controller-manager', ...instancesOf('kube-controller-manager')];
  for (const id of [...managers, ...[...state.machines.keys()].map(runtimeId)]) send(ctx, id, message);
}

function registerImage(state: ClusterState, image: UserImage, ctx: Context): void {
  state.userImages = dockerDaemon.get().withUserImage(state.userImages, image);
  for (const node of state.machines.keys()) send(ctx, runtimeId(node), { type: 'set-user-images', images: state.userImages });
}

function switchKubelet(node: string, verb: 'stop' | 'start', ctx: Context): void {
  send(ctx, runtimeId(node), { type: 'switch-service', service: 'kubelet', verb });
}

function switchImage(state: ClusterState, image: string, isMissing: boolean, ctx: Context): void {
  const others = state.missingImages.filter((each) => each !== image);
  state.missingImages = isMissing ? [...others, image] : others;
  for (const node of state.machines.keys()) send(ctx, runtimeId(node), { type: 'set-missing-images', images: state.missingImages });
}

/** Messages on a cut link are queued, as with TCP, except between etcd members, which drop them. `etcd` means all members. */
function changeLinks(state: ClusterState, { a, b }: { a: ActorId; b: ActorId }, fault: LinkFault | undefined, ctx: Context): void {
  const members = membersOf(state.boot?.options ?? {});
  const joinsMembers = members.includes(a) && members.includes(b);
  const held = fault?.cut && !joinsMembers ? { ...fault, cut: 'held' as const } : fault;
  for (const from of a === ETCD ? members : [a]) for (const to of b === ETCD ? members : [b]) ctx.setLinkFault(from, to, held);
  if (joinsMembers) wakeMembers(members, ctx);
}

/** etcd keeps its on-disk data across a restart; other components rebuild their state from the cluster. */
function switchComponent(
  state: ClusterState,
  { type, component }: Extract<ClusterInput, { readonly component: ActorId }>,
  ctx: Context,
): void {
  const { options = {} } = state.boot ?? {};
  const stops = type === 'component-stop';
  if (kindOf(component) === KUBE_PROXY) return send(ctx, component, { type: 'proxy-suspend', isSuspended: stops });
  if (isHighlyAvailable(options)) return controlPlaneMachines.get().switchPart(hostOf(state, ctx), component, stops, ctx);
  if (kindOf(component) === ETCD) {
    send(ctx, component, { type: stops ? 'etcd-crash' : 'start' });
    return wakeMembers(membersOf(options), ctx);
  }
  if (component === API_SERVER && stops) return send(ctx, component, { type: 'api-exit' });
  if (component !== API_SERVER && stops === !ctx.exists(component)) return;
  ctx.halt(component);
  if (stops) send(ctx, API_SERVER, { type: 'api-client-gone', client: component });
  else ctx.spawn(component, { flags: flagsFor(component, options), options });
}

/** Healthy etcd members suspend heartbeats, so any fault that affects them must wake them. */
function wakeMembers(members: readonly ActorId[], ctx: Context): void {
  const wake: EtcdWake = { type: 'etcd-wake' };
  if (members.length > 1) for (const member of members) send(ctx, member, wake);
}

function powerOff(state: ClusterState, node: string, ctx: Context): void {
  const machine = state.machines.get(node);
  if (!machine?.up) return;
  state.machines.set(node, { ...machine, up: false });
  ctx.halt(kubeletId(node));
  ctx.halt(cniId(node));
  ctx.halt(csiNodeId(node));
  send(ctx, runtimeId(node), { type: 'power-off' });
}

function powerOn(state: ClusterState, node: string, ctx: Context): void {
  const machine = state.machines.get(node);
  if (!machine || machine.up) return;
  state.machines.set(node, { ...machine, up: true });
  send(ctx, runtimeId(node), { type: 'power-on' });
  // The kubelet is not spawned here, because the machine itself decides whether to start it.
  for (const id of [cniId(node), csiNodeId(node)])
    ctx.spawn(id, { machine: machine.spec, index: machine.index, options: state.boot?.options ?? {} });
}

const REBOOT_US = 8_000_000;

function reboot(state: ClusterState, node: string, ctx: Context): void {
  powerOff(state, node, ctx);
  const start: ClusterInput = { type: 'node-start', node };
  ctx.after(REBOOT_US, start);
}

/** Starts only kubectl and the machines. The control plane starts when kubeadm has written its static pods. */
function bootBareMachines(state: ClusterState, { nodes, options, addons = [] }: Boot, ctx: Context): void {
  const args: SetupArgs = { options, addons, flags: Object.fromEntries(PLANE.flat().map((id) => [id, flagsFor(id, options)])) };
  ctx.spawn(SETUP, args);
  ctx.spawn('kubectl', { flags: {}, options });
  for (const node of nodes) addMachine(state, node, options, ctx);
}

/** Removes a machine permanently and deletes its Node object. */
function removeMachine(state: ClusterState, node: string, ctx: Context): void {
  const machine = state.machines.get(node);
  if (!machine) return;
  state.machines.delete(node);
  state.formerMachines = [...state.formerMachines, machine.spec];
  for (const id of partsOf(node)) ctx.halt(id);
  state.client.request(ctx, deleteRequest(NODES, '', node), 'node-removed');
}

/** Routes an external connection to the node with that address, or else to the load balancer. */
function carry({ machines }: ClusterState, message: NetDial, ctx: Context): void {
  const { host } = message.dial;
  if (host === DEFAULT_MACHINE || host === '0.0.0.0') return carryToDefault(machines, { ...message, isToLocalhost: true }, ctx);
  for (const [name, { index }] of machines) if (internalIpOf(index) === message.dial.host) return send(ctx, cniId(name), message);
  send(ctx, LOAD_BALANCER, message);
}

/** Starts a connection of the terminal on the default machine. A machine resolves the names of the others, but not those of Services. */
function carryFromNode({ machines }: ClusterState, message: NetDial, ctx: Context): void {
  const { dial, requestId } = message;
  const origin = defaultMachine(machines);
  if (!origin) return;

  const named = LOOPBACK.test(dial.host) ? origin : machines.get(dial.host);
  const host = named ? internalIpOf(named.index) : dial.host;
  if (!isAddress(host)) return send(ctx, ctx.from, { ...dialResponse(requestId, 'unresolved', ''), name: host });
  send(ctx, cniId(origin.spec.name), { ...message, dial: { ...dial, host }, client: internalIpOf(origin.index) });
}

/** The machine on which the terminal's docker commands run. */
const defaultMachine = (machines: ClusterState['machines']): Machine | undefined => [...machines.values()].find(({ up }) => up);

export function carryToDefault(machines: ClusterState['machines'], message: NetDial, ctx: Context): void {
  const machine = defaultMachine(machines);
  if (machine) send(ctx, cniId(machine.spec.name), { ...message, dial: { ...message.dial, host: internalIpOf(machine.index) } });
}

/** ARP timeout, after which an address is unreachable. */
const ADDRESS_US = 3_000_000;

/** Routes a login directly to the machine, so it works without the control plane. */
function carryLogin({ machines }: ClusterState, given: LoginMessage, ctx: Context): void {
  const message = given.machine === DEFAULT_MACHINE ? { ...given, machine: defaultMachine(machines)?.spec.name ?? '' } : given;
  const { machine: asked, client, requestId, type } = message;
  const [name, machine] = [...machines].find(([each, { index }]) => each === asked || internalIpOf(index) === asked) ?? [];
  if (name !== undefined && machine?.up) return send(ctx, runtimeId(name), message);
  if (type !== 'login-end') ctx.send(client, errorChunk(requestId, machine ? NO_ROUTE : UNKNOWN_NAME), machine ? ADDRESS_US : 0);
}

export function send(ctx: Context, to: ActorId, body: Message): void {
  if (ctx.exists(to)) ctx.send(to, body);
}

export function isPowered(state: ClusterState, node: string): boolean {
  return state.machines.get(node)?.up ?? false;
}
