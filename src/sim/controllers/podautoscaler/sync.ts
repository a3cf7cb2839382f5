// One sync of a HorizontalPodAutoscaler: read the target's scale, compute a recommendation, apply it, and update the status.
// The sync is replayed from the top after each API response, so it reaches the host's state through `steps.remember` and `steps.once`.
import { formatTime } from '#lib/base/time.ts';
import type { HorizontalPodAutoscaler, HPAScalingRules, MetricStatus, Pod } from '../../api/generated/types.ts';
import type { ApiObject, GroupVersionResource } from '../../api/meta.ts';
import { parseQuantity } from '../../api/quantity.ts';
import { parseSelector } from '../../api/selector-parser.ts';
import type { Selector } from '../../api/selectors.ts';
import { getRequest, updateRequest } from '../../client/requests.ts';
import { errorText, isSuccess } from '../api-errors.ts';
import type { PlanExplanation } from '../controller.ts';
import { resourceOfKind } from '../discovery.ts';
import type { Resource } from '../discovery.ts';
import type { Action, Outcome, Steps } from '../steps.ts';
import { write } from '../writes.ts';
import { holdingWindow, normalise, recordScaleEvent } from './behavior.ts';
import type { ScaleHistory } from './behavior.ts';
import { evaluateMetric } from './compute.ts';
import type { MetricResult, Target } from './compute.ts';
import { Report } from './report.ts';

export interface SyncInput {
  readonly key: string;
  readonly hpa: HorizontalPodAutoscaler;
}

/** A sync's access to the controller's clocks, caches, state and flags. */
export interface SyncHost {
  unixUs(): number;
  nowUs(): number;
  customResource(group: string, kind: string): Resource | undefined;
  pods(selector: Selector): readonly Pod[];
  /** The keys of all autoscalers that select any of these pods. */
  conflictingAutoscalers(pods: readonly Pod[]): readonly string[];
  /** Stores this autoscaler's selector for `conflictingAutoscalers`. */
  noteSelector(text: string): void;
  /** Starts the history at this size, unless there is one. */
  initHistory(replicas: number): void;
  history(): ScaleHistory;
  saveHistory(history: ScaleHistory): void;
  readonly syncPeriodUs: number;
  /** The default stabilization window for scaling down. */
  readonly windowUs: number;
  readonly tolerance: number;
  readonly cpuInitializationUs: number;
  readonly initialReadinessUs: number;
}

interface SyncContext {
  readonly hpa: HorizontalPodAutoscaler;
  readonly steps: Steps;
  readonly host: SyncHost;
  readonly report: Report;
  readonly unixUs: number;
}

/** The `scale` subresource of a workload, and where it is served. */
interface Scale {
  readonly gvr: GroupVersionResource;
  readonly object: ApiObject & { readonly spec?: { readonly replicas?: number }; readonly status?: { readonly selector?: string } };
}

/** A size with the reason for it, or the reason why there is none. */
type Recommendation = { readonly metrics?: readonly MetricStatus[] } & (
  | { readonly size: number; readonly why: string }
  | { readonly error: string }
);

const MAX_SCALE_WRITE_ATTEMPTS = 5;

export function explainAutoscaler({ key, hpa: { spec, status } }: SyncInput, actions: readonly Action[]): PlanExplanation {
  const observed = { replicas: status?.currentReplicas ?? 0, desired: status?.desiredReplicas ?? 0 };
  return {
    about: 'plan',
    controller: 'horizontal-pod-autoscaler-controller',
    key,
    observed,
    desired: { min: spec.minReplicas ?? 1, max: spec.maxReplicas },
    actions,
  };
}

export function syncAutoscaler({ hpa }: SyncInput, steps: Steps, host: SyncHost): Outcome {
  const unixUs = steps.remember(() => host.unixUs());
  const report = new Report(hpa, steps, unixUs);
  const context = { hpa, steps, host, report, unixUs };
  const scale = findScale(context);
  if (typeof scale === 'string') {
    report.event('Warning', 'FailedGetScale', scale);
    report.ableToScale('False', 'FailedGetScale', `the HPA controller was unable to get the target's current scale: ${scale}`);
    report.publish(report.stored);
  } else {
    report.ableToScale('True', 'SucceededGetScale', "the HPA controller was able to get the target's current scale");
    recommendAndResize(context, scale);
  }
  return { requeueAfterUs: host.syncPeriodUs };
}

