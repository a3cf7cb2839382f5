// Several clusters on one clock, with one queue and one trace. Code that reads the kernel sees only the
// cluster in focus, under its usual actor ids. The focus never affects the simulation.
//
// All clusters share one kernel, because a kernel for each would need a second implementation of positions, checkpoints and replay. Every
// view works inside a member cluster without knowing about federations.
import type { Actor, ActorId, Body, Explanation, LinkFault, MessageId } from './actor.ts';
import { ClusterScope, addressIn, clusterOf, scopedActor } from './cluster-scope.ts';
import type { ForCluster } from './cluster-scope.ts';
import { Kernel } from './kernel.ts';
import type { KernelConfig } from './kernel.ts';
import { DEFAULT_LATENCY } from './latency.ts';
import type { LatencyTable } from './latency.ts';
import { Trace } from './trace.ts';
import type { TraceEntry } from './trace.ts';

export interface FederationLayout {
  /** The first cluster is in focus while none has been entered. */
  readonly clusters: readonly string[];
  /** The actors that belong to no cluster, by address. */
  readonly shared: ReadonlyMap<ActorId, Actor>;
  /** Addresses in the first cluster that stand for a shared actor. */
  readonly aliases: ReadonlyMap<ActorId, ActorId>;
  /** Added to the latencies within each cluster. */
  readonly latency: LatencyTable;
}

const HIDDEN: Body = { type: 'other-cluster' };

/** Shows a message that involves another cluster as a timer, which no view draws. */
class FocusedTrace extends Trace {
  isVisible: (actorIndex: number) => boolean = () => true;

  unfiltered(id: MessageId): TraceEntry | undefined {
    return super.get(id);
  }

  override get(id: MessageId): TraceEntry | undefined {
    const entry = super.get(id);
    if (!entry || (this.isVisible(entry.from) && this.isVisible(entry.to))) return entry;
    const actor = this.isVisible(entry.to) ? entry.from : entry.to;
    // A cause of 0 would mark it as an input.
    return { ...entry, from: actor, to: actor, cause: entry.cause || -1, body: HIDDEN, explanations: [] };
  }

  override reader(): (id: MessageId) => TraceEntry | undefined {
    return (id) => this.get(id);
  }

  override bodyOf(id: MessageId): Body | undefined {
    return this.get(id)?.body;
  }

  override eachExplained(visit: (id: MessageId, explanations: readonly Explanation[]) => void): void {
    super.eachExplained((id, explanations) => {
      if (this.bodyOf(id) !== HIDDEN) visit(id, explanations);
    });
  }
}

function scopedLatency(table: LatencyTable, clusters: readonly string[], shared: FederationLayout['shared']): LatencyTable {
  const scoped = clusters.flatMap((cluster) =>
    Object.entries(table).map(([link, latency]) => {
      const ends = link.split('>').map((kind) => (kind === '*' || shared.has(kind) ? kind : addressIn(cluster, kind)));
      return [ends.join('>'), latency] as const;
    }),
  );
  return Object.fromEntries(scoped);
}

export class FederatedKernel extends Kernel {
  /** The cluster that the user has entered; undefined in the overview. */
  entered: string | undefined;
  private readonly single: KernelConfig;
  private readonly layout: FederationLayout;
  private readonly scopes: ReadonlyMap<string, ClusterScope>;
  private readonly focusedTrace: FocusedTrace;
  private readonly clusterByAddress = new Map<ActorId, string>();

  /** `single` configures one cluster. Each of its actors is defined in every cluster. */
  constructor(single: KernelConfig, layout: FederationLayout) {
    const { clusters, shared } = layout;
    const scopes = new Map(clusters.map((cluster) => [cluster, new ClusterScope(cluster, [...shared.keys()])]));
    const actors = [...scopes.values()].flatMap((scope) => single.actors.map((actor) => scopedActor(actor, scope)));
    const latency = { ...scopedLatency(single.latency ?? DEFAULT_LATENCY, clusters, shared), ...layout.latency };
    const trace = new FocusedTrace(single.traceLimit);
    super({ ...single, actors: [...actors, ...shared.values()], latency }, trace);
    this.single = single;
    this.layout = layout;
    this.scopes = scopes;
    this.focusedTrace = trace;
    trace.isVisible = (index) => {
      const cluster = this.clusterAt(index);
      return cluster === '' || cluster === this.scope.cluster;
    };
  }

  private get scope(): ClusterScope {
    return this.scopes.get(this.entered ?? this.layout.clusters[0] ?? '') as ClusterScope;
  }

  /** Returns the cluster of an actor; '' if it is shared. */
  clusterAt(index: number): string {
    const address = this.addressAt(index);
    let cluster = this.clusterByAddress.get(address);
    if (cluster === undefined) this.clusterByAddress.set(address, (cluster = clusterOf(address)));
    return cluster;
  }

  /** Returns a trace entry of any cluster. */
  entryOf(id: MessageId): TraceEntry | undefined {
    return this.focusedTrace.unfiltered(id);
  }

  /** Runs `read` with another cluster in focus. */
  within<T>(cluster: string | undefined, read: () => T): T {
    const before = this.entered;
    this.entered = cluster;
    try {
      return read();
    } finally {
      this.entered = before;
    }
  }

  /** Binds an input to the cluster in focus, so that a replay delivers it in the same way whatever the focus is then. */
  bind(to: ActorId, body: Body): { readonly to: ActorId; readonly body: Body } {
    const address = this.addressOf(to);
    const isBound = clusterOf(address) !== '' || 'forCluster' in body;
    return { to: address, body: isBound ? body : ({ ...body, forCluster: this.entered ?? '' } as Body & ForCluster) };
  }

  override input(to: ActorId, body: Body): MessageId {
    const bound = this.bind(to, body);
    return super.input(bound.to, bound.body);
  }

  override actorId(index: number): ActorId {
    return this.scope.idOf(this.addressAt(index));
  }

  override actorIds(): readonly ActorId[] {
    const { scope } = this;
    return super.actorIds().map((address) => scope.idOf(address));
  }

  override hasActor(id: ActorId): boolean {
    return super.hasActor(this.scope.addressOf(id));
  }

  override isRunning(id: ActorId): boolean {
    return super.isRunning(this.addressOf(id));
  }

  override stateOf(id: ActorId): unknown {
    return super.stateOf(this.addressOf(id));
  }

  override linkFaults(): ReadonlyMap<string, LinkFault> {
    const { scope } = this;
    const own = [...super.linkFaults()].filter(([link]) => link.split('|').every((end) => clusterOf(end) === scope.cluster));
    return new Map(own.map(([link, fault]) => [link.replaceAll(`${scope.cluster}:`, ''), fault]));
  }

  override copy(): Kernel {
    const copy = new FederatedKernel(this.single, this.layout);
    copy.original = this;
    copy.restore(this.checkpoint());
    copy.entered = this.entered;
    return copy;
  }

  private addressOf(id: ActorId): ActorId {
    const address = this.scope.addressOf(id);
    return this.layout.aliases.get(address) ?? address;
  }
}
