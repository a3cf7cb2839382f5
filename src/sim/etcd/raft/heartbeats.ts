// A leader's sign of life, and when it needs none.
import type { RaftHeartbeat, RaftHeartbeatResponse } from '../../wire/raft.ts';
import { ELECTION_US, HEARTBEAT_US, send, waitForLeader } from './state.ts';
import type { MemberId, Moment, Raft } from './state.ts';

/** Sends heartbeats, or the last one for a while. */
export function beat(raft: Raft<unknown, unknown>, moment: Moment): void {
  raft.beatUs = moment.nowUs + HEARTBEAT_US;
  if (mayRest(raft, moment)) {
    raft.resting = true;
    raft.beatUs = raft.electionUs = Infinity;
  }
  sendHeartbeats(raft);
}

/** Everybody who can be heard has everything, and knows that it is committed. Who is silent has been so for long. */
function mayRest({ log, committed, progress, reads, wokenUs }: Raft<unknown, unknown>, { nowUs }: Moment): boolean {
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

/** Something has broken or was mended: from now on heartbeats are sent and waited for again, as if the last one had just come. */
export function wake(raft: Raft<unknown, unknown>, moment: Moment): void {
  const { nowUs } = moment;
  if (!raft.resting) return;
  raft.resting = false;
  raft.heardUs = nowUs;
  if (raft.role !== 'leader') return waitForLeader(raft, moment);
  for (const progress of raft.progress.values()) progress.heardUs = nowUs;
  raft.wokenUs = nowUs;
  raft.electionUs = nowUs + ELECTION_US;
  beat(raft, moment);
}