function recommendAndResize(context: SyncContext, scale: Scale): void {
  const { steps, host, report } = context;
  const current = scale.object.spec?.replicas ?? 0;
  steps.once(() => host.initHistory(current));
  const recommendation = recommendFromBounds(context, current) ?? recommendFromMetrics(context, current, scale.object.status?.selector);
  const isAtRecommendedSize =
    'size' in recommendation && (recommendation.size === current || resize(context, scale, current, recommendation));
  const size = isAtRecommendedSize ? recommendation.size : undefined;
  const lastScaleTime = size === undefined || size === current ? report.stored.lastScaleTime : formatTime(context.unixUs);
  const { metrics = [] } = recommendation;
  report.publish({
    ...(lastScaleTime && { lastScaleTime }),
    ...(current > 0 && { currentReplicas: current }),
    desiredReplicas: size ?? report.stored.desiredReplicas,
    ...(metrics.length > 0 && { currentMetrics: metrics }),
  });
  if ('error' in recommendation) report.event('Warning', 'FailedComputeMetricsReplicas', recommendation.error);
}

/** Returns the target's scale, or an error. */
function findScale(context: SyncContext): Scale | string {
  const { apiVersion = '', kind } = context.hpa.spec.scaleTargetRef;
  const [group = '', ...extra] = apiVersion.split('/').slice(0, -1);
  if (extra.length > 0) return `unexpected GroupVersion string: ${apiVersion}`;
  const resource = resourceOfKind(group, kind) ?? context.steps.remember(() => context.host.customResource(group, kind));
  return resource ? readScale(context, resource.gvr) : `no matches for kind "${kind}" in group "${group}"`;
}

function readScale({ hpa, steps }: SyncContext, gvr: GroupVersionResource): Scale | string {
  const answer = steps.attempt(
    write('getScale', { ...getRequest(gvr, hpa.metadata.namespace ?? '', hpa.spec.scaleTargetRef.name), subresource: 'scale' }),
  );
  return isSuccess(answer) ? { gvr, object: answer.body } : errorText(answer);
}

/** A target that is outside the autoscaler's bounds needs no metrics. */
function recommendFromBounds({ hpa, report }: SyncContext, current: number): Recommendation | undefined {
  const { minReplicas = 1, maxReplicas } = hpa.spec;
  if (current === 0) {
    report.scalingActive('False', 'ScalingDisabled', 'scaling is disabled since the replica count of the target is zero');
    return { size: 0, why: '' };
  }
  const size = Math.min(Math.max(current, minReplicas), maxReplicas);
  return size === current
    ? undefined
    : { size, why: `Current number of replicas ${size < current ? 'above Spec.MaxReplicas' : 'below Spec.MinReplicas'}` };
}

/** The metric that asks for the most replicas wins. While one is invalid, the others may scale up but not down. */
function recommendFromMetrics(context: SyncContext, current: number, selector: string | undefined): Recommendation {
  const { hpa, steps, report } = context;
  const target = metricInputsOf(context, current, selector);
  if (typeof target === 'string') return { error: target };
  const results = (hpa.spec.metrics ?? []).map((spec) => evaluateMetric(target, spec, steps));
  // `currentMetrics` has one entry for each metric of the spec. That of an invalid metric is empty.
  const metrics = results.map((result) => ('status' in result ? result.status : ({ type: '' } as unknown as MetricStatus)));
  const valid = results.filter((result) => 'status' in result);
  const invalid = results.filter((result) => 'condition' in result);
  const highest = Math.max(0, ...valid.map(({ replicas }) => replicas));
  const decidingMetric = highest > 0 ? valid.find(({ replicas }) => replicas === highest) : valid.at(-1);
  if (invalid[0] && highest < current) {
    report.set(invalid[0].condition);
    return {
      metrics,
      error: `invalid metrics (${invalid.length} invalid out of ${results.length}), first error is: ${invalid[0].message}`,
    };
  }
  const name = decidingMetric?.name ?? '';
  report.scalingActive('True', 'ValidMetricFound', `the HPA was able to successfully calculate a replica count from ${name}`);
  return {
    metrics,
    size: applyScalingBehavior(context, current, decidingMetric),
    why: highest > current ? `${name} above target` : highest < current ? 'All metrics below target' : '',
  };
}

