// kube-controller-manager: one process that runs many controllers with shared caches. It is active only while it holds the Lease
// kube-system/kube-controller-manager. Each controller calls the API server with its own service account.
import { assert, unreachable } from '#lib/base/assert.ts';
import { randomUuid } from '#lib/base/hex.ts';
import { byResource } from '../api/kinds/index.ts';
import type { ApiObject } from '../api/meta.ts';
import { localApiServer } from '../wire/actors.ts';
import type { Credentials } from '../wire/api.ts';
import { ApiClient } from '../client/client.ts';
import type { ClientEvent, ClientMessage, Identity } from '../client/client.ts';
import { EventRecorder } from '../client/events.ts';
import { Informer } from '../client/informer.ts';
import type { Change, InformerSpec } from '../client/informer.ts';
import type { LeaderElector } from '../client/leader-election.ts';
import { LEASE_LOST, LeaderLoop } from '../client/leader-loop.ts';
import type { LeadershipChange, LeaseTimer } from '../client/leader-loop.ts';
import type { RequestSpec } from '../client/requests.ts';
import type { QueueTimer } from '../client/work-queue.ts';
import type { Actor, ActorId, Context, StartMessage } from '../kernel/actor.ts';
import { ControllerRun } from './controller-run.ts';
import type { EventRetryTimer, PauseTimer, PeriodTimer, RunSettings, RunContext, SyncMessage, Tag } from './controller-run.ts';
import type { CloudResponse } from '../wire/cloud.ts';
import type { Controller, Enqueue, Scope } from './controller.ts';
import { OptionError } from '#lib/base/option-error.ts';
import { DEFINITIONS, customResources } from './discovery.ts';
import { CUSTOM_INDEXERS, INFORMERS } from './informers.ts';
import { CONTROLLERS } from './index.ts';
import type { SeatWatch } from '../wire/seat.ts';
import type { Assume } from '../wire/assumptions.ts';
import { parseOptions } from './options.ts';
import type { Options } from './options.ts';
import { instanceOf } from '#lib/kubernetes/actor-id.ts';
import { kubernetesOf, userAgentOf } from '#lib/kubernetes/version.ts';
import type { ClusterOptions } from '#lib/base/compat/versions.ts';

export const CONTROLLER_MANAGER = 'kube-controller-manager';

/** Process arguments. Flags have no leading dashes: `{'node-monitor-grace-period': '6s'}`. */
export interface ControllerManagerArgs {
  readonly flags?: Readonly<Record<string, string>>;
  readonly options?: ClusterOptions;
}

type Message =
  | StartMessage
  | Assume
  | ClientMessage
  | CloudResponse
  | QueueTimer
  | SyncMessage
  | PeriodTimer
  | PauseTimer
  | EventRetryTimer
  | LeaseTimer;

/** The process that the controllers run in. */
export interface ManagerProgram {
  readonly kind: string;
  readonly controllers: readonly Controller[];
  /** The manager's own API credentials. */
  readonly credentials: Credentials;
  /** Whether this program accepts a flag. All manager programs share one flag table. */
  acceptsFlag(flag: string): boolean;
}

const HOSTNAME = 'control-plane';
const LEASE_EVENTS = 'leader-election';

export class ControllerManagerState {
  readonly program: ManagerProgram;
  readonly args: ControllerManagerArgs;
  options: Options;
  readonly client: ApiClient<Tag>;
  /** Controller runs by name, in the order of the program's controller list. */
  readonly runs = new Map<string, ControllerRun>();
  leader: LeaderLoop | undefined;
  leaseEvents: EventRecorder;
  /** Set while the user does the job of the ReplicaSet controller. */
  seat: SeatWatch | undefined;
  /** Controller runs by the name of the informer that they watch. */
  readonly listeners = new Map<string, ControllerRun[]>();
  /** Controller runs that watch custom resources. */
  readonly customListeners: ControllerRun[] = [];

  constructor(
    program: ManagerProgram,
    args: ControllerManagerArgs,
    options: Options,
    client: ApiClient<Tag>,
    runs: Iterable<ControllerRun>,
  ) {
    this.program = program;
    this.args = args;
    this.options = options;
    this.client = client;
    this.leaseEvents = new EventRecorder(program.kind);
    for (const run of runs) {
      this.runs.set(run.controller.name, run);
      if (run.controller.followsCustomResources) this.customListeners.push(run);
      for (const informer of run.controller.watches) {
        const listening = this.listeners.get(informer);
        if (listening) listening.push(run);
        else this.listeners.set(informer, [run]);
      }
    }
  }

  get leading(): boolean {
    return this.leader?.elector.leading ?? this.client.informers.size > 0;
  }

