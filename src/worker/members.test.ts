import { describe, expect, it } from 'vitest';
import { configOf, withEtcdMembers } from '../state/config.ts';
import { WorldHost } from './host.ts';
import type { Granularity, Update, UserInput } from '../protocol/index.ts';

/** A cluster with three members of etcd, gone through step by step. */
class Viewer {
  private readonly host = new WorldHost(withEtcdMembers(configOf(1), 3));

  submitInput(input: UserInput): void {
    this.host.handle({ type: 'input', input });
  }

  step(granularity: Granularity = 'message'): Update {
    return this.host.handle({ type: 'step', granularity, background: false, horizonUs: 60_000_000 }) as Update;
  }

  /** What is told in so many steps, in codes; the same thing twice in a row once. */
  captionCodes(steps: number): readonly string[] {
    const codes = Array.from({ length: steps }, () => this.step().narration?.code ?? '');
    return codes.filter((code, i) => code !== codes[i - 1]);
  }
}

const roles = ({ facts }: Update): readonly string[] => facts.etcd.members.map(({ role }) => role);

describe('members of etcd on the page', () => {
  it('are seen agreeing on a write', () => {
    const viewer = new Viewer();
    viewer.submitInput({ type: 'kubectl', args: ['create', 'configmap', 'a'], files: [] });
    expect(viewer.captionCodes(12)).toEqual([
      '',
      'request_create',
      'etcdPut',
      'raftPropose',
      'raftAppend',
      'raftSaved',
      'raftCommit',
      'etcdTellsPut',
      'etcdAgreed',
      'watch_ADDED',
      'answered',
    ]);
  });

  it('are seen electing a leader, once', () => {
    const viewer = new Viewer();
    // The lesson about them counts on it.
    expect(roles(viewer.step('quiet'))).toEqual(['follower', 'follower', 'leader']);
    viewer.submitInput({ type: 'componentStop', component: 'etcd/etcd-2' });
    expect(viewer.captionCodes(8)).toEqual([
      '',
      'raftPreVote',
      'raftWouldVote',
      'raftVote',
      'raftVotes',
      'raftLeads',
      'raftSaved',
      'raftCommit',
    ]);
  });

  it('are not seen asking for votes again and again', () => {
    const viewer = new Viewer();
    // It hears no leader, but the third member does, and does not answer.
    viewer.submitInput({ type: 'link', a: 'etcd/etcd-0', b: 'etcd/etcd-2', cut: true, factor: 1, extraUs: 0 });
    viewer.step('quiet');
    const { beatCount, quiet, facts, narration } = viewer.step();
    expect([beatCount, quiet, narration?.code]).toEqual([0, true, 'raftPreVote']);
    expect(facts.etcd.members.map(({ role }) => role)).toEqual(['candidate', 'follower', 'leader']);
  });
});