/** Returns the pods and settings with which to evaluate the metrics. A missing or ambiguous selector is reported and returns an error. */
function metricInputsOf(
  { hpa, steps, host, report, unixUs }: SyncContext,
  replicas: number,
  selector: string | undefined,
): Target | string {
  if (!selector) {
    report.event('Warning', 'SelectorRequired', 'selector is required');
    report.scalingActive('False', 'InvalidSelector', "the HPA target's scale is missing a selector");
    return 'selector is required';
  }
  steps.once(() => host.noteSelector(selector));
  const pods = steps.remember(() => host.pods(parseSelector(selector)));
  const autoscalers = steps.remember(() => host.conflictingAutoscalers(pods));
  if (autoscalers.length > 1) {
    const message = `pods by selector ${selector} are controlled by multiple HPAs: [${autoscalers.join(' ')}]`;
    report.event('Warning', 'AmbiguousSelector', message);
    report.scalingActive('False', 'AmbiguousSelector', message);
    return message;
  }
  const toleranceOf = ({ tolerance }: HPAScalingRules = {}): number =>
    tolerance === undefined ? host.tolerance : Number(parseQuantity(tolerance).nano) / 1e9;
  const tolerances = { down: toleranceOf(hpa.spec.behavior?.scaleDown), up: toleranceOf(hpa.spec.behavior?.scaleUp) };
  const { cpuInitializationUs, initialReadinessUs } = host;
  return { hpa, selector, pods, replicas, settings: { tolerances, unixUs, cpuInitializationUs, initialReadinessUs } };
}

/** Applies stabilization and rate limits to what a metric asks for. */
function applyScalingBehavior(
  { hpa: { metadata, spec }, steps, host, report }: SyncContext,
  current: number,
  decidingMetric: MetricResult | undefined,
): number {
  const request = {
    current,
    desired: decidingMetric?.replicas ?? 0,
    min: spec.minReplicas ?? 1,
    max: spec.maxReplicas,
    calculation: decidingMetric?.calculation,
  };
  const { replicas, conditions, memory } = steps.remember(() => {
    const result = normalise(spec, { ...request, nowUs: host.nowUs(), windowUs: host.windowUs }, host.history());
    host.saveHistory(result.memory);
    return result;
  });
  for (const condition of conditions) report.set(condition);

  if (request.calculation) {
    const { resource, ratio, target, isUtilization, pods, rule } = request.calculation;
    const calculation = { pods, rule, replicas: request.calculation.replicas };
    const workload = `${metadata.namespace}/${spec.scaleTargetRef.name}`;
    const window = holdingWindow(memory, replicas, request.min);
    steps.fact({
      type: 'autoscale',
      workload,
      resource,
      load: ratio * target,
      target,
      isUtilization,
      calculation,
      current,
      replicas,
      window,
    });
  }
  return replicas;
}

/** Writes the new size and reports the result in an event and a condition. Returns whether the write succeeded. */
function resize(context: SyncContext, scale: Scale, from: number, { size, why }: { readonly size: number; readonly why: string }): boolean {
  const { hpa, steps, host, report } = context;
  steps.action(size > from ? 'scaleUp' : 'scaleDown', { from, to: size });
  const error = writeScale(context, scale, size, MAX_SCALE_WRITE_ATTEMPTS);
  if (error !== undefined) {
    report.event('Warning', 'FailedRescale', `New size: ${size}; reason: ${why}; error: ${error}`);
    report.ableToScale('False', 'FailedUpdateScale', `the HPA controller was unable to update the target scale: ${error}`);
    return false;
  }
  report.event('Normal', 'SuccessfulRescale', `New size: ${size}; reason: ${why}`);
  report.ableToScale('True', 'SucceededRescale', `the HPA controller was able to update the target scale to ${size}`);
  steps.once(() => host.saveHistory(recordScaleEvent(hpa.spec, host.history(), from, size, host.nowUs())));
  return true;
}

/** Returns the error, if any. As in a real cluster, the scale is read again after every failure, even if no attempt follows. */
function writeScale(context: SyncContext, scale: Scale, replicas: number, attemptsLeft: number): string | undefined {
  const resized = { ...scale.object, spec: { ...scale.object.spec, replicas } };
  const answer = context.steps.attempt(write('updateScale', updateRequest(scale.gvr, resized, 'scale')));
  if (isSuccess(answer)) return undefined;
  const fresh = readScale(context, scale.gvr);
  return answer.code === 409 && attemptsLeft > 1
    ? writeScale(context, typeof fresh === 'string' ? scale : fresh, replicas, attemptsLeft - 1)
    : errorText(answer);
}