  clone(): ControllerManagerState {
    const copy = new ControllerManagerState(
      this.program,
      this.args,
      this.options,
      this.client.clone(),
      [...this.runs.values()].map((run) => run.clone()),
    );
    copy.leader = this.leader?.clone();
    copy.seat = this.seat;
    copy.leaseEvents = this.leaseEvents.clone();
    return copy;
  }
}

class CacheScope implements Scope {
  private readonly state: ControllerManagerState;
  private readonly ctx: Context;

  constructor(state: ControllerManagerState, ctx: Context) {
    this.state = state;
    this.ctx = ctx;
  }

  get nowUs(): number {
    return this.ctx.nowUs;
  }

  get unixUs(): number {
    return this.ctx.unixUs;
  }

  get random(): Context['random'] {
    return this.ctx.random;
  }

  informer(name: string): Informer {
    return this.state.client.informer(name);
  }

  option(name: string): number {
    const value = this.state.options.numbers[name];
    assert(value !== undefined, `kube-controller-manager has no flag --${name}`);
    return value;
  }

  text(name: string): string {
    const value = this.state.options.texts[name];
    assert(value !== undefined, `kube-controller-manager has no flag --${name}`);
    return value;
  }
}

/** Returns the client identity of the manager, or of one controller's service account. */
function identityOf({ kind, credentials: own }: ManagerProgram, options: Options, suffix: string, serviceAccount?: string): Identity {
  const credentials: Credentials =
    serviceAccount === undefined
      ? own
      : {
          user: `system:serviceaccount:kube-system:${serviceAccount}`,
          groups: ['system:serviceaccounts', 'system:serviceaccounts:kube-system', 'system:authenticated'],
        };
  const { 'kube-api-qps': qps = 0, 'kube-api-burst': burst = 0 } = options.numbers;
  return { userAgent: `${userAgentOf(kind, options.kubernetes)} (linux/amd64) kubernetes/unknown/${suffix}`, credentials, qps, burst };
}

const SAME_RATE = { qps: 1, burst: 1 };

function settingsOf(program: ManagerProgram, controller: Controller, options: Options): RunSettings {
  const serviceAccount = controller.serviceAccount ?? controller.name;
  const { workersOption, periodOption, rateFactors = SAME_RATE } = controller;
  const identity =
    serviceAccount === '' || !options.numbers['use-service-account-credentials']
      ? identityOf(program, options, serviceAccount || controller.name)
      : identityOf(program, options, `system:serviceaccount:kube-system:${serviceAccount}`, serviceAccount);
  return {
    identity: { ...identity, qps: identity.qps * rateFactors.qps, burst: identity.burst * rateFactors.burst },
    workers: (workersOption === undefined ? undefined : options.numbers[workersOption]) ?? controller.workers,
    periodUs: (periodOption === undefined ? undefined : options.numbers[periodOption]) ?? controller.periodUs ?? 0,
  };
}

/** --controllers: `*` enables all, `name` enables one, `-name` disables one. */
function isEnabled({ name, enabledOption }: Controller, { numbers, texts }: Options): boolean {
  if (enabledOption !== undefined && !numbers[enabledOption]) return false;
  const names = (texts['controllers'] ?? '*').split(',').map((item) => item.trim());
  if (names.includes(`-${name}`)) return false;
  return names.includes(name) || names.includes('*');
}

function init(id: ActorId, program: ManagerProgram, args: ControllerManagerArgs): ControllerManagerState {
  const options = parseOptions(args.flags ?? {}, kubernetesOf(args.options ?? {}));
  for (const flag of Object.keys(args.flags ?? {}))
    if (!program.acceptsFlag(flag))
      throw new OptionError(`flag --${flag} is not supported: ${program.kind} runs no controller that uses it`);
  const enabled = program.controllers.filter((controller) => isEnabled(controller, options));
  const client = new ApiClient<Tag>(identityOf(program, options, 'shared-informers'), localApiServer(id));
  return new ControllerManagerState(
    program,
    args,
    options,
    client,
    enabled.map((controller) => new ControllerRun(controller, settingsOf(program, controller, options))),
  );
}

export function runContextOf(state: ControllerManagerState, ctx: Context): RunContext {
  return { ctx, scope: new CacheScope(state, ctx), client: state.client };
}

/** Handles one message. */
class Handler {
  private readonly state: ControllerManagerState;
  private readonly around: RunContext;
  /** Controllers whose queues may have new keys. */
  private readonly touched: ControllerRun[] = [];

  constructor(state: ControllerManagerState, ctx: Context) {
    this.state = state;
    this.around = runContextOf(state, ctx);
  }

  private delayEndpoints(delayUs: number): void {
    const { options } = this.state;
    this.state.options = { ...options, numbers: { ...options.numbers, 'endpointslice-updates-batch-period': delayUs } };
  }

