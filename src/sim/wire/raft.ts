// Messages between the members of a Raft group. T is the data of a log entry, S the data of a snapshot.

/** A log entry. One without data is the empty entry that a leader appends at the start of its term. */
export interface Entry<T> {
  readonly index: number;
  readonly term: number;
  readonly data: T | undefined;
}

/** MsgApp: entries to append after `prevIndex`. Without entries it only updates the commit index. */
export interface RaftAppend<T> {
  readonly type: 'raft-append';
  readonly term: number;
  readonly prevIndex: number;
  readonly prevTerm: number;
  readonly entries: readonly Entry<T>[];
  readonly commit: number;
}
/** MsgAppResp: the log matches the leader's up to `index`. If rejected, the previous entry did not match and `index` is the next to try. */
export interface RaftAppendResponse {
  readonly type: 'raft-append-response';
  readonly term: number;
  readonly index: number;
  readonly rejected: boolean;
}
/** MsgHeartbeat. `read` is the latest ReadIndex request to confirm. `rest` suspends heartbeats until the next fault. */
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
/** MsgVote or MsgPreVote. A pre-vote carries the term that the election would start. */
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
/** MsgSnap: the state up to `index`, for a follower that needs entries that the leader has compacted. */
export interface RaftSnapshot<S> {
  readonly type: 'raft-snapshot';
  readonly term: number;
  readonly index: number;
  readonly indexTerm: number;
  readonly data: S;
}
/** MsgProp: proposals that a follower forwards to the leader. */
export interface RaftPropose<T> {
  readonly type: 'raft-propose';
  readonly data: readonly T[];
}
/** MsgReadIndex: requests the index that must be applied before serving a linearizable read. */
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
