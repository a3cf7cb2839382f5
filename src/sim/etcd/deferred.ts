// The members of an etcd cluster. A single member needs no Raft.
export { newMember, onMemberMessage, startMember, stopMember } from './member.ts';
