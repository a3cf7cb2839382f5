// What the members of etcd say to each other, and how they stand: in words and facts for the page.
import { instanceOf } from '../base/actor-id.ts';
import type { EtcdState, Proposal } from '../sim/etcd/state.ts';
import type { ElectionExplanation } from '../sim/etcd/member.ts';
import type { Command, Member, MemberMessage } from '../sim/etcd/member-state.ts';
import { membersIn } from '../sim/etcd/members.ts';
import type { EtcdConnection } from '../sim/etcd/messages.ts';
import type { Entry, RaftAppend, RaftAppendResponse } from '../sim/etcd/raft/messages.ts';
import type { Kernel } from '../sim/kernel/kernel.ts';
import type { TraceEntry } from '../sim/kernel/trace.ts';
import type { Server } from '../sim/apiserver/server.ts';
import type { MessageInfo } from './describe.ts';
import { requestBehind } from './request-behind.ts';
import type { MemberFacts } from '../protocol/index.ts';

const isMemberMessage = (body: TraceEntry['body']): body is MemberMessage => body.type.startsWith('raft-');

type IsQuiet = (entry: TraceEntry, request: Proposal) => boolean;

/** Tells one message between members; undefined for others. `isQuiet`: whether a write is everyday background. */
export function describeMembers(kernel: Kernel, entry: TraceEntry, isQuiet: IsQuiet): MessageInfo | undefined {
  const { body } = entry;
  if (!isMemberMessage(body)) return undefined;
  const told = (label: string, rest: Partial<MessageInfo> = {}): MessageInfo => ({
    kind: 'write',
    label,
    background: false,
    response: false,
    refused: false,
    ...rest,
  });
  switch (body.type) {
    case 'raft-propose':
      return told('propose', { background: body.data.every(({ request }) => isQuiet(entry, request)) });
    case 'raft-append':
      return told(appendLabel(body), { background: isQuietAppend(kernel, entry, body, isQuiet) });
    case 'raft-append-response':
      return told(body.rejected ? 'gap' : `ok ${body.index}`, { background: isQuietAnswer(kernel, entry, body, isQuiet), response: true });
    case 'raft-snapshot':
      return told('snapshot');
    case 'raft-vote':
    case 'raft-pre-vote':
      return told(body.type === 'raft-vote' ? 'vote?' : 'pre-vote?', { kind: 'read', background: isRepeated(kernel, entry) });
    case 'raft-vote-response':
    case 'raft-pre-vote-response': {
      const asked = requestBehind(kernel, entry, body.type.replace('-response', ''));
      const background = asked !== undefined && isRepeated(kernel, asked);
      return told(body.granted ? 'yes' : 'no', { kind: 'read', background, response: true, refused: !body.granted });
    }
    default:
      return told(body.type.slice('raft-'.length), { kind: 'read', background: true });
  }
}

/** Short, since members stand near each other. */
function appendLabel({ entries }: RaftAppend<Command>): string {
  const last = entries.at(-1);
  return last ? `#${last.index}` : 'commit';
}

/** A message without entries says that those before it are committed: as worth telling as they were. */
function isQuietAppend(kernel: Kernel, entry: TraceEntry, { entries }: RaftAppend<Command>, isQuiet: IsQuiet): boolean {
  if (entries.length > 0) return entries.every(({ data }) => data !== undefined && isQuiet(entry, data.request));
  // Who has just answered a heartbeat is told once more, to see whether something was lost.
  if (kernel.trace.get(entry.cause)?.body.type === 'raft-heartbeat-response') return true;
  const written = requestBehind(kernel, entry, 'raft-append');
  const before = written?.body as RaftAppend<Command> | undefined;
  return !written || !before || before.entries.length === 0 || isQuietAppend(kernel, written, before, isQuiet);
}

/** That a member has heard what is committed is no news. */
function isQuietAnswer(kernel: Kernel, entry: TraceEntry, { rejected }: RaftAppendResponse, isQuiet: IsQuiet): boolean {
  const append = requestBehind(kernel, entry, 'raft-append');
  const body = append?.body as RaftAppend<Command> | undefined;
  return !append || !body || (body.entries.length === 0 && !rejected) || isQuietAppend(kernel, append, body, isQuiet);
}

