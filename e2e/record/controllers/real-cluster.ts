// Connects the simulated suite's fake kubelet, fake metrics API and recorder to a real API server. They are the same actors, in a kernel
// that follows the wall clock. Each play of a scenario has its own instance.
import { EventEmitter, once, setMaxListeners } from 'node:events';
import { type IncomingMessage, request as sendHttp } from 'node:http';
import { createInterface } from 'node:readline';
import { json, text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ApiObject } from '#sim/api/meta.ts';
import type { Actor, ActorId, Body } from '#sim/kernel/actor.ts';
import { Kernel } from '#sim/kernel/kernel.ts';
import { API_SERVER, METRICS_SERVER } from '#sim/wire/actors.ts';
import type { AggregatedResponse, ApiRequest, WatchEventType } from '#sim/wire/api.ts';
import { MS } from '#testing/parity/controllers/cluster.ts';
import { FAKE_KUBELET, type FakeKubeletInput, type FakeKubeletState, fakeKubelet } from '#testing/parity/controllers/fake-kubelet.ts';
import { type FakeMetricsInput, type Load, fakeMetrics } from '#testing/parity/controllers/fake-metrics.ts';
import { RECORDER, type RecorderInput, type RecorderState, recorder } from '#testing/parity/controllers/recorder.ts';
import { DEFAULT_PATCH_TYPE, httpRequest } from '#testing/parity/controllers/rest.ts';
import type { Answer, ScenarioCluster } from '#testing/parity/controllers/scenario-cluster.ts';
import type { RecordedRequest } from '#testing/parity/controllers/scenario.ts';
import { type Delivery, gateway } from './gateway.ts';

const ANSWER_LIMIT_MS = 60_000;
/** The user agent of the committed recordings. The API server names a field manager after it. */
const USER_AGENT = 'node-fetch';

export class RealCluster implements ScenarioCluster {
  private readonly url: string;
  private readonly kernel: Kernel;
  private readonly startMs = performance.now();
  /** Aborted by `close`, or with the error if a connection fails. That ends all requests and waits. */
  private readonly connection = new AbortController();
  /** Emits `ran` after the actors have run, and `metrics ID` with each answer of the fake metrics API. */
  private readonly events = new EventEmitter();
  /** The latest request of the actors for each path. */
  private readonly latestByPath = new Map<string, Promise<IncomingMessage>>();
  private timer: NodeJS.Timeout | undefined;
  private metricsRequests = 0;

  /** `url` is that of a `kubectl proxy` with the administrator's credentials. */
  constructor(url: string) {
    this.url = url;
    setMaxListeners(0, this.connection.signal);
    const apiServer = gateway({
      onRequest: (from, request) => void this.forward(from, request).catch((error: unknown) => this.connection.abort(error)),
      onMetrics: (response) => this.events.emit(`metrics ${response.id}`, response),
    });
    const actors = [apiServer, recorder, fakeKubelet, fakeMetrics] as readonly Actor[];
    this.kernel = new Kernel({ seed: 1, epochUs: Date.now() * MS, actors, latency: {}, traceLimit: 1000 });
  }

  /** Starts the watches, and waits until they have listed what exists. */
  async connect(): Promise<void> {
    for (const actor of [API_SERVER, RECORDER, FAKE_KUBELET]) this.input(actor, { type: 'start' });
    const isSynced = (): boolean => this.recorder.client.allSynced && this.kubelet.client.allSynced;
    if (!(await this.untilSeen(isSynced, ANSWER_LIMIT_MS))) throw new Error('the API server does not list all watched resources');
  }

  close(): void {
    this.connection.abort();
    clearTimeout(this.timer);
  }

  get nowUs(): number {
    return Math.round((performance.now() - this.startMs) * MS);
  }

  get nowMs(): number {
    return this.nowUs / MS;
  }

  get unixMs(): number {
    return Date.now();
  }

  get recorder(): RecorderState {
    return this.kernel.stateOf(RECORDER) as RecorderState;
  }

  get kubelet(): FakeKubeletState {
    return this.kernel.stateOf(FAKE_KUBELET) as FakeKubeletState;
  }

  /** Checks after every message, so that a state is noticed even if the next watch event replaces it at once. */
  async untilSeen(condition: () => boolean, limitMs: number): Promise<boolean> {
    if (condition()) return true;

    const met = new AbortController();
    const check = (): void => {
      if (condition()) met.abort();
    };
    this.events.on('ran', check);
    await sleep(limitMs, undefined, { signal: AbortSignal.any([met.signal, this.connection.signal]) }).catch(() => undefined);
    this.events.off('ran', check);

    this.connection.signal.throwIfAborted();
    return met.signal.aborted;
  }

