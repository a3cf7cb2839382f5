import type { MemberFacts } from '#protocol/index.ts';

export const runningMembers = (members: readonly MemberFacts[]): number => members.filter(({ role }) => role !== 'stopped').length;

/** Whether etcd has several members, of which no more than half are running. */
export const lacksQuorum = (members: readonly MemberFacts[]): boolean =>
  members.length > 0 && 2 * runningMembers(members) <= members.length;
