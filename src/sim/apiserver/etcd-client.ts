// The API server's side of etcd with several members (models clientv3 with a list of endpoints): it speaks to one of them and
// turns to the next when that one is gone, silent, or cannot get anything committed. Reads are asked again by themselves;
// a write that may have been carried out is not. With one member there is nothing to turn to, and nothing is kept for it.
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
  /** Whom it speaks to. */
  at: ActorId;
  /** Whose connections have ended. */
  down: ReadonlySet<ActorId>;
  /** What waits for an answer, by its number. */
  asked: Map<number, Asked>;
  heardUs: number;
  timerArmed: boolean;
  /** It has not answered in time, and not since. */
  wasSilent: boolean;
}

export interface EtcdSilence {
  readonly type: 'etcd-silence';
}

/** What is not acknowledged for so long breaks a connection (gRPC's keepalive timeout, as TCP_USER_TIMEOUT). */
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

/** Puts a question to etcd; whoever waits for the answer has been noted under its number. */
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

/** Whether an error says that this member cannot do it now, and perhaps another can (gRPC's code Unavailable). */
export function isUnavailable(error: string | undefined): error is string {
  return error === CONNECTION_LOST || error === ERR_LEADER_CHANGED || error?.startsWith(ERR_TIMEOUT) === true;
}

/** Writes may have been carried out although nobody says so; to grant one lease more does no harm. */
export function changes(question: Question): boolean {
  return question.type === 'etcd-compact' || (question.type === 'etcd-txn' && isWrite(question));
}
