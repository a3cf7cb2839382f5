// The API server's client for a multi-member etcd (models clientv3 with a list of endpoints). It uses one member and fails over to the next
// when that one is down, unresponsive or unable to commit. Reads are retried automatically; writes that may have been committed are not.
// With a single member there is no failover, and requests are not tracked.
//
// The real client balances its requests over all members.
import { ERR_LEADER_CHANGED, ERR_TIMEOUT, isWrite } from '../wire/etcd.ts';
import { membersOf } from '../wire/actors.ts';
import type { EtcdCompact, EtcdLeaseGrant, EtcdRange, EtcdTxn } from '../wire/etcd.ts';
import type { ActorId, Context } from '../kernel/actor.ts';
import { instanceOf } from '#lib/kubernetes/actor-id.ts';

type EtcdRequest = EtcdTxn | EtcdRange | EtcdCompact | EtcdLeaseGrant;
interface InFlightRequest {
  readonly question: EtcdRequest;
  /** The member that the request was sent to, or '' while there is no connection. */
  readonly to: ActorId;
  readonly atUs: number;
}

export interface EtcdClient {
  readonly members: readonly ActorId[];
  /** The member in use. */
  at: ActorId;
  /** Members whose connection has closed. */
  down: ReadonlySet<ActorId>;
  /** Requests in flight, by id. */
  asked: Map<number, InFlightRequest>;
  heardUs: number;
  timerArmed: boolean;
  /** Set when etcd times out, until it responds again. */
  wasSilent: boolean;
}

export interface EtcdKeepaliveTimer {
  readonly type: 'etcd-silence';
}

/** The connection breaks when data is unacknowledged for this long (gRPC's keepalive timeout, as TCP_USER_TIMEOUT). */
export const KEEPALIVE_TIMEOUT_US = 10_000_000;
export const CONNECTION_LOST = 'rpc error: code = Unavailable desc = error reading from server: EOF';

/** Starts with the member on the server's own machine, if there is one. Throws OptionError. */
export function newEtcdClient(server: ActorId, args: unknown): EtcdClient {
  const members = membersOf((args as { readonly options?: Readonly<Record<string, string>> } | undefined)?.options ?? {});
  const at = members.find((member) => instanceOf(member) === instanceOf(server)) ?? members[0] ?? '';
  return { members, at, down: new Set(), asked: new Map(), heardUs: 0, timerArmed: false, wasSilent: false };
}

export function cloneEtcdClient(client: EtcdClient): EtcdClient {
  return { ...client, asked: new Map(client.asked) };
}

/** Sends a request to etcd. The caller must have registered a pending operation under its id. */
export function sendToEtcd({ etcd }: { readonly etcd: EtcdClient }, question: EtcdRequest, ctx: Context, processingUs = 0): void {
  if (etcd.members.length > 1) {
    const isConnected = !etcd.down.has(etcd.at);
    etcd.asked.set(question.requestId, { question, to: isConnected ? etcd.at : '', atUs: ctx.nowUs });
    if (!isConnected) return;
    armKeepaliveTimer(etcd, ctx);
  }
  ctx.send(etcd.at, question, processingUs);
}

export function armKeepaliveTimer(etcd: EtcdClient, ctx: Context): void {
  if (etcd.timerArmed) return;
  etcd.timerArmed = true;
  const timer: EtcdKeepaliveTimer = { type: 'etcd-silence' };
  ctx.after(KEEPALIVE_TIMEOUT_US, timer);
}

/** Whether an error means that this member is unavailable and another may succeed (gRPC code Unavailable). */
export function isUnavailable(error: string | undefined): error is string {
  return error === CONNECTION_LOST || error === ERR_LEADER_CHANGED || error?.startsWith(ERR_TIMEOUT) === true;
}

/** Whether a request is unsafe to retry: an unacknowledged write may have been committed. A duplicate lease grant is harmless. */
export function isUnsafeToRetry(question: EtcdRequest): boolean {
  return question.type === 'etcd-compact' || (question.type === 'etcd-txn' && isWrite(question));
}
