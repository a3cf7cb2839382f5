// Messages between the members of a Raft group. T is the data of a log entry, S the data of a snapshot.

/** One place in the log. An entry without data is the one with which a leader begins its term. */
export interface Entry<T> {
  readonly index: number;
  readonly term: number;
  readonly data: T | undefined;
}

/** MsgApp: entries for the log, after the one at `prevIndex`; without entries it says how far is committed. */
export interface RaftAppend<T> {
  readonly type: 'raft-append';
  readonly term: number;
  readonly prevIndex: number;
  readonly prevTerm: number;
  readonly entries: readonly Entry<T>[];
  readonly commit: number;
}
/** MsgAppResp: the log is as the leader's up to `index`. Rejected: the entry before did not fit, and `index` may. */
export interface RaftAppendResponse {
  readonly type: 'raft-append-response';
  readonly term: number;
  readonly index: number;
  readonly rejected: boolean;
}
/** MsgHeartbeat. `read` is the last read that it confirms; `rest` says that none will follow until something breaks. */
export interface RaftHeartbeat {
  readonly type: 'raft-heartbeat';
  readonly term: number;
  readonly commit: number;
  readonly read: number;
  readonly rest: boolean;
}
export interface RaftHeartbeatResponse {
  readonly type: 'raft-heartbeat-response';
  readonly term: number;
  readonly read: number;
}
/** MsgVote, or MsgPreVote: would you vote for me? A pre-vote names the term that would begin. */
export interface RaftVote {
  readonly type: 'raft-vote' | 'raft-pre-vote';
  readonly term: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
}
export interface RaftVoteResponse {
  readonly type: 'raft-vote-response' | 'raft-pre-vote-response';
  readonly term: number;
  readonly granted: boolean;
}
/** MsgSnap: everything up to `index`, for who lacks what the leader's log has forgotten. */
export interface RaftSnapshot<S> {
  readonly type: 'raft-snapshot';
  readonly term: number;
  readonly index: number;
  readonly indexTerm: number;
  readonly data: S;
}
/** MsgProp: what a follower was asked to write. */
export interface RaftPropose<T> {
  readonly type: 'raft-propose';
  readonly data: readonly T[];
}
/** MsgReadIndex: how far must I have come, so that what I read is not old? */
export interface RaftReadIndex {
  readonly type: 'raft-read-index';
  readonly read: number;
}
export interface RaftReadIndexResponse {
  readonly type: 'raft-read-index-response';
  readonly read: number;
  readonly index: number;
}

export type RaftMessage<T, S> =
  | RaftAppend<T>
  | RaftAppendResponse
  | RaftHeartbeat
  | RaftHeartbeatResponse
  | RaftVote
  | RaftVoteResponse
  | RaftSnapshot<S>
  | RaftPropose<T>
  | RaftReadIndex
  | RaftReadIndexResponse;
