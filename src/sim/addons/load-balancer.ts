// The cloud provider's load balancers, outside the cluster. Each has an address and forwards connections to nodes unchanged, so
// kube-proxy's rules see that address (ipMode VIP). Responses return directly to the client.
//
// With the traffic policy `Local`, it asks at each connection whether the node has a pod. A real load balancer checks periodically.
import type { JsonObject } from '../api/generated/types.ts';
import type { Actor, ActorId, Context, StartMessage } from '../kernel/actor.ts';
import { formatAddress, parseAddress, rangeOf } from '../net/addresses.ts';
import type { NetDial } from '../wire/network.ts';
import { LOAD_BALANCER, cniId } from '../wire/actors.ts';
import type {
  LoadBalancerStatusResult,
  CloudRequest,
  CloudResponse,
  EnsureLoadBalancer,
  HealthCheck,
  HealthCheckResponse,
  LoadBalancerCall,
} from '../wire/cloud.ts';

/** A documentation range (RFC 5737), which no real host uses. */
export const PUBLIC_RANGE = '203.0.113.0/24';
/** Creating a load balancer takes seconds. Updating or deleting one is faster. */
const CREATE_US = 3_500_000;
const CHANGE_US = 400_000;
const READ_US = 50_000;

interface Balancer extends Omit<EnsureLoadBalancer, 'type'>, LoadBalancerStatusResult {
  /** The time at which the load balancer is ready to accept connections. */
  readonly fromUs: number;
}
export interface LoadBalancerState {
  /** Load balancers by name. */
  readonly balancers: Map<string, Balancer>;
  /** Connections waiting for a health check to find the nodes with endpoints. */
  readonly waiting: Map<number, NetDial>;
  /** The last allocated address. Allocation continues after it, so that a released address is not reused immediately. */
  last: number;
  nextId: number;
}
type Message = StartMessage | CloudRequest | NetDial | HealthCheckResponse;

function receive(state: LoadBalancerState, message: Message, ctx: Context): void {
  switch (message.type) {
    case 'start':
      return;
    case 'cloud-request':
      return onCloudCall(state, message, ctx);
    case 'net-dial':
      return balance(state, message, ctx);
    case 'health-check-response':
      return onHealth(state, message, ctx);
  }
}

function onCloudCall(state: LoadBalancerState, { tag, call }: CloudRequest, ctx: Context): void {
  const { code, body, afterUs } = executeCall(state, call as LoadBalancerCall, ctx.nowUs);
  const response: CloudResponse = { type: 'cloud-response', tag, code, body };
  ctx.send(ctx.from, response, afterUs);
}

interface Outcome {
  readonly code: number;
  readonly body: JsonObject;
  readonly afterUs: number;
}
const errorOutcome = (code: number, message: string): Outcome => ({ code, body: { message }, afterUs: READ_US });

function executeCall(state: LoadBalancerState, call: LoadBalancerCall, nowUs: number): Outcome {
  const known = state.balancers.get(call.name);
  if (call.type === 'ensure-load-balancer') {
    const address = known?.address ?? freeAddress(state);
    if (address === undefined) return errorOutcome(409, 'the quota of external addresses is used up');
    const afterUs = known ? CHANGE_US : CREATE_US;
    state.balancers.set(call.name, { ...call, address, fromUs: known?.fromUs ?? nowUs + afterUs });
    return { code: 200, body: { address }, afterUs };
  }
  if (!known) return errorOutcome(404, `load balancer ${call.name} not found`);
  if (call.type === 'update-load-balancer') state.balancers.set(call.name, { ...known, nodes: call.nodes });
  if (call.type === 'delete-load-balancer') state.balancers.delete(call.name);
  return { code: 200, body: { address: known.address }, afterUs: call.type === 'get-load-balancer' ? READ_US : CHANGE_US };
}

function freeAddress(state: LoadBalancerState): string | undefined {
  const range = rangeOf(PUBLIC_RANGE);
  if (!range) return undefined;
  const taken = new Set([...state.balancers.values()].map(({ address }) => parseAddress(address)));
  const count = range.last - range.first + 1;
  for (let i = 0; i < count; i++) {
    const address = range.first + ((Math.max(state.last, range.first - 1) + 1 - range.first + i) % count);
    if (taken.has(address)) continue;
    state.last = address;
    return formatAddress(address);
  }
  return undefined;
}

/** Forwards a connection to a node. If no load balancer or node accepts it, it gets no response. */
function balance(state: LoadBalancerState, dial: NetDial, ctx: Context): void {
  const balancer = balancerFor(state, dial, ctx.nowUs);
  const node = balancer?.ports.includes(dial.dial.port) && pickNode(balancer.nodes, ctx);
  if (!balancer || !node) return;
  if (!balancer.onlyLocal) return void ctx.send(node, dial);
  const check: HealthCheck = { type: 'health-check', requestId: state.nextId++, service: balancer.service };
  state.waiting.set(check.requestId, dial);
  ctx.send(node, check);
}

function balancerFor({ balancers }: LoadBalancerState, { dial }: NetDial, nowUs: number): Balancer | undefined {
  return [...balancers.values()].find(({ address, fromUs }) => address === dial.host && fromUs <= nowUs);
}

/** Picks a node at random, skipping machines that are off. */
function pickNode(nodes: readonly string[], ctx: Context): ActorId | undefined {
  const up = nodes.map(cniId).filter((node) => ctx.exists(node));
  return up.length > 1 ? up[ctx.random.below(up.length)] : up[0];
}

function onHealth(state: LoadBalancerState, { requestId, healthy }: HealthCheckResponse, ctx: Context): void {
  const dial = state.waiting.get(requestId);
  state.waiting.delete(requestId);
  const balancer = dial && balancerFor(state, dial, ctx.nowUs);
  const node =
    balancer &&
    pickNode(
      balancer.nodes.filter((each) => healthy.includes(each)),
      ctx,
    );
  if (dial && node) ctx.send(node, dial);
}

export const loadBalancer: Actor<LoadBalancerState, Message> = {
  kind: LOAD_BALANCER,
  init: () => ({ balancers: new Map(), waiting: new Map(), last: 0, nextId: 1 }),
  receive,
  clone: (state) => ({ ...state, balancers: new Map(state.balancers), waiting: new Map(state.waiting) }),
};
