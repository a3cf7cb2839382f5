// Measures the story's CPU overhead in the worker: the same rollout as a story, and at the fastest playback without one.
import type { Command, Update } from '../src/protocol/index.ts';
import { configOf } from '../src/state/config.ts';
import { WorldHost } from '../src/worker/host.ts';
import { cpuSeconds } from './lib.ts';
import type { Benchmark } from './lib.ts';

const ROUNDS = 5;
const MESSAGES_PER_FRAME = 5_000;

function send(host: WorldHost, command: Exclude<Command, { readonly type: 'open' }>): Update {
  const reply = host.handle(command);
  if (reply.type !== 'update') throw new Error(`${command.type} was answered with ${reply.type}`);
  return reply;
}

function startRollout(replicas: number, nodes: number): WorldHost {
  const host = new WorldHost(configOf(nodes));
  host.fullUpdate();
  const args = ['create', 'deployment', 'web', '--image=nginx:1.27', `--replicas=${replicas}`];
  send(host, { type: 'input', input: { type: 'kubectl', args, files: [] } });
  return host;
}

/** Runs with and without the story alternately, and compares the best round of each. Both end at the same virtual time. */
async function overheadPercent(replicas: number, nodes: number): Promise<number> {
  const seconds = { story: Infinity, plain: Infinity };
  for (let round = 0; round < ROUNDS; round++) {
    const told = startRollout(replicas, nodes);
    let endUs = 0;
    const story = await cpuSeconds(() => {
      let update: Update;
      do update = send(told, { type: 'story', move: 'next', playing: true });
      while (!update.story?.result);
      if (update.story.caption.params['count'] !== replicas) throw new Error(`the story ended with ${update.story.caption.code}`);
      endUs = update.nowUs;
    });
    const played = startRollout(replicas, nodes);
    const plain = await cpuSeconds(() => {
      for (let { nowUs } = send(played, { type: 'advance', us: 0, maxMessages: 1 }); nowUs < endUs;)
        ({ nowUs } = send(played, { type: 'advance', us: endUs - nowUs, maxMessages: MESSAGES_PER_FRAME }));
    });
    seconds.story = Math.min(seconds.story, story);
    seconds.plain = Math.min(seconds.plain, plain);
  }
  return (seconds.story / seconds.plain - 1) * 100;
}

export const benchmarks: readonly Benchmark[] = [
  { name: 'story: added worker CPU, 300 replicas on 3 nodes', unit: '%', limit: 20, better: 'lower', run: () => overheadPercent(300, 3) },
  {
    name: 'story: added worker CPU, 1,000 replicas on 100 nodes',
    unit: '%',
    limit: 20,
    better: 'lower',
    run: () => overheadPercent(1_000, 100),
  },
];
