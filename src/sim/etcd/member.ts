// One member of an etcd cluster (models etcdserver). Writes go through the Raft log and every member applies them once committed. Reads
// wait until this member has applied the leader's commit index. Requests that wait too long time out.
//
// Unlike in real etcd, lease renewals go through the Raft log, and leadership is never transferred.
import { API_SERVER, API_SERVERS } from '../wire/actors.ts';
import type { ActorId, Context, Explanation } from '../kernel/actor.ts';
import { OptionError } from '#lib/base/option-error.ts';
import type { Member, Read } from './member-state.ts';
import type { EtcdConnection, EtcdRange, EtcdTxn, EtcdWake, EtcdWatch, MemberMessage, Proposal, ToEtcd } from '../wire/etcd.ts';
import { ERR_LEADER_CHANGED, ERR_TIMEOUT, isWrite } from '../wire/etcd.ts';
import { wake } from './raft/heartbeats.ts';
import { dueUs, nextCommitted, propose, takeReady, restart, markPersisted, step, tick } from './raft/raft.ts';
import { readIndex } from './raft/reads.ts';
import { ELECTION_US, newRaft } from './raft/state.ts';
import { answerRange, answerTxn, checkLeases, execute, openWatch, respond } from './serve.ts';
import { syncUs } from './state.ts';
import type { EtcdState } from './state.ts';
import { EtcdStore } from './store.ts';

/** Timer for elections, heartbeats and request timeouts. */
export interface EtcdTick {
  readonly type: 'etcd-tick';
}
export interface EtcdSynced {
  readonly type: 'etcd-synced';
}

/** The member starts an election because it heard from no leader for an election timeout. `attempt` counts from 1. */
export interface ElectionExplanation extends Explanation {
  readonly about: 'election';
  readonly attempt: number;
}

/** The possible clients. A world has either the first or the others. */
const SERVERS = [API_SERVER, ...API_SERVERS];
const TICK: EtcdTick = { type: 'etcd-tick' };
const SYNCED: EtcdSynced = { type: 'etcd-synced' };
/** Five seconds and two election timeouts (ServerConfig.ReqTimeout). */
const REQUEST_TIMEOUT_US = 5_000_000 + 2 * ELECTION_US;
const READ_RETRY_US = 500_000;
const ERR_TIMEOUT_LEADER_FAILED = 'etcdserver: request timed out, possibly due to previous leader failure';

type Flags = Readonly<Record<string, string | undefined>>;

function countOf(flags: Flags, name: string, usual: number): number {
  const value = flags[name] ?? String(usual);
  if (!/^[1-9]\d*$/.test(value))
    throw new OptionError(`invalid value ${JSON.stringify(value)} for flag -${name}: expected a number of at least 1`);
  return Number(value);
}

/** Creates a cluster member. Throws OptionError for invalid flags. */
export function newMember(id: ActorId, members: readonly ActorId[], flags: Flags): Member {
  return {
    raft: newRaft(id, members),
    log: { snapshotCount: countOf(flags, 'snapshot-count', 10_000), catchUpEntries: countOf(flags, 'snapshot-catchup-entries', 5_000) },
    lastId: 0,
    asked: new Map(),
    reading: undefined,
    nextReads: [],
    early: [],
    gone: new Set(),
    lead: '',
    electedUs: -Infinity,
    attempts: 0,
    timer: undefined,
    sync: 0,
  };
}

export function startMember(state: EtcdState, member: Member, ctx: Context): void {
  if (state.up) return;
  state.up = true;
  state.leaseTimerUs = Infinity;
  restart(member.raft, ctx);
  notifyClients(true, [...SERVERS, ...member.raft.peers], ctx);
  processReady(state, member, ctx);
}

/** Stops the process. Pending requests and watches are dropped; data on disk is kept. */
export function stopMember(state: EtcdState, member: Member, ctx: Context): void {
  state.up = false;
  state.watches.clear();
  ctx.cancel(member.sync);
  if (member.timer) ctx.cancel(member.timer.id);
  Object.assign(member, { asked: new Map(), gone: new Set(), reading: undefined, nextReads: [], early: [], lead: '', timer: undefined });
  notifyClients(false, [...SERVERS, ...member.raft.peers], ctx);
}

/** Notifies clients that this member is up or down, so that they need not detect it by probing. */
function notifyClients(up: boolean, clients: readonly ActorId[], ctx: Context): void {
  const connection: EtcdConnection = { type: 'etcd-connection', up };
  for (const client of clients) if (ctx.exists(client)) ctx.send(client, connection);
}