  async advance(durationMs: number): Promise<void> {
    await sleep(Math.max(0, durationMs));
    this.connection.signal.throwIfAborted();
  }

  advanceUntil(untilUs: number): Promise<void> {
    return this.advance((untilUs - this.nowUs) / MS);
  }

  async request(request: RecordedRequest): Promise<Answer> {
    return readAnswer(await this.open(request));
  }

  sendToRecorder(input: RecorderInput): void {
    this.input(RECORDER, input);
  }

  startMetrics(): void {
    if (!this.kernel.hasActor(METRICS_SERVER)) this.input(METRICS_SERVER, { type: 'start' });
  }

  setLoad(namespace: string, load: Load): void {
    const input: FakeMetricsInput = { type: 'load', namespace, load };
    this.input(METRICS_SERVER, input);
  }

  async operate(input: FakeKubeletInput): Promise<void> {
    this.input(FAKE_KUBELET, input);
    if (!(await this.untilSeen(() => this.kubelet.underWay === 0, ANSWER_LIMIT_MS)))
      throw new Error(`the fake kubelet does not finish ${input.type}`);
  }

  /** Passes a request that the API server has proxied to the fake metrics API. */
  async askMetrics(request: ApiRequest): Promise<Answer> {
    this.startMetrics();
    const id = ++this.metricsRequests;
    const answered = once(this.events, `metrics ${id}`, { signal: this.connection.signal });
    this.deliver(METRICS_SERVER, { type: 'aggregated-request', id, request });
    const [response] = (await answered) as [AggregatedResponse];
    return response;
  }

  private input(to: ActorId, body: Body): void {
    if (this.connection.signal.aborted) return;
    this.kernel.runUntil(this.nowUs);
    this.kernel.input(to, body);
    this.runActors();
  }

  private deliver(to: ActorId, message: Delivery['message']): void {
    const delivery: Delivery = { type: 'delivery', to, message };
    this.input(API_SERVER, delivery);
  }

  /** Delivers the messages that are due, and sets a timer for the next. */
  private runActors(): void {
    clearTimeout(this.timer);
    this.kernel.runUntil(this.nowUs);
    this.events.emit('ran');

    const waitMs = (this.kernel.nextTimeUs() - this.nowUs) / MS;
    if (Number.isFinite(waitMs)) this.timer = setTimeout(() => this.runActors(), Math.max(0, waitMs));
  }

  /** Sends an actor's request to the real API server, and delivers the response or the events of the watch. */
  private async forward(from: ActorId, request: ApiRequest): Promise<void> {
    const { requestId, resource, verb } = request;
    const response = await this.openInOrder(httpRequest(request));
    if (verb !== 'watch' || response.statusCode !== 200) {
      this.deliver(from, { type: 'api-response', requestId, warnings: [], ...(await readAnswer(response)) });
      return;
    }

    for await (const line of createInterface({ input: response })) {
      const { type, object } = JSON.parse(line) as { readonly type: WatchEventType; readonly object: ApiObject };
      this.deliver(from, { type: 'watch-event', requestId, resource, event: type, object });
    }
    this.deliver(from, { type: 'watch-end', requestId });
  }

  /** The actors rely on ordered delivery. Over separate connections, a pod's status `Pending` could overtake its later `Running`. */
  private openInOrder(request: RecordedRequest): Promise<IncomingMessage> {
    const previous = this.latestByPath.get(request.path);
    const opened = previous ? previous.then(() => this.open(request)) : this.open(request);
    this.latestByPath.set(request.path, opened);
    return opened;
  }

  private open({ method, path, body, contentType }: RecordedRequest): Promise<IncomingMessage> {
    const payload = body === undefined ? '' : JSON.stringify(body);
    const headers = {
      Accept: 'application/json',
      'User-Agent': USER_AGENT,
      'Content-Type': contentType ?? (method === 'PATCH' ? DEFAULT_PATCH_TYPE : 'application/json'),
      'Content-Length': Buffer.byteLength(payload),
    };
    return new Promise((resolve, reject) => {
      sendHttp(this.url + path, { method, headers, signal: this.connection.signal }, resolve)
        .on('error', reject)
        .end(payload);
    });
  }
}

/** An error of the router, such as the 404 for a removed custom resource, is plain text. */
async function readAnswer(response: IncomingMessage): Promise<Answer> {
  const code = response.statusCode ?? 0;
  const isJson = response.headers['content-type']?.includes('json') === true;
  const body = isJson ? await json(response) : { message: await text(response) };
  return { code, body: body as Answer['body'] };
}