/** Who finds no majority asks again every second or two: only the first time is news. */
function isRepeated(kernel: Kernel, { cause, body }: TraceEntry): boolean {
  if (body.type === 'raft-vote') return false;
  const stood = kernel.trace.get(cause)?.explanations.find(({ about }) => about === 'election') as ElectionExplanation | undefined;
  return (stood?.attempt ?? 1) > 1;
}

type Told = readonly [string, Readonly<Record<string, string | number>>];

/** The sentence for a message between members; undefined for others, and for everyday ones. */
export function narrateMembers({ body }: TraceEntry): Told | undefined {
  if (!isMemberMessage(body)) return ofPower(body);
  switch (body.type) {
    case 'raft-propose':
      return ['raftPropose', {}];
    case 'raft-append':
      return ofAppend(body);
    case 'raft-append-response':
      return [body.rejected ? 'raftGap' : 'raftSaved', { index: body.index }];
    case 'raft-snapshot':
      return ['raftSnapshot', { index: body.index }];
    case 'raft-pre-vote':
      return ['raftPreVote', {}];
    case 'raft-vote':
      return ['raftVote', { term: body.term }];
    case 'raft-pre-vote-response':
      return [body.granted ? 'raftWouldVote' : 'raftWouldNotVote', {}];
    case 'raft-vote-response':
      return [body.granted ? 'raftVotes' : 'raftVotesNot', { term: body.term }];
    default:
      return undefined;
  }
}

/** What comes before an election or a new connection: a process ends or begins, and others find out. */
function ofPower(body: TraceEntry['body']): Told | undefined {
  switch (body.type) {
    case 'etcd-crash':
      return ['etcdEnds', {}];
    case 'etcd-wake':
      return ['etcdWakes', {}];
    case 'etcd-connection':
      return [(body as EtcdConnection).up ? 'etcdReachable' : 'etcdGone', {}];
    default:
      return undefined;
  }
}

function ofAppend({ term, entries, commit }: RaftAppend<Command>): Told {
  const [first, last]: readonly (Entry<Command> | undefined)[] = [entries[0], entries.at(-1)];
  if (!first || !last) return ['raftCommit', { index: commit }];
  if (!last.data && last.term === term) return ['raftLeads', { term }];
  return first === last ? ['raftAppend', { index: last.index }] : ['raftAppendMany', { first: first.index, index: last.index }];
}

/** How each member stands; none if there is only one. */
export function memberFacts(kernel: Kernel): readonly MemberFacts[] {
  const members = membersIn(kernel).map((id) => ({ id, ...(kernel.stateOf(id) as EtcdState) }));
  const committed = Math.max(...members.map(({ member }) => member?.raft.committed ?? 0));
  const server = kernel.stateOf('kube-apiserver') as Server | undefined;
  return members.flatMap(({ id, up, member }) =>
    member
      ? [
          {
            id,
            role: up ? roleOf(member) : 'stopped',
            term: member.raft.term,
            behind: committed - member.raft.applied,
            serves: server?.etcd.at === id,
          } as const,
        ]
      : [],
  );
}

function roleOf({ raft: { role, lead } }: Member): 'leader' | 'follower' | 'candidate' {
  if (role === 'leader') return 'leader';
  return role === 'follower' && lead !== '' ? 'follower' : 'candidate';
}

/** What a member knows, by name. */
export function memberRows({ up, member }: EtcdState): readonly (readonly (string | number)[])[] {
  if (!member) return [];
  const { raft } = member;
  return [
    ['role', up ? roleOf(member) : 'stopped'],
    ['term', raft.term],
    ['vote', instanceOf(raft.vote) || '–'],
    ['lead', (up && instanceOf(raft.lead)) || '–'],
    ['logEnd', raft.log.last],
    ['onDisk', raft.disk.last],
    ['committed', raft.committed],
    ['applied', raft.applied],
  ];
}