export function onMemberMessage(
  state: EtcdState,
  member: Member,
  message: ToEtcd | MemberMessage | EtcdConnection | EtcdTick | EtcdWake | EtcdSynced | { readonly type: 'etcd-lease-check' },
  ctx: Context,
): void {
  const { raft } = member;
  switch (message.type) {
    case 'etcd-tick':
      member.timer = undefined;
      explainElection(member, ctx);
      tick(raft, ctx);
      expireRequests(state, member, ctx);
      break;
    case 'etcd-connection':
      setPeerStatus(member, ctx.from, message.up);
      break;
    case 'etcd-wake':
      wake(raft, ctx);
      break;
    case 'etcd-synced':
      markPersisted(raft);
      break;
    case 'etcd-lease-check':
      endLeases(state, member, ctx);
      break;
    case 'etcd-range':
      read(member, message, ctx);
      break;
    case 'etcd-txn':
      if (isWrite(message)) write(member, message, ctx);
      else read(member, message, ctx);
      break;
    case 'etcd-watch':
      watch(state, member, message, ctx.from, ctx);
      break;
    case 'etcd-cancel-watch':
      member.early = member.early.filter((each) => each.client !== ctx.from || each.watch.watchId !== message.watchId);
      state.watches.remove(ctx.from, message.watchId);
      break;
    case 'etcd-compact':
    case 'etcd-lease-grant':
    case 'etcd-lease-keepalive':
    case 'etcd-lease-revoke':
      write(member, message, ctx);
      break;
    default:
      setPeerStatus(member, ctx.from, true);
      if (step(raft, ctx.from, message, ctx) && message.type === 'raft-snapshot') installSnapshot(state, EtcdStore.load(message.data), ctx);
  }
  processReady(state, member, ctx);
}

function setPeerStatus(member: Member, peer: ActorId, up: boolean): void {
  if (member.gone.has(peer) !== up) return;
  const gone = new Set(member.gone);
  if (up) gone.delete(peer);
  else gone.add(peer);
  member.gone = gone;
}

function explainElection(member: Member, ctx: Context): void {
  const { role, electionUs } = member.raft;
  if (role === 'leader' || ctx.nowUs < electionUs) return;
  const explanation: ElectionExplanation = { about: 'election', attempt: ++member.attempts };
  ctx.explain(explanation);
}

/** Processes Raft's pending output, applies committed entries, serves ready reads and resets the timer. */
function processReady(state: EtcdState, member: Member, ctx: Context): void {
  followLeader(state, member, ctx);
  flushRaftOutput(state, member, ctx);
  apply(state, member, ctx);
  answerReads(state, member, ctx);
  flushRaftOutput(state, member, ctx);
  armTimer(member, ctx);
}

/** Sends Raft's outgoing messages and starts an fsync of its log if needed. */
function flushRaftOutput(state: EtcdState, member: Member, ctx: Context): void {
  const { messages, write: begins } = takeReady(member.raft);
  for (const { to, message } of messages) {
    if (member.gone.has(to)) continue;
    const sent: MemberMessage = message.type === 'raft-snapshot' ? { ...message, data: state.store.save() } : message;
    ctx.send(to, sent);
  }
  if (begins) member.sync = ctx.after(syncUs(ctx), SYNCED);
}

function armTimer(member: Member, ctx: Context): void {
  const [oldest] = member.asked.values();
  const atUs = Math.min(
    dueUs(member.raft),
    oldest ? oldest.sinceUs + REQUEST_TIMEOUT_US : Infinity,
    member.reading ? member.reading.retryUs : Infinity,
  );
  if (atUs === Infinity || (member.timer && member.timer.atUs <= atUs)) return;
  if (member.timer) ctx.cancel(member.timer.id);
  member.timer = { id: ctx.after(Math.max(0, atUs - ctx.nowUs), TICK), atUs };
}

/** Handles a leader change: pending reads fail so that clients retry, and a new leader takes over lease expiry. */
function followLeader(state: EtcdState, member: Member, ctx: Context): void {
  const { lead, id } = member.raft;
  if (lead === member.lead) return;
  member.lead = lead;
  if (lead === '') return;
  member.electedUs = ctx.nowUs;
  member.attempts = 0;
  if (member.reading) failReads(state, member, ERR_LEADER_CHANGED, ctx);
  if (lead !== id) return;
  state.store.renewLeases(ctx.nowUs);
  endLeases(state, member, ctx);
}

/** Only the leader expires leases. It replicates the revocations through the log. */
function endLeases(state: EtcdState, member: Member, ctx: Context): void {
  const { raft } = member;
  if (raft.role !== 'leader') state.leaseTimerUs = Infinity;
  else
    checkLeases(state, ctx, (lease) => {
      const command = { member: raft.id, id: ++member.lastId, request: { type: 'etcd-lease-revoke', requestId: 0, lease } as const };
      propose(raft, [command]);
    });
}

// ---- writes ----

function write(member: Member, request: Proposal, ctx: Context): void {
  const id = ++member.lastId;
  member.asked.set(id, { requestId: request.requestId, client: ctx.from, cause: ctx.messageId, sinceUs: ctx.nowUs });
  propose(member.raft, [{ member: member.raft.id, id, request, cause: ctx.messageId }]);
}

