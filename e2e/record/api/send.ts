// Sends a scenario's requests to the real API server.
import type { IncomingMessage } from 'node:http';
import { type Agent, request } from 'node:https';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Answer, Scenario, Step } from '#testing/parity/api/scenario.ts';
import { type PreparedRequest, WATCH_MS, answerOf, captureVariables, prepareRequest } from '#testing/parity/api/step.ts';

const RESPONSE_LIMIT_MS = 90_000;

/** Policies are compiled once a second, and a custom resource is served only after several controllers have run. */
const SLOW_TO_TAKE_EFFECT = /\/(customresourcedefinitions|\w+admissionpolic\w+)\b/;
const SLOW_EFFECT_MS = 2000;
/** Admission and authorization read these resources from caches. A new namespace or service account is found without one. */
const CACHED = /\/(\w*roles|\w*rolebindings|\w+classes|limitranges|resourcequotas|nodes)\b|\/serviceaccounts\/|\/namespaces\/[^/]+$/;
const CACHE_LAG_MS = 250;

/** Returns how long a write needs to take effect. A scenario that states its own pauses gets no others. */
function pauseAfterMs({ steps }: Scenario, { request: { method, path } }: Step, { status }: Answer): number {
  if (method === 'GET' || status >= 300 || steps.some(({ settleMs }) => settleMs !== undefined)) return 0;
  if (SLOW_TO_TAKE_EFFECT.test(path)) return SLOW_EFFECT_MS;

  // Any object can be the parameter of a policy.
  const hasPolicy = steps.some((step) => step.request.path.includes('admissionpolic'));
  return hasPolicy || CACHED.test(path) ? CACHE_LAG_MS : 0;
}

function open(agent: Agent, { method, url, headers, body, token }: PreparedRequest): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    const outgoing = request({ agent, host: '127.0.0.1', method, path: url, timeout: RESPONSE_LIMIT_MS }, resolve);
    if (token !== '') outgoing.setHeader('Authorization', `Bearer ${token}`);
    if (body !== '') outgoing.setHeader('Content-Length', Buffer.byteLength(body));
    for (const [name, values] of Object.entries(headers)) outgoing.setHeader(name, values);

    outgoing.on('timeout', () => outgoing.destroy(new Error('no answer')));
    outgoing.on('error', (cause) => reject(new Error(`${method} ${url} failed: ${cause.message}`, { cause })));
    outgoing.end(body);
  });
}

const completeLines = (text: string): readonly string[] => text.split('\n').slice(0, -1);

/** Reads the whole body, or a watch until it has enough events or its time is over. */
function readBody(response: IncomingMessage, watch: Step['watch']): Promise<string> {
  return new Promise((resolve, reject) => {
    let text = '';
    const finish = (): void => {
      clearTimeout(timer);
      resolve(text);
      if (!response.complete) response.destroy();
    };
    const timer = watch && setTimeout(finish, watch.timeoutMs ?? WATCH_MS);

    response.setEncoding('utf8').on('end', finish).on('error', reject);
    response.on('data', (chunk: string) => {
      text += chunk;
      if (watch && completeLines(text).length >= watch.events) finish();
    });
  });
}

/** Returns the answer to each step. The agent determines the server's port. */
export async function sendScenario(agent: Agent, scenario: Scenario): Promise<readonly Answer[]> {
  const variables = new Map<string, unknown>();
  const answers: Answer[] = [];
  let pauseMs = 0;

  for (const step of scenario.steps) {
    await sleep(Math.max(pauseMs, step.settleMs ?? 0));
    const response = await open(agent, prepareRequest(step, variables));
    const status = response.statusCode ?? 0;
    const watch = status === 200 ? step.watch : undefined;
    const body = await readBody(response, watch);

    const headers = response.headers as Record<string, string>;
    const answer = answerOf({ status, headers, body }, watch ? completeLines(body) : [], step);
    captureVariables(step, answer, variables);
    answers.push(answer);
    pauseMs = pauseAfterMs(scenario, step, answer);
  }

  // The next scenario must not meet a policy that this one has just deleted.
  await sleep(pauseMs);
  return answers;
}