  handle(message: Message): void {
    switch (message.type) {
      case 'start':
        this.start();
        break;
      case 'assume':
        this.delayEndpoints(message.endpointDelayMs * 1000);
        break;
      case 'sync':
        this.run(message.controller).sync(message.key, this.around);
        break;
      case 'queue-timer':
        this.onQueueTimer(message);
        break;
      case 'period':
        this.run(message.controller).onPeriod(this.around);
        break;
      case 'pause-over':
        this.run(message.controller).onPauseOver(message.key, this.around);
        break;
      case 'event-retry':
        this.onEventRetry(message);
        break;
      case 'cloud-response':
        this.run(message.tag.controller).onAnswer(message.tag.key, message.tag.index, message, this.around);
        break;
      case 'lease-attempt':
      case 'lease-timeout':
        this.onLeadership(this.state.leader?.onTimer(message, this.around.ctx, this.leaseSender()));
        break;
      case 'api-response':
      case 'watch-event':
      case 'watch-end':
      case 'api-pong':
      case 'api-closed':
      case 'client-tick':
      case 'informer-retry':
      case 'request-due':
        for (const event of this.state.client.receive(this.around.ctx, message)) this.onClientEvent(event);
        break;
      default:
        unreachable(message);
    }
    for (let i = 0; i < this.touched.length; i++) this.touched[i]?.dispatchKeys(this.around);
  }

  private run(name: string): ControllerRun {
    const run = this.state.runs.get(name);
    assert(run !== undefined, `no controller ${name}`);
    return run;
  }

  private start(): void {
    const { state } = this;
    const { ctx } = this.around;
    // Makes the server drop any watches from before this process restarted.
    ctx.send(state.client.endpoint, { type: 'api-connect' });
    if (!state.options.numbers['leader-elect']) {
      this.startLeading();
      return;
    }
    const { numbers, texts } = state.options;
    state.leader = new LeaderLoop({
      namespace: texts['leader-elect-resource-namespace'] ?? '',
      name: texts['leader-elect-resource-name'] ?? '',
      identity: `${instanceOf(ctx.self) || HOSTNAME}_${randomUuid(ctx.random)}`,
      isContested: instanceOf(ctx.self) !== '',
      leaseDurationUs: numbers['leader-elect-lease-duration'] ?? 0,
      renewDeadlineUs: numbers['leader-elect-renew-deadline'] ?? 0,
      retryPeriodUs: numbers['leader-elect-retry-period'] ?? 0,
    });
    state.leader.begin(ctx, this.leaseSender());
  }

  // ---- leadership ----

  private leaseSender(): (spec: RequestSpec, attempt: number) => void {
    const {
      state: { program, client, options },
      around: { ctx },
    } = this;
    return (spec, attempt) =>
      client.request(ctx, spec, { kind: 'lease', attempt }, { ...identityOf(program, options, LEASE_EVENTS), qps: 0 });
  }

  private onLeadership(change: LeadershipChange): void {
    const {
      state,
      around: { ctx },
    } = this;
    if (change === 'elected' && state.leader) this.onElected(state.leader.elector);
    if (change !== 'lost') return;
    // The real process exits when it loses the lease and is restarted as a new candidate with empty caches.
    ctx.explain(LEASE_LOST);
    ctx.spawn(ctx.self, state.args);
  }

  private onElected(elector: LeaderElector): void {
    const { state, around } = this;
    if (elector.lease) {
      state.leaseEvents.record(
        { about: elector.lease, type: 'Normal', reason: 'LeaderElection', message: `${elector.config.identity} became leader` },
        around.ctx,
        around.ctx.messageId,
      );
      this.sendLeaseEvents();
    }
    this.startLeading();
  }

  private sendLeaseEvents(): void {
    const {
      state,
      around: { ctx, client },
    } = this;
    const spec = state.leaseEvents.next(ctx);
    if (spec)
      client.request(ctx, spec, { kind: 'event', controller: LEASE_EVENTS }, identityOf(state.program, state.options, LEASE_EVENTS));
  }

  /** Starts the informers. Each controller starts once its own informers have synced. */
  private startLeading(): void {
    for (const name of this.state.listeners.keys()) {
      const spec = INFORMERS.get(name);
      assert(spec !== undefined, `no informer for ${name}`);
      if (isServed(spec)) this.state.client.watch(this.around.ctx, spec);
      else this.state.client.informers.set(name, emptyInformer(spec));
    }
    for (const run of this.state.runs.values()) this.startIfSynced(run);
  }

  private startIfSynced(run: ControllerRun): void {
    const { client } = this.state;
    if (!run.started && run.controller.watches.every((name) => client.informer(name).synced)) run.start(this.around);
  }

