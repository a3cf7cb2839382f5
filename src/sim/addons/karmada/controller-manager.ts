// karmada-controller-manager in Push mode: it watches the host, and writes to the API server of each member.
import { HOST_CLUSTER } from '#lib/kubernetes/federation.ts';
import { keyFor } from '../../api/meta.ts';
import type { ApiObject } from '../../api/meta.ts';
import type { ClientMessage } from '../../client/client.ts';
import type { Change } from '../../client/informer.ts';
import { getRequest } from '../../client/requests.ts';
import type { Actor, Context, StartMessage } from '../../kernel/actor.ts';
import { KARMADA_CONTROLLER_MANAGER } from '../../wire/federation.ts';
import { EVICTION_TIMEOUT_US, aggregate, detect, evict } from './bindings.ts';
import { PROBE_PERIOD_US, isReady, syncCluster } from './clusters.ts';
import type { Health } from './clusters.ts';
import { ControlLoop, remove } from './control-loop.ts';
import type { LoopTimer, Reconciler, Write } from './control-loop.ts';
import { ALL_KINDS, MANAGED_LABEL, PROPAGATED_KINDS, bindingName, executionSpace } from './types.ts';
import type { Cluster, ResourceBinding, Template, Work } from './types.ts';
import { ensureWork, execute, workName } from './works.ts';
import type { KubernetesVersion } from '#lib/kubernetes/version.ts';

interface ProbeTimer {
  readonly type: 'karmada-probe';
}

export interface ManagerArgs {
  readonly members: readonly string[];
  /** The version of the member clusters. */
  readonly kubernetes: KubernetesVersion;
}

interface ManagerState extends ManagerArgs {
  readonly loop: ControlLoop;
  readonly health: Map<string, Health>;
  /** The time of each health check that has not been answered yet. */
  readonly probedUs: Map<string, number>;
}

const READYZ = getRequest({ group: '', version: '', resource: '' }, '', '/readyz');
const RESERVED_NAMESPACE = /^(?:kube-|karmada-|default$)/;

/** A queue key names a template or a Cluster: `Deployment/default/web`, `Cluster//member1`. */
const queueKey = (kind: string, namespace = '', name = ''): string => `${kind}/${namespace}/${name}`;
const keyOfObject = ({ kind, metadata }: ApiObject): string => queueKey(kind, metadata.namespace, metadata.name);

function keysFor({ informer, object }: Change, loop: ControlLoop): readonly string[] {
  const templates = (): readonly ApiObject[] => Object.keys(PROPAGATED_KINDS).flatMap((kind) => loop.list(kind));
  const manifestsOf = (work: ApiObject): readonly ApiObject[] => (work as Work).spec.workload.manifests;
  switch (informer) {
    case 'PropagationPolicy':
      return templates()
        .filter(({ metadata }) => metadata.namespace === object.metadata.namespace)
        .map(keyOfObject);
    case 'ClusterTaintPolicy':
      return loop.list('Cluster').map(keyOfObject);
    case 'Cluster':
      return [object, ...loop.list('Work').flatMap(manifestsOf)].map(keyOfObject);
    case 'ResourceBinding': {
      const { kind, namespace, name } = (object as ResourceBinding).spec.resource;
      return [queueKey(kind, namespace, name)];
    }
    case 'Work':
      return manifestsOf(object).map(keyOfObject);
    default:
      return [keyOfObject(object)];
  }
}

