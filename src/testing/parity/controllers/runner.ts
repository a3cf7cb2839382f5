// Plays the steps of a recorded scenario against a cluster: a simulated one on virtual time, or a real one for a new recording.
import { isObject } from '#lib/base/is-object.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import type { Pod } from '#sim/api/generated/types.ts';
import type { ApiResponse } from '#sim/wire/api.ts';
import { Cluster, MS } from './cluster.ts';
import type { ScenarioCluster } from './scenario-cluster.ts';
import type { Run } from './normalise.ts';
import { getCached, listCached } from './recorder.ts';
import { WATCHED } from './resources.ts';
import { requestSpec } from './rest.ts';
import type { LogEntry, Ref, Scenario, Step, Wait } from './scenario.ts';
import { fulfils } from './where.ts';

export interface Played extends Run {
  /** The steps that differed from the recording: rejected requests, and waits that timed out. */
  readonly problems: readonly string[];
  /** The indexes of the waits that timed out. */
  readonly timedOutSteps: readonly number[];
}

const WAIT_MS = 30_000;
const SETTLE_MAX_MS = 20_000;
/** The interval at which the recorder checked whether the cluster had settled. */
const SETTLE_POLL_MS = 25.5;
const CATCH_UP_MS = 1000;
const CATCH_UP_POLL_MS = 10.5;
/** The delay between the nodes becoming Ready and the first step. */
const BEFORE_START_MS = 150;
/** The offset within a second at which the first step runs. */
const START_MS = 900;

type Labels = Readonly<Record<string, string>>;
const hasLabels = (object: ApiObject, selector: Labels = {}): boolean =>
  Object.entries(selector).every(([key, value]) => object.metadata.labels?.[key] === value);

interface Status {
  readonly reason?: string;
  readonly message?: string;
  readonly details?: { readonly causes?: unknown };
}

class Player {
  private readonly cluster: ScenarioCluster;
  private readonly scenario: Scenario;
  private readonly steps: Step[] = [];
  private readonly problems: string[] = [];
  private readonly timedOutSteps: number[] = [];
  private readonly marks = new Map<string, number>();
  private readonly marksRv: Record<string, number> = {};
  private readonly timing: Record<string, number> = {};
  /** The values of `${name}` in later steps. */
  private readonly names = new Map<string, string>();
  /** The number of log entries from before the first step. */
  private before = 0;
  /** The number of log entries already scanned for `lastChangeUs`. */
  private scanned = 0;
  private lastChangeUs = 0;
  private previousMs = 0;

  constructor(cluster: ScenarioCluster, scenario: Scenario) {
    this.cluster = cluster;
    this.scenario = scenario;
  }

  async play(): Promise<Played> {
    await this.setUp();
    // Timestamps have one-second resolution, and real runs started at any point in a second. Starting just before a full second makes ages
    // the same in every run, and makes a half-second operation cross into the next second, as it often did.
    await this.cluster.advance((1000 + START_MS - (this.cluster.unixMs % 1000)) % 1000);
    const initial = listCached(this.cluster.recorder, 'nodes').map((object): LogEntry => ({
      t: this.cluster.nowMs,
      rv: Number(object.metadata.resourceVersion),
      type: 'ADDED',
      plural: 'nodes',
      object,
      initial: true,
    }));
    this.before = this.scanned = this.cluster.recorder.log.length;
    this.lastChangeUs = this.cluster.nowUs;
    this.previousMs = this.cluster.nowMs;
    this.marks.set('start', this.cluster.nowMs);
    for (const step of this.scenario.steps) await this.step(step);
    const { namespace, include, expect } = this.scenario;
    const log = [...initial, ...this.cluster.recorder.log.slice(this.before)];
    const problems = [...this.problems, ...this.cluster.kubelet.problems];
    return {
      namespace,
      include,
      log,
      marksRv: this.marksRv,
      invariants: expect.invariants,
      steps: this.steps,
      timing: this.timing,
      problems,
      timedOutSteps: this.timedOutSteps,
    };
  }