  // ---- client events ----

  private onClientEvent(event: ClientEvent<Tag>): void {
    switch (event.kind) {
      case 'change':
        this.onChange(event.change);
        break;
      case 'synced':
        this.onSynced(event.informer);
        break;
      case 'response': {
        const { tag, response } = event;
        switch (tag.kind) {
          case 'write':
            this.run(tag.controller).onAnswer(tag.key, tag.index, response, this.around);
            break;
          case 'event':
            this.onEventAnswer(tag.controller, event);
            break;
          case 'seat':
            break;
          case 'lease':
            this.onLeadership(
              this.state.leader?.onAnswer(tag.attempt, response.code, response.body as ApiObject, this.around.ctx, this.leaseSender()),
            );
            break;
        }
      }
    }
  }

  private onChange(change: Change): void {
    const { ctx, scope } = this.around;
    const runs = this.state.listeners.get(change.informer) ?? this.state.customListeners;
    // Share one closure among the listeners: pods have a dozen, and most enqueue nothing.
    let current = runs[0] as ControllerRun;
    const enqueue: Enqueue = (key, delayUs) => {
      current.enqueue(ctx, key, delayUs);
      this.markTouched(current);
    };
    for (let i = 0; i < runs.length; i++) {
      current = runs[i] as ControllerRun;
      current.controller.onChange(change, current.state, scope, enqueue);
    }
    if (change.informer === DEFINITIONS) this.followDefinition(change);
  }

  /** Watches custom resources while their definition is established. */
  private followDefinition({ type, object }: Change): void {
    const {
      state: { client, customListeners },
      around: { ctx },
    } = this;
    if (customListeners.length === 0) return;
    const name = object.metadata.name ?? '';
    const gvr = type === 'deleted' ? undefined : customResources(object)[0]?.gvr;
    const known = client.informers.get(name)?.spec.gvr;
    if (known?.version === gvr?.version) return;
    client.unwatch(ctx, name);
    if (gvr) client.watch(ctx, { name, gvr, indexers: CUSTOM_INDEXERS });
  }

  private markTouched(run: ControllerRun): void {
    if (!this.touched.includes(run)) this.touched.push(run);
  }

  private onSynced(informer: string): void {
    for (const run of this.state.listeners.get(informer) ?? []) this.startIfSynced(run);
  }

  private onEventAnswer(controller: string, { response }: ClientEvent<Tag> & { readonly kind: 'response' }): void {
    if (controller !== LEASE_EVENTS) {
      this.run(controller).onEventAnswer(response, this.around);
      return;
    }
    const delayUs = this.state.leaseEvents.onAnswer(response.code, this.around.ctx);
    const timer: EventRetryTimer = { type: 'event-retry', controller };
    if (delayUs > 0) this.around.ctx.after(delayUs, timer);
    else this.sendLeaseEvents();
  }

  private onEventRetry(timer: EventRetryTimer): void {
    if (timer.controller === LEASE_EVENTS) this.sendLeaseEvents();
    else this.run(timer.controller).sendEvents(this.around);
  }

  private onQueueTimer(timer: QueueTimer): void {
    const run = this.run(timer.queue);
    run.queue.onTimer(timer, this.around.ctx.messageId);
    this.markTouched(run);
  }
}

/** Whether discovery lists the resource. */
function isServed({ gvr }: InformerSpec): boolean {
  return byResource(gvr.group, gvr.version, gvr.resource) !== undefined;
}

/** Returns an empty, synced informer for a resource that the server does not serve. */
function emptyInformer(spec: InformerSpec): Informer {
  const informer = new Informer(spec);
  informer.synced = true;
  return informer;
}

/** Creates the actor for a manager program. It takes ControllerManagerArgs and throws OptionError on invalid flags. */
export function managerActor(program: ManagerProgram): Actor<ControllerManagerState, Message> {
  return {
    kind: program.kind,
    init: (id: ActorId, args: unknown) => init(id, program, (args ?? {}) as ControllerManagerArgs),
    receive: (state, message, ctx) => new Handler(state, ctx).handle(message),
    clone: (state) => state.clone(),
  };
}

/** kube-controller-manager with these controllers. */
export function controllerManagerOf(controllers: readonly Controller[]): Actor<ControllerManagerState, Message> {
  return managerActor({
    kind: CONTROLLER_MANAGER,
    controllers,
    credentials: { user: 'system:kube-controller-manager', groups: ['system:authenticated'] },
    acceptsFlag: (flag) => flag !== 'concurrent-service-syncs',
  });
}

/** kube-controller-manager with all its controllers. */
export const controllerManager = controllerManagerOf(CONTROLLERS);
