// Replays recorded exchanges against a simulated API server, through the same HTTP translation that real clients use.
import { parseTime } from '#lib/base/time.ts';
import type { HttpResponse } from '#sim/rest/present.ts';
import type { Credentials } from '#sim/wire/api.ts';
import { impersonation } from '#server/credentials.ts';
import { exchange } from '#server/exchange.ts';
import { WorldServer } from '#server/world-server.ts';
import type { Answer, Scenario, Step } from './scenario.ts';
import { type RequestHeaders, WATCH_MS, answerOf, captureVariables, prepareRequest } from './step.ts';
import { Comparison, comparable, withoutColumnTexts } from './template.ts';
import { CURRENT_BEHAVIOR, VERSION_OPTIONS } from '#lib/base/compat/versions.ts';

const WATCH_STEP_US = 10_000;
/** The reference time for the ages in some responses. */
const RECORDED_US = parseTime('2026-11-20T12:00:00Z') ?? 0;

export interface Difference {
  readonly step: number;
  readonly name: string;
  readonly text: string;
}

/** Creates a standalone API server at the recorded server's address. As in the recording, nothing else changes objects. */
export function recordedServer(): WorldServer {
  return new WorldServer({
    seed: 1,
    components: ['apiserver'],
    nodes: [],
    options: {
      ...VERSION_OPTIONS[CURRENT_BEHAVIOR],
      'apiserver.advertise-address': '127.0.0.1',
      'apiserver.secure-port': '27402',
      'apiserver.distribution': 'openshift',
    },
    unixUs: RECORDED_US,
  });
}

/** Runs a scenario on a server that has not run it before, and returns the differences. */
export function playScenario(world: WorldServer, scenario: Scenario): readonly Difference[] {
  const variables = new Map<string, unknown>();
  const comparison = new Comparison();
  const differences: Difference[] = [];
  for (const [index, step] of scenario.steps.entries()) {
    world.advance((step.settleMs ?? 0) * 1000);
    const answer = perform(world, step, variables);
    captureVariables(step, answer, variables);
    const text = differenceOf(step, answer, comparison);
    if (text !== undefined) differences.push({ step: index, name: step.name, text });
  }
  return differences;
}

function differenceOf({ expect: expected, ...step }: Step, answer: Answer, comparison: Comparison): string | undefined {
  const body = comparable(answer.body, step);
  if (expected.status !== answer.status)
    return `status: expected ${expected.status}, got ${answer.status} ${JSON.stringify(body).slice(0, 300)}`;
  for (const part of ['contentType', 'warnings', 'allow', 'retryAfter'] as const) {
    const found = comparison.difference(expected[part], answer[part], new Set(), part);
    if (found !== undefined) return found;
  }
  return comparison.difference(
    withoutColumnTexts(step.unordered ? comparable(expected.body, step) : expected.body),
    withoutColumnTexts(body),
    new Set(step.ignore),
  );
}

function perform(world: WorldServer, step: Step, variables: ReadonlyMap<string, unknown>): Answer {
  const { method, url, headers, body, token } = prepareRequest(step, variables);
  let response: HttpResponse | undefined;
  const lines: string[] = [];
  const watch = exchange(
    world,
    { method, url, headers: joined(headers), body, credentials: credentialsOf(token, headers) },
    {
      answer: (answer) => {
        response = answer;
      },
      line: (line) => {
        if (line !== '') lines.push(line);
      },
      end: () => undefined,
    },
  );
  if (!watch) return answerOf(response ?? { status: 200, headers: { 'content-type': 'application/json' }, body: '' }, lines, step);
  const { events, timeoutMs = WATCH_MS } = step.watch ?? { events: 0 };
  for (let us = 0; us < timeoutMs * 1000 && lines.length < events; us += WATCH_STEP_US) world.advance(WATCH_STEP_US);
  world.stop(watch.requestId);
  return answerOf({ status: 200, headers: { 'content-type': 'application/json' }, body: '' }, lines, step);
}

function joined(headers: RequestHeaders): Record<string, string> {
  return Object.fromEntries(Object.entries(headers).map(([name, values]) => [name.toLowerCase(), values.join(', ')]));
}

function credentialsOf(token: string, headers: RequestHeaders): Credentials {
  const impersonate = impersonation(Object.entries(headers).flatMap(([name, values]) => values.flatMap((value) => [name, value])));
  return { user: '', groups: [], token, ...(impersonate && { impersonate }) };
}
