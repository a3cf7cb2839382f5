import type {
  HPAScalingRules,
  HorizontalPodAutoscaler,
  MetricSpec,
  MetricStatus,
  MetricTarget,
  MetricValueStatus,
} from '../../sim/api/generated/types.ts';
import { goQuote } from '../../go/format.ts';
import type { Describer } from './describer.ts';
import { date, table } from './page.ts';
import type { Lines } from './page.ts';
import { metaLines, nameLines } from './workloads.ts';

const UNKNOWN = '<unknown>';

export const horizontalPodAutoscaler: Describer<HorizontalPodAutoscaler> = {
  kind: 'HorizontalPodAutoscaler.autoscaling',
  version: 'v2',
  lines(object) {
    const { metadata, spec, status } = object;
    const { kind, name } = spec?.scaleTargetRef ?? { kind: '', name: '' };
    const conditions = status?.conditions ?? [];
    return [
      ...nameLines(object),
      ...metaLines(object),
      `CreationTimestamp:\t${date(metadata.creationTimestamp)}`,
      `Reference:\t${kind}/${name}`,
      'Metrics:\t( current / target )',
      (spec?.metrics ?? []).map((metric, i) => metricLine(metric, status?.currentMetrics?.[i])),
      `Min replicas:\t${spec?.minReplicas ?? '<unset>'}`,
      `Max replicas:\t${spec?.maxReplicas ?? 0}`,
      ...(spec?.behavior
        ? ['Behavior:', [...behaviorLines('Scale Up', spec.behavior.scaleUp), ...behaviorLines('Scale Down', spec.behavior.scaleDown)]]
        : []),
      `${kind} pods:\t${status?.currentReplicas ?? 0} current / ${status?.desiredReplicas ?? 0} desired`,
      ...(conditions.length === 0
        ? []
        : [
            'Conditions:',
            table(
              ['Type', 'Status', 'Reason', 'Message'],
              conditions.map(({ type, status: state, reason = '', message = '' }) => [type, state, reason, message]),
            ),
          ]),
    ];
  },
};

function metricLine(metric: MetricSpec, current: MetricStatus | undefined): string {
  const { type, external, pods, object, resource, containerResource } = metric;
  if (type === 'External' && external) {
    const isAverage = external.target.averageValue !== undefined;
    return `${goQuote(external.metric.name)} (target ${isAverage ? 'average ' : ''}value):\t${valuePair(isAverage, external.target, current?.external?.current)}`;
  }
  if (type === 'Pods' && pods) return `${goQuote(pods.metric.name)} on pods:\t${valuePair(true, pods.target, current?.pods?.current)}`;
  if (type === 'Object' && object) {
    const isAverage = object.target.type === 'AverageValue';
    return `"${object.metric.name}" on ${object.describedObject.kind}/${object.describedObject.name} (target ${isAverage ? 'average ' : ''}value):\t${valuePair(isAverage, object.target, current?.object?.current)}`;
  }
  if (type === 'Resource' && resource)
    return `resource ${resource.name} on pods${resourcePair(resource.target, current?.resource?.current)}`;
  if (type === 'ContainerResource' && containerResource)
    return `resource ${containerResource.name} of container "${containerResource.container}" on pods${resourcePair(containerResource.target, current?.containerResource?.current)}`;
  return `<unknown metric type ${goQuote(type)}>`;
}

function valuePair(isAverage: boolean, target: MetricTarget, current: MetricValueStatus | undefined): string {
  const part = isAverage ? 'averageValue' : 'value';
  return `${current ? (current[part] ?? (isAverage ? UNKNOWN : '0')) : UNKNOWN} / ${target[part] ?? '<nil>'}`;
}

/** Formats the current and target values, as an average per pod or as a percentage of the pods' requests. */
function resourcePair(target: MetricTarget, current: MetricValueStatus | undefined): string {
  if (target.averageValue !== undefined) return `:\t${valuePair(true, target, current)}`;
  const share = current?.averageUtilization === undefined ? UNKNOWN : `${current.averageUtilization}% (${current.averageValue ?? '<nil>'})`;
  return `  (as a percentage of request):\t${share} / ${target.averageUtilization === undefined ? '<auto>' : `${target.averageUtilization}%`}`;
}

function behaviorLines(direction: string, rules: HPAScalingRules | undefined): Lines {
  if (!rules) return [];
  const { stabilizationWindowSeconds, policies = [], selectPolicy = 'Max' } = rules;
  return [
    `${direction}:`,
    [
      ...(stabilizationWindowSeconds === undefined ? [] : [`Stabilization Window: ${stabilizationWindowSeconds} seconds`]),
      ...(policies.length === 0
        ? []
        : [
            `Select Policy: ${selectPolicy}`,
            'Policies:',
            policies.map(({ type, value, periodSeconds }) => `- Type: ${type}\tValue: ${value}\tPeriod: ${periodSeconds} seconds`),
          ]),
    ],
  ];
}
