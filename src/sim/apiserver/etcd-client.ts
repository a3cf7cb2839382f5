// The API server's client for a multi-member etcd (models clientv3 with a list of endpoints). It uses one member and fails over to the next
// when that one is down, unresponsive or unable to commit. Reads are retried automatically; writes that may have been committed are not.
// With a single member there is no failover, and requests are not tracked.
import { ERR_LEADER_CHANGED, ERR_TIMEOUT, isWrite } from '../wire/etcd.ts';
import { membersOf } from '../wire/actors.ts';
import type { EtcdCompact, EtcdLeaseGrant, EtcdRange, EtcdTxn } from '../wire/etcd.ts';
import type { ActorId, Context } from '../kernel/actor.ts';

type Question = EtcdTxn | EtcdRange | EtcdCompact | EtcdLeaseGrant;
interface Asked {
  readonly question: Question;
  /** '' while there is no connection. */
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
  asked: Map<number, Asked>;
  heardUs: number;
  timerArmed: boolean;
  /** Set when etcd times out, until it responds again. */
  wasSilent: boolean;
}

export interface EtcdSilence {
  readonly type: 'etcd-silence';
}

/** The connection breaks when data is unacknowledged for this long (gRPC's keepalive timeout, as TCP_USER_TIMEOUT). */
export const SILENCE_US = 10_000_000;
export const CONNECTION_LOST = 'rpc error: code = Unavailable desc = error reading from server: EOF';

/** Throws OptionError. */
export function newEtcdClient(args: unknown): EtcdClient {
  const members = membersOf((args as { readonly options?: Readonly<Record<string, string>> } | undefined)?.options ?? {});
  return { members, at: members[0] ?? '', down: new Set(), asked: new Map(), heardUs: 0, timerArmed: false, wasSilent: false };
}

export function cloneEtcdClient(client: EtcdClient): EtcdClient {
  return { ...client, asked: new Map(client.asked) };
}

/** Sends a request to etcd. The caller must have registered a pending operation under its id. */
export function askEtcd({ etcd }: { readonly etcd: EtcdClient }, question: Question, ctx: Context, processingUs = 0): void {
  if (etcd.members.length > 1) {
    const isConnected = !etcd.down.has(etcd.at);
    etcd.asked.set(question.requestId, { question, to: isConnected ? etcd.at : '', atUs: ctx.nowUs });
    if (!isConnected) return;
    watchSilence(etcd, ctx);
  }
  ctx.send(etcd.at, question, processingUs);
}

export function watchSilence(etcd: EtcdClient, ctx: Context): void {
  if (etcd.timerArmed) return;
  etcd.timerArmed = true;
  const timer: EtcdSilence = { type: 'etcd-silence' };
  ctx.after(SILENCE_US, timer);
}

/** Whether an error means that this member is unavailable and another may succeed (gRPC code Unavailable). */
export function isUnavailable(error: string | undefined): error is string {
  return error === CONNECTION_LOST || error === ERR_LEADER_CHANGED || error?.startsWith(ERR_TIMEOUT) === true;
}

/** Whether a request is unsafe to retry: an unacknowledged write may have been committed. A duplicate lease grant is harmless. */
export function changes(question: Question): boolean {
  return question.type === 'etcd-compact' || (question.type === 'etcd-txn' && isWrite(question));
}
