// The kubelet's metrics in Prometheus text format: /metrics, /metrics/resource (models collectors/resource_metrics.go) and
// /metrics/cadvisor. Only metrics for which the simulated node has data are included, so there are none for disks or the network.
import { metricText } from '#lib/kubernetes/prometheus.ts';
import type { Sample } from '#lib/kubernetes/prometheus.ts';
import { featureGatesText } from '../../api/feature-metrics.ts';
import { value } from '../../api/quantity.ts';
import { buildInfo } from '../../api/version.ts';
import type { Context } from '../../kernel/actor.ts';
import { fullName } from '#lib/catalog/images/reference.ts';
import type { ContainerStats, ListContainerStatsResponse, MachineStats } from '../../wire/cri.ts';
import { qosClassOf } from '../../api/qos.ts';
import type { KubeletState } from './state.ts';
import { measuredPods, sumOf } from './summary.ts';
import type { MeasuredPod } from './summary.ts';
import { scopeCgroup } from '../os/placement.ts';
import { kubernetesOf } from '#lib/kubernetes/version.ts';

const seconds = (us: number): number => us / 1_000_000;
const cpuSeconds = ({ cpuNs }: MachineStats): number => cpuNs / 1_000_000_000;

export function kubeletMetrics(state: KubeletState, ctx: Context): string {
  const { started, startedUs, nodeName } = state;
  const startedContainers = {
    container: started.container,
    ephemeral_container: started.ephemeral,
    init_container: started.init + started.sidecar,
  };
  const workers = [...state.pods.values()];
  const states = { created: 0, exited: 0, running: 0 };
  for (const { current, previous } of workers.flatMap(({ containers }) => containers))
    for (const container of [current, previous])
      if (container) states[container.state.slice('CONTAINER_'.length).toLowerCase() as keyof typeof states]++;
  const counted = (label: string, counts: Readonly<Record<string, number>>): readonly Sample[] =>
    Object.entries(counts).flatMap(([name, count]) => (count === 0 ? [] : [{ labels: { [label]: name }, value: count }]));
  const runningPods = workers.filter(({ sandbox }) => sandbox?.state === 'SANDBOX_READY').length;
  return [
    metricText('gauge', 'kubelet_node_name', "[ALPHA] The node's name. The count is always 1.", [{ labels: { node: nodeName }, value: 1 }]),
    metricText('gauge', 'kubelet_running_containers', '[ALPHA] Number of containers currently running', counted('container_state', states)),
    metricText('gauge', 'kubelet_running_pods', '[ALPHA] Number of pods that have a running pod sandbox', [
      { labels: {}, value: runningPods },
    ]),
    metricText(
      'counter',
      'kubelet_started_containers_total',
      '[ALPHA] Cumulative number of containers started',
      counted('container_type', startedContainers),
    ),
    metricText('counter', 'kubelet_started_pods_total', '[ALPHA] Cumulative number of pods started', [{ labels: {}, value: started.pods }]),
    buildInfo(kubernetesOf(state.args.options)),
    featureGatesText(),
    metricText('gauge', 'process_start_time_seconds', '[STABLE] Start time of the process since unix epoch in seconds.', [
      { labels: {}, value: seconds(ctx.unixUs - ctx.nowUs + startedUs) },
    ]),
  ].join('');
}

