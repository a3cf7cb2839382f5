// Test fixture: three etcd members, the cluster actor, and a client that records the messages it receives.
import { clusterActor } from '../cluster.ts';
import { CLUSTER } from '../wire/actors.ts';
import type { Boot, ClusterInput } from '../cluster.ts';
import type { Actor, ActorId, Body } from '../kernel/actor.ts';
import { Kernel } from '../kernel/kernel.ts';
import { etcdActor } from './actor.ts';
import type { Member } from './member-state.ts';
import { membersIn } from './members.ts';
import type { EtcdResponse, EtcdWatchEvent, FromEtcd, ToEtcd } from '../wire/etcd.ts';
import type { EtcdState } from './state.ts';

interface SendInput extends Body {
  readonly type: 'say';
  readonly to: ActorId;
  readonly message: ToEtcd;
}
export interface ReceivedMessage<M extends FromEtcd = FromEtcd> {
  readonly from: ActorId;
  readonly atUs: number;
  readonly message: M;
}

const CLIENT = 'kube-apiserver';
const client: Actor<ReceivedMessage[], SendInput | FromEtcd | { readonly type: 'start' }> = {
  kind: CLIENT,
  init: () => [],
  receive(heard, message, ctx) {
    if (message.type === 'say') ctx.send(message.to, message.message);
    else if (message.type !== 'start') heard.push({ from: ctx.from, atUs: ctx.nowUs, message });
  },
  clone: (heard) => heard.slice(),
};
const idleActor = { kind: 'kubectl', init: () => 0, receive: () => undefined, clone: () => 0 };

export class TestMembers {
  readonly kernel: Kernel;
  private requests = 0;

  /** Boots three members with the given etcd flags and runs them for three seconds. */
  constructor(seed: number, flags: Readonly<Record<string, string>> = {}) {
    const actors = [etcdActor, clusterActor, client, idleActor] as unknown as readonly Actor[];
    this.kernel = new Kernel({ seed, epochUs: 0, actors, freeze: true });
    const options = Object.fromEntries([['etcd.members', '3'], ...Object.entries(flags).map(([name, value]) => [`etcd.${name}`, value])]);
    const boot: Boot = { type: 'boot', components: [], nodes: [], options };
    this.kernel.input(CLUSTER, boot);
    this.run(3);
  }

  get members(): readonly ActorId[] {
    return membersIn(this.kernel);
  }

  run(seconds: number): void {
    this.kernel.runUntil(this.kernel.nowUs + Math.round(seconds * 1_000_000));
  }

  do(input: ClusterInput): void {
    this.kernel.input(CLUSTER, input);
  }

  cut(a: ActorId, b: ActorId): void {
    this.do({ type: 'link', a, b, cut: true, factor: 1, extraUs: 0 });
  }

  send(to: ActorId, message: ToEtcd): void {
    const say: SendInput = { type: 'say', to, message };
    this.kernel.input(CLIENT, say);
  }

  /** Writes a key through a member and returns the request id. */
  put(to: ActorId, key: string): number {
    const requestId = ++this.requests;
    const value = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: String(requestId) } };
    this.send(to, { type: 'etcd-txn', requestId, compares: [], success: [{ op: 'put', key, value }], failure: [] });
    return requestId;
  }

  /** Reads all keys through a member and returns the request id. */
  read(to: ActorId): number {
    const requestId = ++this.requests;
    this.send(to, { type: 'etcd-range', requestId, key: '/', rangeEnd: '0', revision: 0, limit: 0 });
    return requestId;
  }

  get received(): readonly ReceivedMessage[] {
    return this.kernel.stateOf(CLIENT) as readonly ReceivedMessage[];
  }

  get answers(): readonly ReceivedMessage<EtcdResponse>[] {
    return this.received.filter((each): each is ReceivedMessage<EtcdResponse> => each.message.type === 'etcd-response');
  }

  get events(): readonly ReceivedMessage<EtcdWatchEvent>[] {
    return this.received.filter((each): each is ReceivedMessage<EtcdWatchEvent> => each.message.type === 'etcd-watch-event');
  }

  answer(requestId: number): EtcdResponse | undefined {
    return this.answers.find(({ message }) => message.requestId === requestId)?.message;
  }

  state(id: ActorId): EtcdState & { readonly member: Member } {
    return this.kernel.stateOf(id) as EtcdState & { readonly member: Member };
  }

  /** The running leader with the highest term. */
  get leader(): ActorId | undefined {
    return this.members
      .filter((id) => this.state(id).up && this.state(id).member.raft.role === 'leader')
      .sort((a, b) => this.state(b).member.raft.term - this.state(a).member.raft.term)[0];
  }
}
