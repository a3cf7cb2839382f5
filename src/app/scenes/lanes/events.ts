// The events of the lanes as sentences, for a screen reader.
import type { Interval, Lane, Lanes, PodLanes, Quantity } from '#protocol/lanes.ts';
import { isTelling } from './bracket-rows.ts';
import { withoutBriefSteps } from './pod-lines.ts';
import { type LanesText, bracketForms, clockText, intervalForms, markForms, outageForms, quantityText, repeatedForms } from './words.ts';

interface LaneEvent {
  readonly atUs: number;
  readonly subject: string;
  readonly text: string | undefined;
}

/** A longer list keeps its first and last events, and counts those between. */
const LISTED = { first: 60, last: 40 };

const nameIn = (key: string): string => key.slice(key.lastIndexOf('/') + 1);

function intervalEvents(subject: string, intervals: readonly Interval[], t: LanesText): readonly LaneEvent[] {
  return withoutBriefSteps(intervals).map((interval) => ({ atUs: interval.fromUs, subject, text: intervalForms(interval, t)[0] }));
}

function laneEvents(subject: string, { intervals, marks }: Lane, t: LanesText): readonly LaneEvent[] {
  return [...marks.map((mark) => ({ atUs: mark.atUs, subject, text: markForms(mark, t)[0] })), ...intervalEvents(subject, intervals, t)];
}

function peakEvent(subject: string, { points, limit, unit }: Quantity, bound: 'limit' | 'target', t: LanesText): LaneEvent | [] {
  const [peak] = points.toSorted((a, b) => b.value - a.value);
  if (!peak) return [];

  const parts = [t('peak', { value: quantityText(peak.value, unit) }), limit > 0 && t(bound, { value: quantityText(limit, unit) })];
  return { atUs: peak.atUs, subject, text: parts.filter(Boolean).join(' · ') };
}

function podEvents({ pod: { name }, life, grace, endpoint, containers, brackets }: PodLanes, t: LanesText): readonly LaneEvent[] {
  const details = containers.flatMap(({ probes, hangs, memory }) => [
    ...intervalEvents(name, hangs, t),
    ...probes.flatMap(({ probe, series }) =>
      series.map(({ hasPassed, firstUs, count }) => ({
        atUs: firstUs,
        subject: `${name} ${t(`row.${probe}`)}`,
        text: t(hasPassed ? 'probes.passed' : 'probes.failed', { count }),
      })),
    ),
    ...(memory ? [peakEvent(`${name} ${t('row.memory')}`, memory, 'limit', t)].flat() : []),
  ]);
  const effects = brackets.filter(isTelling).map((each) => ({ atUs: each.toUs, subject: name, text: bracketForms(each, t)[0] }));
  return [...laneEvents(name, life, t), ...intervalEvents(name, [...grace, ...endpoint], t), ...details, ...effects];
}

function eventsOf({ nodes, workloads, pods, visitors, loops }: Lanes, t: LanesText): readonly LaneEvent[] {
  const ofWorkloads = workloads.flatMap(({ workload, jobs, autoscaler }) => {
    const name = nameIn(workload);
    if (!autoscaler) return laneEvents(name, jobs, t);

    const load = peakEvent(`${name} ${t(autoscaler.resource === 'memory' ? 'row.memory' : 'row.cpu')}`, autoscaler.load, 'target', t);
    return [load, ...intervalEvents(`${name} ${t('row.autoscaler')}`, autoscaler.replicas, t)].flat();
  });
  const ofVisitors = visitors.flatMap(({ target, intervals, outages }) => {
    const subject = `${nameIn(target)} ${t('row.visitors')}`;
    const failures = outages.map((outage) => ({ atUs: outage.fromUs, subject, text: outageForms(outage, t)[0] }));
    return [...intervalEvents(subject, intervals, t), ...failures];
  });
  const ofLoops = loops.map(({ workload, event, timesUs }) => ({
    atUs: timesUs.at(-1) ?? 0,
    subject: nameIn(workload),
    text: repeatedForms(event, timesUs.length, t)[0],
  }));

  const ofNodes = nodes.flatMap(({ name, intervals }) => intervalEvents(name, intervals, t));
  return [...ofNodes, ...ofWorkloads, ...pods.flatMap((pod) => podEvents(pod, t)), ...ofVisitors, ...ofLoops];
}

export function eventSentences(lanes: Lanes, t: LanesText): readonly string[] {
  const events = eventsOf(lanes, t).toSorted((a, b) => a.atUs - b.atUs);
  const sentenceOf = ({ atUs, subject, text = '' }: LaneEvent): string =>
    t('event', { time: clockText(atUs - lanes.from.atUs), subject, text });

  const omitted = events.length - LISTED.first - LISTED.last;
  if (omitted <= 0) return events.map(sentenceOf);
  return [
    ...events.slice(0, LISTED.first).map(sentenceOf),
    t('moreEvents', { count: omitted }),
    ...events.slice(-LISTED.last).map(sentenceOf),
  ];
}