export function resourceMetrics(state: KubeletState, stats: ListContainerStatsResponse): string {
  const { unixUs, machine } = stats;
  const pods = measuredPods(state, stats);
  const ofPods = (measure: (stats: MachineStats) => number): readonly Sample[] =>
    pods.map((pod) => ({ labels: namesOf(pod), value: measure(sumOf(pod.containers)), unixUs }));
  const ofContainers = (measure: (stats: ContainerStats) => number): readonly Sample[] =>
    pods.flatMap((pod) =>
      pod.containers.map((each) => ({ labels: { container: each.container.name, ...namesOf(pod) }, value: measure(each), unixUs })),
    );
  const ofNode = (measured: number): readonly Sample[] => [{ labels: {}, value: measured, unixUs }];
  const memory = ({ memoryBytes }: MachineStats): number => memoryBytes;
  const starts = ofContainers(({ container }) => seconds(container.startedUnixUs)).map(({ labels, value: at }) => ({ labels, value: at }));
  const scraped: readonly Sample[] = [{ labels: {}, value: 0 }];
  const cpuHelp = (what: string): string => `[STABLE] Cumulative cpu time consumed by the ${what} in core-seconds`;
  const memoryHelp = (what: string): string => `[STABLE] Current working set of the ${what} in bytes`;
  return [
    metricText('counter', 'container_cpu_usage_seconds_total', cpuHelp('container'), ofContainers(cpuSeconds)),
    metricText('gauge', 'container_memory_working_set_bytes', memoryHelp('container'), ofContainers(memory)),
    metricText('gauge', 'container_start_time_seconds', '[STABLE] Start time of the container since unix epoch in seconds', starts),
    metricText('counter', 'node_cpu_usage_seconds_total', cpuHelp('node'), ofNode(cpuSeconds(machine))),
    metricText('gauge', 'node_memory_working_set_bytes', memoryHelp('node'), ofNode(machine.memoryBytes)),
    metricText('counter', 'pod_cpu_usage_seconds_total', cpuHelp('pod'), ofPods(cpuSeconds)),
    metricText('gauge', 'pod_memory_working_set_bytes', memoryHelp('pod'), ofPods(memory)),
    metricText('gauge', 'resource_scrape_error', '[STABLE] 1 if there was an error while getting container metrics, 0 otherwise', scraped),
  ].join('');
}

const namesOf = ({ worker: { pod } }: MeasuredPod): { readonly namespace: string; readonly pod: string } => ({
  namespace: pod.metadata.namespace ?? '',
  pod: pod.metadata.name ?? '',
});

const ROOT = { container: '', id: '/', image: '', name: '', namespace: '', pod: '' };

export function cadvisorMetrics(state: KubeletState, stats: ListContainerStatsResponse): string {
  const { unixUs, machine } = stats;
  const groups: readonly (MachineStats & { readonly labels: typeof ROOT; readonly startedUnixUs: number })[] = [
    { ...machine, labels: ROOT, startedUnixUs: 0 },
    ...measuredPods(state, stats).flatMap((pod) =>
      pod.containers.map(({ container, cpuNs, memoryBytes }) => {
        const { id, name, image, startedUnixUs } = container;
        const labels = {
          container: name,
          id: scopeCgroup({ podUid: pod.worker.uid, qosClass: qosClassOf(pod.worker.pod) }, id),
          image: fullName(image),
          name: id,
          ...namesOf(pod),
        };
        return { cpuNs, memoryBytes, labels, startedUnixUs };
      }),
    ),
  ];
  const memory = groups.map(({ labels, memoryBytes }) => ({ labels, value: memoryBytes, unixUs }));
  const cpu = groups.map(({ labels: { container, ...others }, ...used }) => ({
    labels: { container, cpu: 'total', ...others },
    value: cpuSeconds(used),
    unixUs,
  }));
  const starts = groups.slice(1).map(({ labels, startedUnixUs }) => ({ labels, value: Math.floor(seconds(startedUnixUs)) }));
  const usageHelp = 'Current memory usage in bytes, including all memory regardless of when it was accessed';
  const info = state.node?.status?.nodeInfo;
  const labels = { boot_id: state.bootId, machine_id: info?.machineID ?? '', system_uuid: info?.systemUUID ?? '' };
  const { cpu: cores, memory: bytes } = state.args.machine;
  return [
    metricText('counter', 'container_cpu_usage_seconds_total', 'Cumulative cpu time consumed in seconds.', cpu),
    metricText('gauge', 'container_memory_usage_bytes', usageHelp, memory),
    metricText('gauge', 'container_memory_working_set_bytes', 'Current working set in bytes.', memory),
    metricText('gauge', 'container_start_time_seconds', 'Start time of the container since unix epoch in seconds.', starts),
    metricText('gauge', 'machine_cpu_cores', 'Number of logical CPU cores.', [{ labels, value: value(cores) }]),
    metricText('gauge', 'machine_memory_bytes', 'Amount of memory installed on the machine.', [{ labels, value: value(bytes) }]),
  ].join('');
}
