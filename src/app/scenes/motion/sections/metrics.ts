// The way of a measurement: from a kubelet to metrics-server, and from there by way of the API server to `kubectl top`.
import type { DashboardMetricsAnswer, UsageRow } from '#protocol/dashboard.ts';
import type { StoryFrame } from '#protocol/index.ts';
import { formatAmount } from '../../dashboard/usage.ts';
import type { Leg, Transfer } from './transfer.ts';

type MetricsLeg = Leg<DashboardMetricsAnswer>;

/** Of more measurements in one step, only the last ones travel. */
const SAMPLES_MAX = 4;
/** Matches the resource of a read, such as `pods.metrics.k8s.io` or `pods.metrics.k8s.io/busy`. */
const METRICS_READ = /^(pods|nodes)\.metrics\.k8s\.io(?:\/(.+))?$/;

const readingOf = (name: string, cpuMilli: number): string => `${name} ${formatAmount('cpuMilli', cpuMilli)}`;

/** Each new measurement of the charts' pod travels, and joins the charts when it has arrived. */
function scrapeLegs(before: DashboardMetricsAnswer, after: DashboardMetricsAnswer): readonly MetricsLeg[] {
  const { subject, history, path } = after;
  const samples = history.filter(({ atUs }) => atUs > (before.path.scrapedUs ?? 0) && path.scrapedUs !== before.path.scrapedUs);
  if (!subject) return [];

  return samples.slice(-SAMPLES_MAX).map(({ atUs, cpuMilli }) => {
    const known = history.filter((sample) => sample.atUs < atUs);
    const soFar: UsageRow = { ...subject, used: known.at(-1) };
    const rows = after.rows.map((row) => (row.name === subject.name ? soFar : row));
    const transfer = { from: 'kubelet', to: 'server', text: readingOf(subject.name, cpuMilli) };
    return { transfers: [transfer], shown: { ...after, rows, subject: soFar, history: known } };
  });
}

function readLegs(answer: DashboardMetricsAnswer, { caption: { code, params } }: StoryFrame): readonly MetricsLeg[] {
  const [, resource, name] = METRICS_READ.exec(String(params['resource'])) ?? [];
  if (code !== 'read' || params['client'] !== 'kubectl' || !resource || answer.error !== undefined) return [];

  const question = `${name ?? resource}?`;
  const row = resource === 'pods' ? answer.rows.find((each) => each.name === (name ?? answer.subject?.name)) : undefined;
  const reply = row?.used ? readingOf(row.name, row.used.cpuMilli) : resource === 'pods' ? 'PodMetrics' : 'NodeMetrics';
  const transfers: readonly Transfer[] = [
    { from: 'top', to: 'api', text: question },
    { from: 'api', to: 'server', text: question },
    { from: 'server', to: 'api', text: reply },
    { from: 'api', to: 'top', text: reply },
  ];
  return transfers.map((transfer) => ({ transfers: [transfer], shown: answer }));
}

export function metricsLegs(before: DashboardMetricsAnswer, after: DashboardMetricsAnswer, frame: StoryFrame): readonly MetricsLeg[] {
  const reads = readLegs(before, frame);
  if (reads.length > 0) return reads;

  // Measurements come all the time. They are the point only of a step that waits, or that brings a pod's first ones.
  const onlyWaits = frame.step.wait !== undefined || frame.count === 1;
  return onlyWaits || !before.subject?.used ? scrapeLegs(before, after) : [];
}
