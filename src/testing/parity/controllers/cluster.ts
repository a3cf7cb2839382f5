// The cluster for one scenario: the control plane with the recorded flags, the fake kubelet and the recorder.
import '#worker/all-modules.ts';
import type { ApiResponse } from '#sim/wire/api.ts';
import { kubectlActor } from '#workstation/actor.ts';
import type { Boot } from '#sim/cluster.ts';
import type { Actor } from '#sim/kernel/actor.ts';
import { EventBudgetError } from '#sim/kernel/kernel.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import { DEFAULT_LATENCY } from '#sim/kernel/latency.ts';
import type { LatencyTable } from '#sim/kernel/latency.ts';
import { EPOCH_US, createWorld } from '#sim/world.ts';
import { METRICS_SERVER } from '#sim/wire/actors.ts';
import { fakeMetrics } from './fake-metrics.ts';
import type { FakeMetricsInput, Load } from './fake-metrics.ts';
import { FAKE_KUBELET, fakeKubelet } from './fake-kubelet.ts';
import type { FakeKubeletInput, FakeKubeletState } from './fake-kubelet.ts';
import { RECORDER, recorder } from './recorder.ts';
import type { RecorderInput, RecorderState } from './recorder.ts';
import { requestSpec } from './rest.ts';
import type { ScenarioCluster } from './scenario-cluster.ts';
import type { RecordedRequest } from './scenario.ts';
import { CURRENT_BEHAVIOR, VERSION_OPTIONS } from '#lib/base/compat/versions.ts';

/** The flags of the clusters that were recorded, besides those of a scenario's profile. */
const RECORDED_FLAGS: Readonly<Record<string, string>> = {
  'controller-manager.use-service-account-credentials': 'true',
  'controller-manager.allocate-node-cidrs': 'true',
  'controller-manager.cluster-cidr': '10.244.0.0/16',
  'controller-manager.kube-api-qps': '200',
  'controller-manager.kube-api-burst': '300',
  'apiserver.service-cluster-ip-range': '10.96.0.0/16',
  'apiserver.authorization-mode': 'RBAC',
  'apiserver.allow-privileged': 'true',
};

/**
 * Models the latencies of the recordings. The recorder was a Node process outside the cluster, so it reacts with a delay. Several clusters
 * were recorded at once on a busy machine, so races between controllers varied. Of every five seeds, the first has no jitter, as a
 * baseline, and each further one doubles it.
 */
function latencyOf(seed: number): LatencyTable {
  const unevenness = (seed - 1) % 5;
  const jitterUs = unevenness === 0 ? 0 : 300 * 2 ** unevenness;
  const program = { baseUs: 3200, jitterUs };
  const toProgram = { baseUs: 1700, jitterUs };
  const etcd = { baseUs: 250, jitterUs: jitterUs / 2 };
  return {
    ...DEFAULT_LATENCY,
    '*>*': { baseUs: 400, jitterUs },
    'kube-apiserver>etcd': etcd,
    'etcd>kube-apiserver': etcd,
    [`${RECORDER}>*`]: program,
    [`${FAKE_KUBELET}>*`]: program,
    [`*>${RECORDER}`]: toProgram,
    [`*>${FAKE_KUBELET}`]: toProgram,
  };
}

export const MS = 1000;
const BOOT_STEPS_US = 4_000_000;
/**
 * Shifts the clock so that the nodes become Ready close to the point in the second at which the first step runs. This shortens the wait.
 */
const EPOCH_SHIFT_US = 660_000;
/** More events than any step needs. It stops a message loop from hanging the tests. */
const EVENT_BUDGET = 3_000_000;

/** Returns all flags of a recorded cluster. `--node-monitor-period=1s` becomes `controller-manager.node-monitor-period`: `1s`. */
export function recordedFlags(kcmFlags: readonly string[]): Readonly<Record<string, string>> {
  const flags = kcmFlags.map((flag) => /^--([^=]+)=(.*)$/.exec(flag)).filter((match) => match !== null);
  return { ...RECORDED_FLAGS, ...Object.fromEntries(flags.map(([, name, value]) => [`controller-manager.${name}`, value ?? ''])) };
}

/** Booted control planes, keyed by seed and flags. Copying one is much faster than booting. */
const booted = new Map<string, Kernel>();

/** Drives the kernel on behalf of a scenario, which runs outside of virtual time. */
export class Cluster implements ScenarioCluster {
  readonly kernel: Kernel;
  private asked = 0;