/** Reconciles the whole path of one template: its binding, its Works and its copies in the members. */
function syncTemplate({ members, loop }: ManagerState, key: string, ctx: Context): readonly Write[] {
  const [kind = '', namespace = '', name = ''] = key.split('/');
  if (!Object.hasOwn(PROPAGATED_KINDS, kind)) return [];
  const found = loop.get<Template>(kind, keyFor(namespace, name));
  const template = found?.metadata.deletionTimestamp ? undefined : found;
  const binding = loop.get<ResourceBinding>('ResourceBinding', keyFor(namespace, bindingName(kind, name)));
  const everywhere = kind === 'Namespace' && !RESERVED_NAMESPACE.test(name) ? members.map((member) => ({ name: member })) : [];
  const { clusters = everywhere, gracefulEvictionTasks: evictions = [] } = (template && binding?.spec) ?? {};
  const works = new Map<string, Work>();
  const writes: Write[] = template ? [...detect(template, binding, loop)] : binding ? [remove(binding)] : [];
  // Existing Works wait for the scheduler, so that a member never gets a new template with an outdated share.
  const isScheduling = writes.length > 0 || binding?.status?.schedulerObservedGeneration !== binding?.metadata.generation;
  for (const member of members) {
    const work = loop.get<Work>('Work', keyFor(executionSpace(member), workName(kind, namespace, name)));
    const target = clusters.find((each) => each.name === member);
    if (template && target) writes.push(...(work && isScheduling ? [] : ensureWork(template, target, work)));
    else if (work && !work.metadata.deletionTimestamp && !evictions.some(({ fromCluster }) => fromCluster === member))
      writes.push(remove(work));
    if (work) works.set(member, work);
    if (!isReady(loop.get<Cluster>('Cluster', member)) || !loop.isSynced(member)) continue;
    const copy = loop.get<Template>(kind, keyFor(namespace, name), member);
    if (work) writes.push(...execute(member, work, loop, ctx.unixUs));
    // The copy was created while its Work was being deleted.
    else if (copy && !target && !copy.metadata.deletionTimestamp) writes.push(remove(copy, member));
  }
  if (!template || !binding) return writes;
  if (evictions.length > 0) loop.enqueueAfter(key, EVICTION_TIMEOUT_US, ctx);
  return [...writes, ...evict(binding, loop, ctx.unixUs), ...aggregate(binding, template, works, ctx.unixUs)];
}

function recordHealth({ health, loop }: ManagerState, member: string, isHealthy: boolean, atUs: number, ctx: Context): void {
  if (health.get(member)?.isHealthy !== isHealthy) health.set(member, { isHealthy, sinceUs: atUs });
  loop.enqueue(queueKey('Cluster', '', member), ctx);
}

function probe(state: ManagerState, ctx: Context): void {
  for (const member of state.members) {
    const unansweredUs = state.probedUs.get(member);
    if (unansweredUs === undefined) {
      state.probedUs.set(member, ctx.nowUs);
      state.loop.request(ctx, member, READYZ);
    } else recordHealth(state, member, false, unansweredUs, ctx);
  }
  ctx.after(PROBE_PERIOD_US, { type: 'karmada-probe' } satisfies ProbeTimer);
}

function reconcilerOf(state: ManagerState, ctx: Context): Reconciler {
  return {
    keysFor,
    writesFor(key, loop) {
      const [kind, , name = ''] = key.split('/');
      if (kind !== 'Cluster') return syncTemplate(state, key, ctx);
      return state.members.includes(name) ? syncCluster(name, state.health.get(name), loop, state.kubernetes, ctx) : [];
    },
    onResponse(member, { code }) {
      state.probedUs.delete(member);
      recordHealth(state, member, code === 200, ctx.nowUs, ctx);
    },
  };
}

export const karmadaControllerManager: Actor<ManagerState, StartMessage | ClientMessage | LoopTimer | ProbeTimer> = {
  kind: KARMADA_CONTROLLER_MANAGER,
  init: (_id, args) => ({
    ...(args as ManagerArgs),
    loop: new ControlLoop(KARMADA_CONTROLLER_MANAGER),
    health: new Map(),
    probedUs: new Map(),
  }),
  receive(state, message, ctx) {
    const { loop, members } = state;
    const reconciler = reconcilerOf(state, ctx);
    if (message.type === 'start') {
      loop.watch(ctx, HOST_CLUSTER, Object.keys(ALL_KINDS));
      for (const member of members) loop.watch(ctx, member, Object.keys(PROPAGATED_KINDS), { labelSelector: `${MANAGED_LABEL}=true` });
    }
    if (message.type === 'start' || message.type === 'karmada-probe') probe(state, ctx);
    else loop.receive(message, reconciler, ctx);
    loop.drain(reconciler, ctx);
  },
  clone: (state) => ({ ...state, loop: state.loop.clone(), health: new Map(state.health), probedUs: new Map(state.probedUs) }),
};
