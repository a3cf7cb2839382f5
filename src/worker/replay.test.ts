import { beforeEach, describe, expect, it } from 'vitest';
import { WorldHost } from './host.ts';
import type { LookAnswer, SavedSession, UserInput } from './protocol.ts';

const CONFIG = { seed: 1, nodes: [{ name: 'node-1', cpu: '4', memory: '8Gi', pods: 110, zone: 'zone-a' }], options: {} };

let host: WorldHost;
beforeEach(() => {
  host = new WorldHost(CONFIG);
});

const give = (input: UserInput, to = host): unknown => to.handle({ type: 'input', input });
const run = (name: string, to = host): unknown => give({ type: 'kubectl', args: ['run', name, '--image=nginx:1.27'], files: [] }, to);
const play = (seconds: number, to = host): unknown => to.handle({ type: 'advance', us: seconds * 1_000_000, maxMessages: 100_000 });
const reopened = (saved: SavedSession): WorldHost => new WorldHost(saved.config, JSON.parse(JSON.stringify(saved)) as SavedSession);

function podsOf(world: WorldHost): readonly string[] {
  const query = { type: 'look', args: ['get', 'pods', '-o', 'jsonpath={.items[*].metadata.name}'], files: [] } as const;
  return (world.handle({ type: 'query', query }) as LookAnswer).output?.stdout.split(' ') ?? [];
}

describe('the saved inputs are those that the world was given', () => {
  it('after the second of two inputs at one position is undone', () => {
    run('one');
    run('two');
    host.handle({ type: 'undo' });
    play(10);
    expect(podsOf(host)).toEqual(['one']);
    expect(podsOf(reopened(host.save()))).toEqual(['one']);
  });

  it('after an input just before another one of the same position', () => {
    run('one');
    host.handle({ type: 'step', granularity: 'message', background: false, horizonUs: 1_000_000 });
    const { position } = host.save();
    run('two');
    play(10);
    host.handle({ type: 'seek', to: { position: position - 1 } });
    host.handle({ type: 'step', granularity: 'message', background: false, horizonUs: 1_000_000 });
    run('three');
    play(10);
    expect(podsOf(host)).toEqual(['one', 'three']);
    expect(podsOf(reopened(host.save()))).toEqual(['one', 'three']);
  });
});
