// Provisions a cloud load balancer for every LoadBalancer Service (models kubernetes/cloud-provider controllers/service).
import type { Node, Service } from '../../api/generated/types.ts';
import { keyOf } from '../../api/meta.ts';
import { SERVICES } from '../../api/resources.ts';
import { patchRequest } from '../../client/requests.ts';
import { errorText, isNotFound, isSuccess } from '../api-errors.ts';
import type { CloudCall, Controller, PlanExplanation, Round, Scope, WriteResult } from '../controller.ts';
import { SyncError, beginSteps, continueSteps, runSteps } from '../steps.ts';
import type { Action, Journal, Outcome, Steps } from '../steps.ts';
import { END, write } from '../writes.ts';
import { LOAD_BALANCER } from '../../wire/actors.ts';
import type { LoadBalancerStatusResult, LoadBalancerCall } from '../../wire/cloud.ts';

const NAME = 'service-controller';
const FINALIZER = 'service.kubernetes.io/load-balancer-cleanup';
const EXCLUDED = 'node.kubernetes.io/exclude-from-external-load-balancers';
const TO_BE_DELETED = 'ToBeDeletedByClusterAutoscaler';
/** The key prefix for syncs that only update a load balancer's node list. */
const HOSTS = 'hosts:';
/** The strings that Go's strconv.ParseBool parses as false. */
const FALSE = new Set(['0', 'f', 'F', 'false', 'FALSE', 'False']);

interface SyncInput {
  readonly service: Service;
  readonly nodes: readonly string[];
  readonly onlyHosts: boolean;
}
interface State {
  /** The node list last sent to each Service's load balancer, by `namespace/name`. */
  readonly hosts: Map<string, readonly string[]>;
}

export const serviceController: Controller<State, Journal<SyncInput>> = {
  name: NAME,
  watches: ['services', 'nodes'],
  workers: 1,
  workersOption: 'concurrent-service-syncs',
  retryDelays: { firstUs: 5_000_000, longestUs: 300_000_000 },
  init: () => ({ hosts: new Map() }),
  clone: ({ hosts }) => ({ hosts: new Map(hosts) }),
  onChange({ type, informer, object, old }, { hosts }, _scope, enqueue) {
    if (informer === 'nodes') {
      if (hosts.size > 0 && (type !== 'updated' || isIncluded(object as Node) !== isIncluded(old as unknown as Node)))
        for (const key of hosts.keys()) enqueue(HOSTS + key);
      return;
    }
    const service = object as Service;
    if (type === 'deleted') hosts.delete(keyOf(service));
    else if (needsCleanup(service) || needsUpdate(old as Service | undefined, service)) enqueue(keyOf(service));
  },
  reconcile(key, state, scope) {
    const onlyHosts = key.startsWith(HOSTS);
    const service = scope.informer('services').get(onlyHosts ? key.slice(HOSTS.length) : key) as Service | undefined;
    if (!service) return END;
    const nodes = nodesFor(scope);
    if (onlyHosts && (!wantsBalancer(service) || nodes.join() === state.hosts.get(keyOf(service))?.join())) return END;
    return run(beginSteps({ service, nodes, onlyHosts }), state);
  },
  proceed: (_key, journal, results, state) => run(continueSteps(journal, results), state),
};

/** A Service with a loadBalancerClass belongs to another controller. */
function wantsBalancer({ spec }: Service): boolean {
  return spec?.type === 'LoadBalancer' && spec.loadBalancerClass === undefined;
}

function needsCleanup({ metadata, spec }: Service): boolean {
  return (metadata.finalizers?.includes(FINALIZER) ?? false) && (metadata.deletionTimestamp !== undefined || spec?.type !== 'LoadBalancer');
}

function needsUpdate(old: Service | undefined, service: Service): boolean {
  if (!old) return wantsBalancer(service);
  return (wantsBalancer(old) || wantsBalancer(service)) && balancerFingerprint(old) !== balancerFingerprint(service);
}

/** Serializes the Service fields that affect its load balancer, for change detection. */
function balancerFingerprint(service: Service): string {
  const { metadata, spec = {} } = service;
  return JSON.stringify([
    wantsBalancer(service),
    metadata.uid,
    metadata.annotations,
    spec.ports,
    spec.loadBalancerSourceRanges,
    spec.loadBalancerIP,
    spec.externalIPs,
    spec.sessionAffinity,
    spec.sessionAffinityConfig,
    spec.externalTrafficPolicy,
    spec.healthCheckNodePort,
    spec.ipFamilies?.length,
  ]);
}

function isIncluded({ metadata }: Node): boolean {
  const excluded = metadata.labels?.[EXCLUDED];
  return excluded === undefined || FALSE.has(excluded);
}

function nodesFor(scope: Scope): readonly string[] {
  return ([...scope.informer('nodes').objects.values()] as Node[])
    .filter(
      (node) =>
        node.metadata.deletionTimestamp === undefined &&
        isIncluded(node) &&
        !(node.spec?.taints ?? []).some(({ key }) => key === TO_BE_DELETED),
    )
    .map(({ metadata }) => metadata.name ?? '')
    .sort();
}

// ---- sync ----

function run(journal: Journal<SyncInput>, state: State): Round<Journal<SyncInput>> {
  return runSteps(journal, (input, steps) => (input.onlyHosts ? updateHosts(input, steps, state) : sync(input, steps, state)), explain);
}

