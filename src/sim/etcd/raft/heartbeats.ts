// Leader heartbeats, which are suspended (`resting`) while the group is idle.
//
// Real etcd sends ten heartbeats a second, which would be four times all other traffic in a quiet cluster. That is also why a cluster has
// one member by default. When a member or a link changes, the `cluster` actor wakes the group, so that an election takes a realistic time.
import type { RaftHeartbeat, RaftHeartbeatResponse } from '../../wire/raft.ts';
import { ELECTION_US, HEARTBEAT_US, send, waitForLeader } from './state.ts';
import type { MemberId, RaftClock, Raft } from './state.ts';

/** Sends heartbeats. If the group is idle, they tell followers that heartbeats are now suspended. */
export function tickHeartbeat(raft: Raft<unknown, unknown>, moment: RaftClock): void {
  raft.beatUs = moment.nowUs + HEARTBEAT_US;
  if (canSuspendHeartbeats(raft, moment)) {
    raft.resting = true;
    raft.beatUs = raft.electionUs = Infinity;
  }
  sendHeartbeats(raft);
}

/** Whether heartbeats may be suspended: all is committed, no read is pending, and each peer is up to date or has long been silent. */
function canSuspendHeartbeats({ log, committed, progress, reads, wokenUs }: Raft<unknown, unknown>, { nowUs }: RaftClock): boolean {
  if (committed !== log.last || reads.length > 0) return false;
  return [...progress.values()].every(
    ({ match, heardUs }) => (match === log.last && heardUs > wokenUs) || heardUs < nowUs - 2 * ELECTION_US,
  );
}

export function sendHeartbeats(raft: Raft<unknown, unknown>): void {
  const { term, committed, lastRead: read, resting: rest } = raft;
  for (const [peer, { match }] of raft.progress) {
    const heartbeat: RaftHeartbeat = { type: 'raft-heartbeat', term, commit: Math.min(match, committed), read, rest };
    send(raft, peer, heartbeat);
  }
}

export function onHeartbeat(raft: Raft<unknown, unknown>, from: MemberId, { commit: index, read, rest }: RaftHeartbeat): void {
  raft.committed = Math.max(raft.committed, Math.min(index, raft.log.last));
  raft.resting = rest;
  if (rest) raft.electionUs = Infinity;
  const response: RaftHeartbeatResponse = { type: 'raft-heartbeat-response', term: raft.term, read };
  send(raft, from, response);
}

/** Resumes heartbeats and election timeouts after a fault or a recovery, as if a heartbeat had just arrived. */
export function wake(raft: Raft<unknown, unknown>, moment: RaftClock): void {
  const { nowUs } = moment;
  if (!raft.resting) return;
  raft.resting = false;
  raft.heardUs = nowUs;
  if (raft.role !== 'leader') return waitForLeader(raft, moment);
  for (const progress of raft.progress.values()) progress.heardUs = nowUs;
  raft.wokenUs = nowUs;
  raft.electionUs = nowUs + ELECTION_US;
  tickHeartbeat(raft, moment);
}