  /** Waits for the nodes to be Ready and untainted, then creates the namespace and waits for its default objects. */
  private async setUp(): Promise<void> {
    const {
      cluster: { nodes, kubelet },
      namespace,
    } = this.scenario;
    await this.cluster.operate({ type: 'configure', timing: kubelet });
    if (this.scenario.steps.some(({ metrics }) => metrics)) this.cluster.startMetrics();
    for (const spec of nodes) await this.cluster.operate({ type: 'node-add', spec });
    const isReady = { 'spec.podCIDR': { exists: true }, 'status.conditions[type=Ready].status': 'True' };
    const isTainted = { 'spec.taints[key=node.kubernetes.io/not-ready].effect': { exists: true } };
    await this.require({ resource: 'nodes', count: nodes.length, where: isReady });
    await this.require({ resource: 'nodes', count: 0, where: isTainted });
    await this.cluster.advance(BEFORE_START_MS);
    await this.cluster.request({
      method: 'POST',
      path: '/api/v1/namespaces',
      body: { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } },
    });
    await this.require({ resource: 'serviceaccounts', namespace, name: 'default' });
    await this.require({ resource: 'configmaps', namespace, name: 'kube-root-ca.crt' });
    // The recorded build had an extra controller that created this ConfigMap in every namespace, and quotas count it.
    const metadata = { name: 'openshift-service-ca.crt', namespace };
    await this.cluster.request({
      method: 'POST',
      path: `/api/v1/namespaces/${namespace}/configmaps`,
      body: { apiVersion: 'v1', kind: 'ConfigMap', metadata },
    });
  }

  private async require(wait: Wait): Promise<void> {
    if (!(await this.wait(wait))) throw new Error(`the cluster does not become what the scenario begins with: ${JSON.stringify(wait)}`);
  }

  private async step(recorded: Step): Promise<void> {
    const step = this.substitute(recorded) as Step;
    const begunMs = this.cluster.nowMs;
    const response = await this.perform(step);
    if (step.mark !== undefined) this.setMark(step, begunMs);
    const { response: _recorded, ...played } = recorded;
    this.steps.push(response ? { ...played, response } : played);
  }

  /** Performs a step, and returns the response if it is a request. */
  private async perform(step: Step): Promise<Step['response']> {
    const { request, wait, ref, node, kubelet, watch } = step;
    if (request) return this.request(step);
    if (wait) await this.waitOrNote(wait);
    else if (step.settle !== undefined) await this.settle(step.settle, step.maxMs ?? SETTLE_MAX_MS);
    else if (step.sleep !== undefined) await this.cluster.advance(step.sleep);
    else if (step.align) await this.cluster.advance((60_000 + step.align.second * 1000 - (this.cluster.unixMs % 60_000)) % 60_000);
    else if (ref) this.nameObject(ref);
    else if (node) await this.operateNode(node);
    else if (kubelet) await this.operatePod(kubelet);
    else if (watch)
      this.cluster.sendToRecorder({ type: 'watch', plural: watch.plural, gvr: requestSpec({ method: 'GET', path: watch.path }).gvr });
    else if (step.metrics) this.cluster.setLoad(this.scenario.namespace, step.metrics);
    return undefined;
  }

  /** Replaces `${name}` and `${uid:plural/name}`. */
  private substitute(value: unknown): unknown {
    if (typeof value === 'string') {
      const { namespace } = this.scenario;
      const withUids = value.replace(
        /\$\{uid:(\w+)\/([\w.-]+)\}/g,
        (_, plural: string, name: string) => getCached(this.cluster.recorder, plural, namespace, name)?.metadata.uid ?? '',
      );
      return withUids.replace(/\$\{(\w+)\}/g, (whole, name: string) => this.names.get(name) ?? whole);
    }
    if (Array.isArray(value)) return value.map((member) => this.substitute(member));
    if (!isObject(value)) return value;
    return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, this.substitute(member)]));
  }

  private setMark({ mark = '', since, wait }: Step, begunMs: number): void {
    const { nowMs } = this.cluster;
    this.marks.set(mark, nowMs);
    this.marksRv[mark] = Math.max(...this.cluster.recorder.seenRv.values());
    this.timing[mark] = nowMs - (since !== undefined ? (this.marks.get(since) ?? 0) : wait ? begunMs : this.previousMs);
    this.previousMs = nowMs;
  }

  private async request({ request, response: recorded }: Step): Promise<Step['response']> {
    if (!request) return undefined;
    const { code, body } = await this.cluster.request(request);
    const isRefused = code >= 300;
    if (recorded && recorded.code >= 300 ? code !== recorded.code : isRefused)
      this.problems.push(`request ${request.method} ${request.path}: ${code} ${(body as Status).message ?? ''}`);
    await this.catchUp(request.path, body);
    if (!isRefused) return { code };
    const { reason, message, details } = body as Status;
    return {
      code,
      ...(reason !== undefined && { reason }),
      ...(message !== undefined && { message }),
      ...(details?.causes !== undefined && { causes: details.causes }),
    };
  }

  /** Polls until the watch has delivered this write, because the response arrives first and later waits must see the write. */
  private async catchUp(path: string, body: ApiResponse['body']): Promise<void> {
    const version = Number((body as ApiObject).metadata?.resourceVersion);
    const plural = requestSpec({ method: 'GET', path }).gvr.resource;
    if (!version || !WATCHED[plural]) return;
    const limitUs = this.cluster.nowUs + CATCH_UP_MS * MS;
    do await this.cluster.advance(CATCH_UP_POLL_MS);
    while ((this.cluster.recorder.seenRv.get(plural) ?? 0) < version && this.cluster.nowUs < limitUs);
  }

  private async waitOrNote(wait: Wait): Promise<void> {
    if (await this.wait(wait)) return;
    this.problems.push(`wait timed out: ${JSON.stringify(wait)}`);
    this.timedOutSteps.push(this.steps.length);
  }

  private async wait(wait: Wait): Promise<boolean> {
    return this.cluster.untilSeen(() => this.isSatisfied(wait), wait.timeoutMs ?? WAIT_MS);
  }

  private isSatisfied({ resource, name, namePrefix, namespace, selector, involved, where, count, all, gone }: Wait): boolean {
    const inNamespace = namespace ?? (WATCHED[resource]?.namespaced === false ? undefined : this.scenario.namespace);
    const candidates = listCached(this.cluster.recorder, resource).filter(
      (object) =>
        (inNamespace === undefined || object.metadata.namespace === inNamespace) &&
        (name === undefined || object.metadata.name === name) &&
        hasLabels(object, selector) &&
        (namePrefix === undefined || object.metadata.name?.startsWith(namePrefix)) &&
        (involved === undefined || (object as { readonly involvedObject?: { readonly name?: string } }).involvedObject?.name === involved),
    );
    if (gone) return candidates.length === 0;
    const matching = candidates.filter((object) => fulfils(object, where)).length;
    if (typeof count === 'number') return matching === count;
    if (count) return matching >= (count.gte ?? 0) && matching <= (count.lte ?? Infinity);
    return all ? candidates.length > 0 && matching === candidates.length : matching > 0;
  }

  /** Runs until no object of the scenario, other than Events, has changed for `quietMs`. */
  private async settle(quietMs: number, maxMs: number): Promise<void> {
    const limitUs = this.cluster.nowUs + maxMs * MS;
    this.lookForChanges();
    this.lastChangeUs = Math.max(this.lastChangeUs, this.cluster.nowUs - (quietMs * MS) / 2);
    for (;;) {
      if (this.cluster.nowUs >= this.lastChangeUs + quietMs * MS) return;
      if (this.cluster.nowUs >= limitUs) {
        this.problems.push('settle: never quiet');
        return;
      }
      await this.cluster.advanceUntil(Math.min(this.cluster.nowUs + SETTLE_POLL_MS * MS, limitUs));
      this.lookForChanges();
    }
  }

  private lookForChanges(): void {
    const { log } = this.cluster.recorder;
    for (; this.scanned < log.length; this.scanned++) {
      const entry = log[this.scanned];
      if (entry && this.concerns(entry)) this.lastChangeUs = Math.round(entry.t * MS);
    }
  }

  private concerns({ plural, object }: LogEntry): boolean {
    const { namespace } = object.metadata;
    if (plural === 'events') return false;
    if (namespace === undefined) return plural !== 'nodes' || this.scenario.include.nodes === true;
    return namespace === this.scenario.namespace || namespace.startsWith(`${this.scenario.namespace}-`);
  }

  private nameObject(ref: Ref): void {
    const { as, resource, selector, sort = 'creation', index = 0, where, owner } = ref;
    const candidates = listCached(this.cluster.recorder, resource).filter(
      (object) =>
        object.metadata.namespace === this.scenario.namespace &&
        hasLabels(object, selector) &&
        fulfils(object, where) &&
        (owner === undefined || object.metadata.ownerReferences?.some((reference) => reference.name === owner)),
    );
    const created = (object: ApiObject): number =>
      this.cluster.recorder.log.slice(this.before).find((entry) => entry.object.metadata.uid === object.metadata.uid)?.rv ?? 0;
    const byName = (a: ApiObject, b: ApiObject): number => ((a.metadata.name ?? '') < (b.metadata.name ?? '') ? -1 : 1);
    const byCreation = (a: ApiObject, b: ApiObject): number => created(a) - created(b);
    const found = candidates.sort(sort === 'name' ? byName : byCreation)[index];
    if (!found) {
      this.problems.push(`ref not found ${JSON.stringify(ref)}`);
      return;
    }
    const { name = '', labels } = found.metadata;
    const facts = { '': name, Node: (found as Pod).spec?.nodeName, Hash: labels?.['pod-template-hash'] };
    for (const [suffix, fact] of Object.entries(facts)) if (fact !== undefined) this.names.set(`${as}${suffix}`, fact);
  }

  private async operateNode({ stop, start, add, remove }: NonNullable<Step['node']>): Promise<void> {
    if (stop !== undefined) await this.cluster.operate({ type: 'node-stop', name: stop });
    if (start !== undefined) await this.cluster.operate({ type: 'node-start', name: start });
    if (add) await this.cluster.operate({ type: 'node-add', spec: add });
    if (remove !== undefined) await this.cluster.operate({ type: 'node-remove', name: remove });
  }

  private async operatePod({ pod, ready, exit }: NonNullable<Step['kubelet']>): Promise<void> {
    const uid = getCached(this.cluster.recorder, 'pods', this.scenario.namespace, pod)?.metadata.uid;
    if (uid === undefined) {
      this.problems.push(`kubelet: no pod ${pod}`);
      return;
    }
    if (ready !== undefined) await this.cluster.operate({ type: 'pod-ready', uid, ready });
    if (exit !== undefined) await this.cluster.operate({ type: 'pod-exit', uid, code: exit });
  }
}

/** Runs a scenario in a cluster that has no nodes yet. Rejects if the setup fails. */
export function playIn(cluster: ScenarioCluster, scenario: Scenario): Promise<Played> {
  return new Player(cluster, scenario).play();
}

/** Runs a scenario in a new simulated cluster. */
export function playScenario(scenario: Scenario, seed: number): Promise<Played> {
  return playIn(new Cluster(seed, scenario.cluster.kcmFlags), scenario);
}
