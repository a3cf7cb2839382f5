// The infrastructure of a federation: it starts the host and the members, and cuts a member off.
import { HOST_CLUSTER, zoneOfMember } from '#lib/kubernetes/federation.ts';
import { type ManagerArgs, karmadaControllerManager } from './addons/karmada/controller-manager.ts';
import { karmadaDefinitions } from './addons/karmada/definitions.ts';
import { karmadaScheduler } from './addons/karmada/scheduler.ts';
import { executionSpace } from './addons/karmada/types.ts';
import { globalVisitors } from './addons/visitors/global.ts';
import type { Boot, ClusterState } from './cluster.ts';
import type { Actor, ActorId, Body, Context } from './kernel/actor.ts';
import { addressIn } from './kernel/cluster-scope.ts';
import { FederatedKernel } from './kernel/federated-kernel.ts';
import type { KernelConfig } from './kernel/kernel.ts';
import { API_SERVER, CLUSTER, VISITORS } from './wire/actors.ts';
import { FEDERATION, GLOBAL_VISITORS, KARMADA_CONTROLLER_MANAGER, KARMADA_SCHEDULER } from './wire/federation.ts';
import { VERSION_OPTIONS, behaviorOf } from '#lib/base/compat/versions.ts';
import { NOTES_OPTIONS, hasNotes } from '#lib/kubernetes/simulation-notes.ts';
import { type KubernetesVersion, kubernetesOf } from '#lib/kubernetes/version.ts';

export interface CutMember {
  readonly type: 'cluster-cut' | 'cluster-restore';
  readonly member: string;
}
interface StartKarmada {
  readonly type: 'start-karmada';
  readonly kubernetes: KubernetesVersion;
}

export interface FederationState {
  readonly members: readonly string[];
  /** The members that neither the host nor visitors can reach. */
  cut: readonly string[];
}

/** Karmada starts after the host serves its CustomResourceDefinitions. */
const KARMADA_START_US = 6_000_000;
/** The one-way latency between zones. */
const BETWEEN_ZONES = { baseUs: 2_000, jitterUs: 500 };
/** As in Karmada, the host runs no workload controllers, so a Deployment there is only a template. */
const HOST_CONTROLLERS = 'namespace-controller,garbage-collector-controller,clusterrole-aggregation-controller';

export function hostBoot(members: readonly string[], options: Boot['options']): Boot {
  const namespaces = members.map((member) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: executionSpace(member) } }));
  return {
    type: 'boot',
    components: ['apiserver', 'controller-manager'],
    nodes: [],
    // The host starts the kubectl that all clusters share, so it has their behaviour version.
    options: {
      'controller-manager.controllers': HOST_CONTROLLERS,
      ...VERSION_OPTIONS[behaviorOf(options)],
      ...(hasNotes(options) && NOTES_OPTIONS),
    },
    addons: [...karmadaDefinitions(), ...namespaces],
  };
}

/** Connections to the API server are retransmitted like TCP, while the requests of visitors are lost. */
function switchMember(state: FederationState, { type, member }: CutMember, ctx: Context): void {
  const isCut = type === 'cluster-cut';
  state.cut = [...state.cut.filter((each) => each !== member), ...(isCut ? [member] : [])];
  for (const client of [KARMADA_CONTROLLER_MANAGER, VISITORS])
    ctx.setLinkFault(client, addressIn(member, API_SERVER), isCut ? { cut: 'held' } : undefined);
  for (const entrance of [CLUSTER, 'cni']) ctx.setLinkFault(VISITORS, addressIn(member, entrance), isCut ? { cut: true } : undefined);
}

/** Its first input is the boot message of a single cluster, from which every member is built. */
function federationActor(members: readonly string[]): Actor<FederationState, Boot | StartKarmada | CutMember> {
  return {
    kind: FEDERATION,
    init: () => ({ members, cut: [] }),
    receive(state, message, ctx) {
      if (message.type === 'boot') {
        ctx.spawn(addressIn(HOST_CLUSTER, CLUSTER), hostBoot(members, message.options));
        for (const member of members) {
          const nodes = message.nodes.map((node) => ({ ...node, zone: zoneOfMember(member) }));
          ctx.spawn(addressIn(member, CLUSTER), { ...message, nodes });
        }
        const start: StartKarmada = { type: 'start-karmada', kubernetes: kubernetesOf(message.options) };
        ctx.after(KARMADA_START_US, start);
      } else if (message.type === 'start-karmada') {
        ctx.spawn(KARMADA_CONTROLLER_MANAGER, { members, kubernetes: message.kubernetes } satisfies ManagerArgs);
        ctx.spawn(KARMADA_SCHEDULER);
      } else switchMember(state, message, ctx);
    },
    clone: (state) => ({ ...state }),
  };
}

/** Makes the cluster actor boot when it is spawned, with the boot message as its argument. */
function bootingOnStart(actor: Actor): Actor {
  return {
    ...actor,
    init: (id, boot) => ({ ...(actor.init(id, undefined) as ClusterState), boot, isBootDue: true }),
    receive(state, message, ctx) {
      const cluster = state as ClusterState & { isBootDue?: boolean };
      const boot = message.type === 'start' && cluster.isBootDue ? cluster.boot : undefined;
      if (boot) cluster.isBootDue = false;
      actor.receive(state, boot ?? message, ctx);
    },
  };
}

/** Creates an empty federation from the configuration of a single cluster. `clients` are further actors that all clusters share. */
export function createFederation(single: KernelConfig, members: readonly string[], clients: readonly Actor[]): FederatedKernel {
  const singletons = [federationActor(members), karmadaControllerManager, karmadaScheduler, ...clients] as readonly Actor[];
  const shared = new Map<ActorId, Actor>(singletons.map((actor) => [actor.kind, actor]));
  shared.set(GLOBAL_VISITORS, globalVisitors(members) as Actor<unknown, Body>);
  const links = members.flatMap((member) => {
    const server = addressIn(member, API_SERVER);
    return [`${KARMADA_CONTROLLER_MANAGER}>${server}`, `${server}>${KARMADA_CONTROLLER_MANAGER}`];
  });
  return new FederatedKernel(
    { ...single, actors: single.actors.map((actor) => (actor.kind === CLUSTER ? bootingOnStart(actor) : actor)) },
    {
      clusters: [HOST_CLUSTER, ...members],
      shared,
      aliases: new Map([[addressIn(HOST_CLUSTER, VISITORS), GLOBAL_VISITORS]]),
      latency: Object.fromEntries(links.map((link) => [link, BETWEEN_ZONES])),
    },
  );
}
