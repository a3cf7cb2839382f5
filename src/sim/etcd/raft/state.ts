// What one member of a Raft group knows, and how it changes its role.
import type { Prng } from '../../../base/prng.ts';
import type { StableRandom } from '../../kernel/stable-random.ts';
import { RaftLog } from './log.ts';
import type { RaftMessage } from '../../wire/raft.ts';

export type MemberId = string;
export type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/** etcd's --heartbeat-interval and --election-timeout. */
export const HEARTBEAT_US = 100_000;
export const ELECTION_US = 1_000_000;

/** What time it is, and the dice for election timeouts. */
export interface Moment {
  readonly nowUs: number;
  readonly random: Prng;
  readonly stable?: StableRandom | undefined;
}

/** What a leader knows of another member (etcd-io/raft's tracker.Progress). */
export interface Progress {
  /** The log is known to be equal up to here. */
  match: number;
  /** The next entry to send. */
  next: number;
  /** Whether entries are sent without waiting for answers; if not, one message at a time feels its way. */
  flowing: boolean;
  /** One was sent, and nothing more goes out before an answer. */
  paused: boolean;
  heardUs: number;
}

/** What has reached the disk: a member that is started again has this and no more. */
export interface Disk {
  term: number;
  vote: MemberId;
  last: number;
}

export interface Outgoing<T, S> {
  readonly to: MemberId;
  readonly message: RaftMessage<T, S>;
}
/** A read that the leader has yet to confirm: by who still takes it for the leader. */
export interface LeaderRead {
  readonly from: MemberId;
  readonly read: number;
  readonly number: number;
  readonly index: number;
  readonly confirmed: ReadonlySet<MemberId>;
}

export interface Raft<T, S> {
  readonly id: MemberId;
  readonly peers: readonly MemberId[];
  role: Role;
  term: number;
  vote: MemberId;
  /** Whom it takes for the leader; '' for nobody. */
  lead: MemberId;
  log: RaftLog<T>;
  committed: number;
  applied: number;
  disk: Disk;
  /** What is being written, and what may be sent once that is done. */
  writing: (Disk & { readonly out: readonly Outgoing<T, S>[] }) | undefined;
  votes: Map<MemberId, boolean>;
  progress: Map<MemberId, Progress>;
  /** When it stands for election (a follower) or asks itself whether it still has a majority (a leader). */
  electionUs: number;
  beatUs: number;
  /** When it last heard from its leader: for an election timeout from then it votes for nobody else. */
  heardUs: number;
  /** Nothing is broken, so that nothing would be learnt from heartbeats: none are sent or waited for. */
  resting: boolean;
  /** Since when a leader wants to hear from everybody before it rests again. */
  wokenUs: number;
  /** What is to be written and has neither a place in the log nor a leader to go to. */
  proposals: readonly T[];
  reads: readonly LeaderRead[];
  lastRead: number;
  /** Reads that were confirmed: up to which index one has to be to answer. */
  readable: readonly { readonly read: number; readonly index: number }[];
  /** What can go out now, and what only when all that is known has reached the disk. */
  out: Outgoing<T, S>[];
  outAfterSync: Outgoing<T, S>[];
}

export function newRaft<T, S>(id: MemberId, members: readonly MemberId[]): Raft<T, S> {
  return {
    id,
    peers: members.filter((member) => member !== id),
    role: 'follower',
    term: 0,
    vote: '',
    lead: '',
    log: new RaftLog<T>(),
    committed: 0,
    applied: 0,
    disk: { term: 0, vote: '', last: 0 },
    writing: undefined,
    votes: new Map(),
    progress: new Map(),
    electionUs: Infinity,
    beatUs: Infinity,
    heardUs: -Infinity,
    resting: false,
    wokenUs: 0,
    proposals: [],
    reads: [],
    lastRead: 0,
    readable: [],
    out: [],
    outAfterSync: [],
  };
}

export function cloneRaft<T, S>(raft: Raft<T, S>): Raft<T, S> {
  return {
    ...raft,
    log: raft.log.clone(),
    disk: { ...raft.disk },
    writing: raft.writing && { ...raft.writing },
    votes: new Map(raft.votes),
    progress: new Map([...raft.progress].map(([id, progress]) => [id, { ...progress }])),
    out: raft.out.slice(),
    outAfterSync: raft.outAfterSync.slice(),
  };
}

export function quorumOf({ peers }: Pick<Raft<unknown, unknown>, 'peers'>): number {
  return Math.floor((peers.length + 1) / 2) + 1;
}

/** Whether something is known that the disk does not have. */
export function isUnsaved({ term, vote, log, disk }: Raft<unknown, unknown>): boolean {
  return term !== disk.term || vote !== disk.vote || log.last > disk.last;
}

/**
 * A leader need not wait for its own disk to send entries. Whatever anybody else says may rest on what is not saved yet,
 * and must not be said before it is (etcd-io/raft's rules for Ready).
 */
export function send<T, S>(raft: Raft<T, S>, to: MemberId, message: RaftMessage<T, S>): void {
  (raft.role !== 'leader' && isUnsaved(raft) ? raft.outAfterSync : raft.out).push({ to, message });
}

/** Between one and two election timeouts from now, so that members seldom stand for election together. */
export function waitForLeader(raft: Raft<unknown, unknown>, moment: Moment): void {
  const random = moment.stable?.streamFor(`${raft.id} ${raft.term}`, 'election') ?? moment.random;
  raft.electionUs = moment.nowUs + ELECTION_US + random.below(ELECTION_US);
}

export function becomeFollower(raft: Raft<unknown, unknown>, term: number, lead: MemberId, moment: Moment): void {
  if (term !== raft.term) raft.vote = '';
  raft.role = 'follower';
  raft.term = term;
  raft.lead = lead;
  raft.resting = false;
  raft.beatUs = Infinity;
  raft.reads = [];
  raft.votes.clear();
  raft.progress.clear();
  waitForLeader(raft, moment);
}