  /** Boots the control plane and waits until it serves. */
  constructor(seed: number, kcmFlags: readonly string[]) {
    const key = [seed, ...kcmFlags].join(' ');
    const known = booted.get(key);
    if (known) {
      this.kernel = known.copy();
      return;
    }
    const extraActors = [kubectlActor, recorder, fakeKubelet, fakeMetrics] as readonly Actor[];
    this.kernel = createWorld({ seed, epochUs: EPOCH_US + EPOCH_SHIFT_US, extraActors, latency: latencyOf(seed), traceLimit: 20_000 });
    const boot: Boot = {
      type: 'boot',
      components: ['apiserver', 'controller-manager', 'scheduler'],
      nodes: [],
      options: { ...VERSION_OPTIONS[CURRENT_BEHAVIOR], ...recordedFlags(kcmFlags) },
    };
    this.kernel.input('cluster', boot);
    this.kernel.runUntil(BOOT_STEPS_US);
    this.kernel.input(RECORDER, { type: 'start' });
    this.kernel.input(FAKE_KUBELET, { type: 'start' });
    if (!this.until(() => this.isServing(), 60_000)) throw new Error('the control plane does not serve within a minute of virtual time');
    booted.set(key, this.kernel.copy());
  }

  get nowUs(): number {
    return this.kernel.nowUs;
  }

  get nowMs(): number {
    return this.kernel.nowUs / MS;
  }

  get unixMs(): number {
    return Math.floor((this.kernel.config.epochUs + this.kernel.nowUs) / MS);
  }

  get recorder(): RecorderState {
    return this.kernel.stateOf(RECORDER) as RecorderState;
  }

  get kubelet(): FakeKubeletState {
    return this.kernel.stateOf(FAKE_KUBELET) as FakeKubeletState;
  }

  /** Runs event by event until the condition holds. Returns false if it does not hold within `limitMs`. */
  until(condition: () => boolean, limitMs: number): boolean {
    const limitUs = this.kernel.nowUs + limitMs * MS;
    const lastEvent = this.kernel.delivered + EVENT_BUDGET;
    while (!condition()) {
      if (this.kernel.delivered > lastEvent) throw new EventBudgetError(EVENT_BUDGET, this.kernel.nowUs, 'see the trace');
      if (this.kernel.nextTimeUs() > limitUs) {
        this.kernel.runUntil(limitUs);
        return condition();
      }
      this.kernel.step();
    }
    return true;
  }

  /** Cheaper than `until`, because it checks less often. */
  untilSeen(condition: () => boolean, limitMs: number): boolean {
    let checked = -1;
    return this.until(() => {
      const { length } = this.recorder.log;
      if (length === checked) return false;
      checked = length;
      return condition();
    }, limitMs);
  }

  advance(durationMs: number): void {
    this.advanceUntil(this.kernel.nowUs + durationMs * MS);
  }

  advanceUntil(untilUs: number): void {
    this.kernel.runUntil(Math.ceil(untilUs), EVENT_BUDGET);
  }

  request(request: RecordedRequest): ApiResponse {
    const id = ++this.asked;
    this.sendToRecorder({ type: 'ask', id, spec: requestSpec(request) });
    if (!this.until(() => this.recorder.answers.has(id), 60_000)) throw new Error(`no answer to ${request.method} ${request.path}`);
    return this.recorder.answers.get(id) as ApiResponse;
  }

  sendToRecorder(input: RecorderInput): void {
    this.kernel.input(RECORDER, input);
  }

  startMetrics(): void {
    this.kernel.input(METRICS_SERVER, { type: 'start' });
  }

  setLoad(namespace: string, load: Load): void {
    const input: FakeMetricsInput = { type: 'load', namespace, load };
    this.kernel.input(METRICS_SERVER, input);
    this.kernel.step();
  }

  operate(input: FakeKubeletInput): void {
    this.kernel.input(FAKE_KUBELET, input);
    this.kernel.step();
    if (!this.until(() => this.kubelet.underWay === 0, 60_000)) throw new Error(`the fake kubelet does not finish ${input.type}`);
  }

  private isServing(): boolean {
    const { client } = this.recorder;
    return (
      client.informers.size > 0 &&
      client.allSynced &&
      this.kubelet.client.allSynced &&
      client.informer('namespaces').get('kube-node-lease') !== undefined
    );
  }
}
