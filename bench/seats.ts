// Measures the CPU time until a move in a seat can be drawn, against that of a command with the same effect.
import '#worker/all-modules.ts';
import { roundOf } from '#app/lessons/seats/rounds.ts';
import type { UserInput } from '#protocol/index.ts';
import { WorldHost } from '#worker/host.ts';
import { type Benchmark, median } from './lib.ts';

const ROUNDS = 9;
const MOVE: UserInput = { type: 'seat', action: { type: 'create' } };
const COMMAND: UserInput = { type: 'kubectl', args: ['scale', 'deployment', 'site', '--replicas=4'], files: [] };

function hostAfter(inputs: readonly UserInput[]): WorldHost {
  const host = new WorldHost(roundOf('controller').config);
  for (const input of inputs) {
    host.handle({ type: 'input', input });
    host.handle({ type: 'step', granularity: 'quiet', background: false, horizonUs: 60_000_000 });
  }
  return host;
}

/** Does what the worker does before the page draws an input's first cue, and then takes the input back. */
function drawnUs(host: WorldHost, input: UserInput): number {
  const start = process.cpuUsage();
  host.handle({ type: 'input', input });
  const reply = host.handle({ type: 'query', query: { type: 'motion', range: 'next', cluster: { type: 'cluster', showSystem: false } } });
  host.handle({ type: 'story', move: 'next', playing: true });
  if (input.type === 'seat') host.handle({ type: 'query', query: { type: 'seat', compares: true } });
  const { user, system } = process.cpuUsage(start);
  if (reply.type !== 'motion' || !reply.motion) throw new Error(`the input has no motion: ${JSON.stringify(reply)}`);

  host.handle({ type: 'undo' });
  return user + system;
}

/** Measures both sides in turns, after a round that warms up the compiler. Each adds one pod to the site. */
function moveAgainstCommand(): number {
  const { setup, take } = roundOf('controller');
  const [inSeat, usual] = [hostAfter([...setup, take]), hostAfter(setup)];
  const rounds = Array.from({ length: ROUNDS + 1 }, () => [drawnUs(inSeat, MOVE), drawnUs(usual, COMMAND)] as const).slice(1);
  return median(rounds.map(([us]) => us)) / median(rounds.map(([, us]) => us));
}

export const benchmarks: readonly Benchmark[] = [
  {
    name: 'seats: CPU to draw a pod created in a seat, against by kubectl',
    unit: '×',
    limit: 1.2,
    better: 'lower',
    run: moveAgainstCommand,
  },
];
