import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { ApiRequest } from '#sim/wire/api.ts';
import { WallClock } from './wall-clock.ts';
import { WorldServer } from './world-server.ts';

const LIST: Omit<ApiRequest, 'requestId'> = {
  type: 'api-request',
  verb: 'list',
  group: '',
  version: 'v1',
  resource: 'namespaces',
  subresource: '',
  namespace: '',
  name: '',
  options: {},
  patchType: undefined,
  body: undefined,
  credentials: { user: 'admin', groups: ['system:masters'] },
  userAgent: 'test',
};

/** The time that one turn of the event loop takes on the test's clock. */
const TURN_MS = 0.25;

let world: WorldServer;
let clock: WallClock;
/** The only real time that the cluster sees. Only `turn` moves it. */
let nowMs: number;
let startUs: number;
let immediates: (() => void)[];

beforeEach(() => {
  vi.useFakeTimers();
  immediates = [];
  vi.stubGlobal('setImmediate', (work: () => void) => immediates.push(work));

  nowMs = 0;
  world = new WorldServer({ seed: 1, components: ['apiserver'], options: {}, nodes: [] });
  startUs = world.kernel.nowUs;
  clock = new WallClock(
    world,
    (error) => expect.unreachable(String(error)),
    () => nowMs,
  );
});

afterEach(() => {
  clock.stop();
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

const aheadUs = () => world.kernel.nowUs - startUs - nowMs * 1000;

function turn() {
  nowMs += TURN_MS;
  if (Number.isInteger(nowMs)) vi.advanceTimersByTime(1);
  for (const work of immediates.splice(0)) work();
}

function wait(ms: number, afterTurn = () => {}) {
  for (let passedMs = 0; passedMs < ms; passedMs += TURN_MS) {
    turn();
    afterTurn();
  }
}

/** Sends requests, and returns the list to which their status codes are added. */
function send(count: number) {
  const codes: number[] = [];
  for (let sent = 0; sent < count; sent++) world.send(LIST, (output) => codes.push(output.type === 'api-response' ? output.code : 0));
  return codes;
}

describe('a cluster on the wall clock', () => {
  it('never runs ahead of the clock, however many requests arrive', () => {
    let furthestUs = -Infinity;
    const measure = () => void (furthestUs = Math.max(furthestUs, aheadUs()));

    for (let round = 0; round < 20; round++) {
      const codes = send(200);
      measure();
      wait(100, measure);
      expect(codes).toEqual(Array.from({ length: 200 }, () => 200));
    }

    expect(furthestUs).toBe(0);
    expect(world.isAwaited).toBe(false);
  });

  it('advances without requests', () => {
    wait(60);
    expect(world.kernel.nowUs).toBe(startUs + 60_000);
  });

  it('continues from the new time after a manual advance', () => {
    world.advance(3_600_000_000);
    const codes = send(1);
    wait(40);

    expect(codes).toEqual([200]);
    expect(world.kernel.nowUs).toBe(startUs + 3_600_000_000 + 40_000);
  });
});
