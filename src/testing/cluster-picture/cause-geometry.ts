// Checks the figure, the arrow and the words of a cause against the rest of the Cluster picture.
import { createInstance } from 'i18next';
import { ALL_TEXTS } from '#app/i18n/all-texts.ts';
import { LANGUAGES, type Language } from '#app/i18n/index.ts';
import { contains, grown, overlaps, segmentsOf } from '#app/scenes/cluster/cause/boxes.ts';
import { type PlacedCause, placeCause } from '#app/scenes/cluster/cause/placement.ts';
import type { WorkloadBoxes } from '#app/scenes/cluster/cause/surroundings.ts';
import { type CauseText, causeSizes, causeText } from '#app/scenes/cluster/cause/words.ts';
import { type ClusterLayout, WORKLOAD_GAP_PX, bottomOf } from '#app/scenes/cluster/layout.ts';
import { Paths } from '#app/scenes/cluster/paths.ts';
import type { ClusterScene } from '#app/scenes/cluster/scene.ts';
import type { ClusterText } from '#app/scenes/cluster/tile-words.ts';
import { wiresOf } from '#app/scenes/cluster/wires.ts';
import type { Box } from '#app/scenes/diagram/curve.ts';
import type { ClusterCause } from '#protocol/cluster-cause.ts';

type NamedBox = readonly [name: string, box: Box];

/** The width of a workload's line with a short name and its usual words. */
const WORKLOAD_WIDTH_PX = 260;
/** An arrow's tip lies at most this far from its aim. */
const TIP_REACH_PX = 8;

const i18n = createInstance();
await i18n.init({ resources: ALL_TEXTS, interpolation: { escapeValue: false } });

export function textOf(cause: ClusterCause, language: Language = 'en'): CauseText {
  return causeText(cause, i18n.getFixedT(language, ['cluster', 'stage']) as ClusterText);
}

/** Stands in for the browser, which gives the workloads' lines their widths. */
function workloadBoxes({ workloads }: ClusterScene, layout: ClusterLayout): WorkloadBoxes {
  const { box, columns, lineWidth, lineHeight: height, shown } = layout.workloads;
  const width = Math.min(lineWidth, WORKLOAD_WIDTH_PX);

  return new Map(
    workloads.slice(0, shown).map(({ workload }, index) => {
      const [column, row] = [index % columns, Math.floor(index / columns)];
      return [workload, { x: box.x + column * (width + WORKLOAD_GAP_PX), y: box.y + row * (height + WORKLOAD_GAP_PX), width, height }];
    }),
  );
}

export function placed(cause: ClusterCause, scene: ClusterScene, layout: ClusterLayout, text = textOf(cause)): PlacedCause | undefined {
  const wires = wiresOf(scene, layout, new Paths(scene, layout));
  return placeCause(cause, causeSizes(cause, text), { scene, layout, wires, workloads: workloadBoxes(scene, layout) });
}

function boxesWithWords(scene: ClusterScene, layout: ClusterLayout): readonly NamedBox[] {
  const { machines, arriving, bars, doors, sizes } = layout;
  return [
    ...[...machines.flatMap(({ tiles }) => tiles), ...arriving].map(({ tile, box }): NamedBox => [tile.name, box]),
    ...machines.flatMap(({ inside }): NamedBox[] => (inside ? [['the opened pod', inside]] : [])),
    ...machines.map(({ machine, box }): NamedBox => [machine.id, { ...box, y: bottomOf(box) - sizes.plate, height: sizes.plate }]),
    ...doors.map(({ id, box }): NamedBox => [id, box]),
    ...bars,
    ...workloadBoxes(scene, layout),
  ];
}

function faultsOf({ aim, points, icon, name, label, detail }: PlacedCause, scene: ClusterScene, layout: ClusterLayout): readonly string[] {
  const own = Object.entries({ icon, name, label, detail }).flatMap(([part, box]): NamedBox[] => (box ? [[`the ${part}`, box]] : []));
  const others = boxesWithWords(scene, layout);
  const isAim = (box: Box): boolean => contains(box, aim.box) && contains(aim.box, box);
  const crossed = [...own, ...others.filter(([, box]) => !isAim(box))].filter(([, box]) =>
    segmentsOf(points).some((line) => overlaps(line, box)),
  );

  const [start, tip] = [points[0], points.at(-1)].map((point) => ({ x: NaN, y: NaN, ...point, width: 0, height: 0 })) as [Box, Box];
  const picture = { x: 0, y: 0, width: layout.width, height: layout.height };
  return [
    ...crossed.map(([other]) => `the arrow runs through ${other}`),
    ...(contains(grown(icon, TIP_REACH_PX), start) ? [] : ['the arrow does not begin at its figure']),
    ...(contains(grown(aim.box, TIP_REACH_PX), tip) ? [] : ['the arrow does not reach its aim']),
    ...own.filter(([, box]) => !contains(picture, box)).map(([part]) => `${part} leaves the picture`),
    ...own.flatMap(([part, box], index) =>
      [...own.slice(0, index), ...others].filter(([, other]) => overlaps(box, other)).map(([other]) => `${part} covers ${other}`),
    ),
  ];
}

/** Lists the faults of a cause in both languages. One for which the picture has no room has none. */
export function causeGeometryFaults(cause: ClusterCause, scene: ClusterScene, layout: ClusterLayout): readonly string[] {
  return LANGUAGES.flatMap((language) => {
    const text = textOf(cause, language);
    const drawn = placed(cause, scene, layout, text);
    const untranslated = /\{\{|cause\./.test(text.sentence) ? ['a text is missing'] : [];
    const faults = [...untranslated, ...(drawn ? faultsOf(drawn, scene, layout) : [])];
    return faults.map((fault) => `${text.sentence} at ${layout.width}x${layout.height}: ${fault}`);
  });
}