function apply(state: EtcdState, member: Member, ctx: Context): void {
  const { raft } = member;
  for (let entry = nextCommitted(raft); entry; entry = nextCommitted(raft)) {
    if (!entry.data) continue;
    const { member: origin, id, request, cause } = entry.data;
    const asked = origin === raft.id ? member.asked.get(id) : undefined;
    member.asked.delete(asked ? id : 0);
    ctx.cause = cause ?? ctx.messageId;
    execute(state, request, asked?.client ?? '', ctx);
    ctx.cause = ctx.messageId;
  }
  forget(member);
  openDeferredWatches(state, member, ctx);
}

/** Compacts the Raft log. */
function forget({ raft, log: { snapshotCount, catchUpEntries } }: Member): void {
  if (raft.applied - raft.log.first >= snapshotCount + catchUpEntries) raft.log.compact(raft.applied - catchUpEntries);
}

/** Times out overdue requests and retries ReadIndex. A timed-out proposal that no leader has taken is dropped, not written later. */
function expireRequests(state: EtcdState, member: Member, ctx: Context): void {
  const { raft, asked, reading, electedUs } = member;
  for (const [id, { requestId, client, cause, sinceUs }] of asked) {
    if (sinceUs > ctx.nowUs - REQUEST_TIMEOUT_US) break;
    asked.delete(id);
    raft.proposals = raft.proposals.filter((command) => command.id !== id || command.member !== raft.id);
    ctx.cause = cause;
    const leaderFailed = sinceUs < electedUs && sinceUs > electedUs - 2 * ELECTION_US;
    respond(state, client, requestId, ctx, { succeeded: false, error: leaderFailed ? ERR_TIMEOUT_LEADER_FAILED : ERR_TIMEOUT });
    ctx.cause = ctx.messageId;
  }
  if (!reading || reading.retryUs > ctx.nowUs) return;
  if (reading.sinceUs <= ctx.nowUs - REQUEST_TIMEOUT_US) return failReads(state, member, ERR_TIMEOUT, ctx);
  member.reading = { ...reading, retryUs: ctx.nowUs + READ_RETRY_US };
  if (reading.index < 0) readIndex(raft, reading.id);
}

// ---- reads ----

function read(member: Member, request: EtcdRange | EtcdTxn, ctx: Context): void {
  member.nextReads = [...member.nextReads, { request, client: ctx.from, cause: ctx.messageId }];
}

/** Serves the current batch once its read index is applied, then requests a read index for the reads that arrived meanwhile. */
function answerReads(state: EtcdState, member: Member, ctx: Context): void {
  const { raft } = member;
  for (const { read: id, index } of raft.readable) if (id === member.reading?.id) member.reading = { ...member.reading, index };
  raft.readable = [];
  const { reading } = member;
  if (reading && reading.index >= 0 && raft.applied >= reading.index) {
    member.reading = undefined;
    for (const each of reading.reads) answerRead(state, each, ctx);
  }
  if (member.reading || member.nextReads.length === 0) return;
  const id = ++member.lastId;
  member.reading = { id, sinceUs: ctx.nowUs, retryUs: ctx.nowUs + READ_RETRY_US, reads: member.nextReads, index: -1 };
  member.nextReads = [];
  readIndex(raft, id);
}

function answerRead(state: EtcdState, { request, client, cause }: Read, ctx: Context): void {
  ctx.cause = cause;
  if (request.type === 'etcd-range') answerRange(state, request, client, ctx);
  else answerTxn(state, request, client, ctx);
  ctx.cause = ctx.messageId;
}

function failReads(state: EtcdState, member: Member, error: string, ctx: Context): void {
  const { reading } = member;
  member.reading = undefined;
  for (const { request, client, cause } of reading?.reads ?? []) {
    ctx.cause = cause;
    respond(state, client, request.requestId, ctx, { succeeded: false, error });
  }
  ctx.cause = ctx.messageId;
}

// ---- watches ----

/** Defers a watch that starts at a future revision: its client may have come from a member that is further ahead. */
function watch(state: EtcdState, member: Member, message: EtcdWatch, client: ActorId, ctx: Context): void {
  if (message.startRevision > state.store.revision + 1) member.early = [...member.early, { watch: message, client }];
  else openWatch(state, message, client, ctx);
}

function openDeferredWatches(state: EtcdState, member: Member, ctx: Context): void {
  if (member.early.length === 0) return;
  const { early } = member;
  member.early = [];
  for (const { watch: message, client } of early) watch(state, member, message, client, ctx);
}

/** Replaces the store with the leader's snapshot. Clients are disconnected and resume their watches. */
function installSnapshot(state: EtcdState, store: EtcdStore, ctx: Context): void {
  state.store = store;
  state.watches.clear();
  notifyClients(false, SERVERS, ctx);
  notifyClients(true, SERVERS, ctx);
}