function explain({ service, nodes }: SyncInput, actions: readonly Action[]): PlanExplanation {
  const address = service.status?.loadBalancer?.ingress?.[0]?.ip ?? '';
  return {
    about: 'plan',
    controller: NAME,
    key: keyOf(service),
    observed: { type: service.spec?.type ?? '', address },
    desired: { nodes: nodes.length },
    actions,
  };
}

function sync(input: SyncInput, steps: Steps, state: State): Outcome {
  const { service } = input;
  try {
    if (wantsBalancer(service) && !needsCleanup(service)) ensure(input, steps, state);
    else remove(service, steps, state);
  } catch (error) {
    if (error instanceof SyncError)
      steps.event({
        about: service,
        type: 'Warning',
        reason: 'SyncLoadBalancerFailed',
        message: `Error syncing load balancer: ${error.message}`,
      });
    throw error;
  }
  return {};
}

function ensure({ service, nodes }: SyncInput, steps: Steps, { hosts }: State): void {
  normal(steps, service, 'EnsuringLoadBalancer', 'Ensuring load balancer');
  if (!service.metadata.finalizers?.includes(FINALIZER))
    patch(service, { metadata: { finalizers: [FINALIZER] } }, 'failed to add load balancer cleanup finalizer', steps);
  if (nodes.length === 0) warnOfNoNodes(service, steps);
  hosts.set(keyOf(service), nodes);
  const { spec = {} } = service;
  const made = steps.attempt(
    cloud({
      type: 'ensure-load-balancer',
      name: balancerName(service),
      service: keyOf(service),
      ports: (spec.ports ?? []).map(({ port }) => port),
      nodes,
      onlyLocal: spec.externalTrafficPolicy === 'Local',
    }),
  );
  expectSuccess(made, 'failed to ensure load balancer');
  const { address } = made.body as unknown as LoadBalancerStatusResult;
  steps.action('balancerEnsured', { address, nodes: nodes.length });
  normal(steps, service, 'EnsuredLoadBalancer', 'Ensured load balancer');
  const [known] = service.status?.loadBalancer?.ingress ?? [];
  if (known?.ip !== address) patchStatus(service, [{ ip: address, ipMode: 'VIP' }], steps);
}

function remove(service: Service, steps: Steps, { hosts }: State): void {
  const found = steps.attempt(cloud({ type: 'get-load-balancer', name: balancerName(service) }));
  if (!isNotFound(found)) {
    expectSuccess(found, 'failed to check if load balancer exists before cleanup');
    normal(steps, service, 'DeletingLoadBalancer', 'Deleting load balancer');
    const gone = steps.attempt(cloud({ type: 'delete-load-balancer', name: balancerName(service) }));
    if (!isNotFound(gone)) expectSuccess(gone, 'failed to delete load balancer');
    steps.action('balancerDeleted', {});
  }
  hosts.delete(keyOf(service));
  if (service.metadata.finalizers?.includes(FINALIZER))
    patch(
      service,
      { metadata: { '$deleteFromPrimitiveList/finalizers': [FINALIZER] } },
      'failed to remove load balancer cleanup finalizer',
      steps,
    );
  normal(steps, service, 'DeletedLoadBalancer', 'Deleted load balancer');
  if (service.status?.loadBalancer?.ingress) patchStatus(service, null, steps);
}

function updateHosts({ service, nodes }: SyncInput, steps: Steps, { hosts }: State): Outcome {
  hosts.set(keyOf(service), nodes);
  const updated = steps.attempt(cloud({ type: 'update-load-balancer', name: balancerName(service), nodes }));
  if (isNotFound(updated)) return {};
  expectSuccess(updated, 'failed to update load balancer hosts');
  steps.action('balancerHosts', { nodes: nodes.length });
  if (nodes.length === 0) warnOfNoNodes(service, steps);
  else normal(steps, service, 'UpdatedLoadBalancer', 'Updated load balancer with new hosts');
  return {};
}

// ---- helpers ----

const cloud = (call: LoadBalancerCall): CloudCall => ({ to: LOAD_BALANCER, call, purpose: call.type });

/** Returns the name that most cloud providers use (DefaultLoadBalancerName). */
function balancerName({ metadata }: Service): string {
  return `a${(metadata.uid ?? '').replaceAll('-', '')}`.slice(0, 32);
}

function expectSuccess(result: WriteResult, what: string): void {
  if (!isSuccess(result)) throw new SyncError(`${what}: ${errorText(result)}`);
}

function patch({ metadata: { namespace = '', name = '' } }: Service, body: object, what: string, steps: Steps): void {
  expectSuccess(steps.attempt(write('patchService', patchRequest(SERVICES, namespace, name, 'strategic', body, 'status'))), what);
}

/** Patches the load balancer status, ignoring a Service that has been deleted. */
function patchStatus(
  { metadata: { namespace = '', name = '' } }: Service,
  ingress: readonly { readonly ip: string; readonly ipMode: 'VIP' }[] | null,
  steps: Steps,
): void {
  const body = { status: { loadBalancer: { ingress } } };
  const result = steps.attempt(write('updateStatus', patchRequest(SERVICES, namespace, name, 'strategic', body, 'status')));
  if (!isNotFound(result)) expectSuccess(result, 'failed to update load balancer status');
}

function normal(steps: Steps, about: Service, reason: string, message: string): void {
  steps.event({ about, type: 'Normal', reason, message });
}

function warnOfNoNodes(about: Service, steps: Steps): void {
  steps.event({ about, type: 'Warning', reason: 'UnAvailableLoadBalancer', message: 'There are no available nodes for LoadBalancer' });
}
