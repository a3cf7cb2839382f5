// The rows of one line of pods: its own, and the details that explain it.
import { groupBy } from '#lib/base/group-by.ts';
import type { ContainerLanes, LaneMark } from '#protocol/lanes.ts';
import { bracketRows, isSlowStop } from './bracket-rows.ts';
import { type PodLine, withHangs, withoutBriefSteps } from './pod-lines.ts';
import type { BarsRow, Row } from './row.ts';
import type { LanesText } from './words.ts';

/**
 * `telling` leaves out the probes that never fail. `essential` also leaves out a readiness probe that failed only at the start. `bracket`
 * keeps one row of brackets.
 */
export type Detail = 'all' | 'telling' | 'essential' | 'bracket' | 'none';

const isProbeKill = (mark: LaneMark): boolean => mark.type === 'killed' && ['LivenessProbe', 'StartupProbe'].includes(mark.reason);

/** A container that a probe has killed gets no row for its readiness probe, whose failures would be taken for the cause. */
function probeRows(own: BarsRow, containers: readonly ContainerLanes[], detail: Detail, t: LanesText): readonly Row[] {
  const byProbe = groupBy(
    containers.flatMap(({ probes }) => probes),
    ({ probe }) => probe,
  );
  const isKilled = containers.some(({ life }) => life.marks.some(isProbeKill));

  return [...byProbe].flatMap(([probe, lanes]) => {
    const series = lanes.flatMap((lane) => lane.series);
    const lastFailure = series.findLastIndex(({ hasPassed }) => !hasPassed);
    const firstPass = series.findIndex(({ hasPassed }) => hasPassed);
    if (isKilled && probe === 'readiness') return [];
    if (detail !== 'all' && lastFailure < 0) return [];
    if (detail === 'essential' && probe === 'readiness' && lastFailure < firstPass) return [];

    return { type: 'probes', id: `${own.id} ${probe}`, name: t(`row.${probe}`), isDetail: true, series, isStartup: probe === 'startup' };
  });
}

function memoryRow(own: BarsRow, containers: readonly ContainerLanes[], t: LanesText): Row | [] {
  const measured = containers.flatMap(({ memory }) => memory ?? []);
  const last = measured.at(-1);
  if (!last) return [];

  const quantity = { ...last, points: measured.flatMap(({ points }) => points) };
  const kills = containers.flatMap(({ life }) => life.marks).filter(({ type }) => type === 'outOfMemory');
  const marks = kills.map(({ atUs }) => ({ atUs, value: last.limit }));
  const heading = { id: `${own.id} memory`, name: t('row.memory'), isDetail: true, workload: own.workload };
  return { type: 'quantity', ...heading, quantity, bound: 'limit', marks };
}

/** The endpoint matters while a pod stops slowly, or stops being ready. */
function endpointRow(own: BarsRow, line: PodLine, hasSlowStop: boolean, t: LanesText): Row | [] {
  const intervals = line.pods.flatMap(({ endpoint }) => endpoint);
  const hasLeft = intervals.some(({ state }) => state === 'noEndpoint');
  if (!hasLeft || !(hasSlowStop || line.intervals.some(({ state, detail }) => state === 'notReady' || detail === 'notReady'))) return [];
  return { ...own, id: `${own.id} endpoint`, name: t('row.endpoint'), note: undefined, isDetail: true, intervals, marks: [] };
}

/** Each container's probes and memory stand above its bars. The bars of a pod's only container are those of the pod. */
function containerRows(own: BarsRow, line: PodLine, detail: Detail, t: LanesText): readonly Row[] {
  const byName = groupBy(
    line.pods.flatMap(({ containers }) => containers),
    ({ name }) => name,
  );

  const rows = [...byName].flatMap(([name, containers]): readonly Row[] => {
    const intervals = containers.flatMap(({ life, hangs }) => withHangs(withoutBriefSteps(life.intervals), hangs));
    const marks = containers.flatMap(({ life }) => life.marks);
    const isTask = own.isTask === true || containers[0]?.isInit;
    const bars =
      byName.size === 1 ? own : { ...own, id: `${own.id} ${name}`, name, note: undefined, isDetail: true, intervals, marks, isTask };
    if (bars !== own && intervals.length + marks.length === 0) return [];
    return [...probeRows(bars, containers, detail, t), memoryRow(bars, containers, t), bars].flat();
  });
  return byName.size === 1 ? rows : [own, ...rows];
}

export function podRows(own: BarsRow, line: PodLine, detail: Detail, t: LanesText): readonly Row[] {
  if (detail === 'none') return [own];

  const { rows, namesEnds } = bracketRows(own, line, t);
  if (detail === 'bracket') return [own, ...rows.slice(0, 1)];

  const hasSlowStop = line.pods.some(({ grace }) => grace.some(isSlowStop));
  const ofContainers = containerRows({ ...own, hasNamedEnds: namesEnds }, line, detail, t);

  // The brackets stand below the last container that has ended.
  const ended = ofContainers.findLastIndex((row) => row.type === 'bars' && row.isDetail === true && row.marks.length > 0);
  return [
    ...ofContainers.toSpliced(ended < 0 ? ofContainers.length : ended + 1, 0, ...rows),
    endpointRow(own, line, hasSlowStop, t),
  ].flat();
}
