// Measures the room that an explainer's stops need, and finds what moves from one stop to the next.
import type { Explainer } from '#app/explainers/explainer.ts';
import type { Recorder } from '#app/explainers/recorder.ts';
import { type RoomPlan, clusterPictureHeight } from '#app/explainers/room-plan.ts';
import { type Footprint, mergeFootprints } from '#app/scenes/cluster/footprint.ts';
import { type ClusterLayout, layOut } from '#app/scenes/cluster/layout.ts';
import { footprintOf } from '#app/scenes/cluster/measure.ts';
import { type ClusterScene, type Room, clusterScene } from '#app/scenes/cluster/scene.ts';
import type { SlotMemory } from '#app/scenes/cluster/slots.ts';
import type { Box } from '#app/scenes/diagram/curve.ts';
import type { Model } from '#app/scenes/model.ts';
import { isShownInConsole, isWaiting } from '#app/scenes/story/chapters.ts';
import type { ClusterDriver } from '#app/state/driver.ts';
import { formatCommand } from '#app/terminal/format-command.ts';
import { CLUSTER_LAYERS } from '#protocol/cluster-layers.ts';
import type { ClusterAnswer } from '#protocol/cluster.ts';
import type { ChapterMark } from '#protocol/index.ts';
import type { Lanes } from '#protocol/lanes.ts';

/** The figure of an explainer at 1366×768. */
const FIGURE: Room = { width: 888, height: 672 };
const CONSOLE = { letters: 105, linePx: 20.5, paddingPx: 16, outputPaddingPx: 20, mostPx: 240 };
const LANES_PX = { frame: 76, row: 26, least: 130, most: 220, earlierTry: 30 };
const BROWSER_PX = 116;

/** The end of a stop that a reader sees. */
interface ShownStop {
  readonly mark: ChapterMark;
  readonly model: Model;
  /** Undefined if another view is shown. */
  readonly answer: ClusterAnswer | undefined;
  readonly consolePx: number;
  readonly lanesPx: number;
}

interface DrawnStop {
  readonly scene: ClusterScene;
  readonly layout: ClusterLayout;
}

function consoleHeight({ inputs, outputs }: Model, inputCount: number, hasOutput: boolean): number {
  const linesOf = (text: string): number =>
    text.split('\n').reduce((sum, line) => sum + Math.max(1, Math.ceil(line.length / CONSOLE.letters)), 0);

  const own = inputs.slice(inputs.length - inputCount).map(({ input }) => input);
  const commands = own.filter(isShownInConsole).map((input) => (input.type === 'kubectl' ? formatCommand(input) : ''));
  const printing = inputs.findLastIndex(({ input }) => !isWaiting(input));
  const output = hasOutput ? outputs.find(({ inputIndex }) => inputIndex === printing) : undefined;

  const outputPx = output ? linesOf((output.stdout + output.stderr).trimEnd()) * CONSOLE.linePx + CONSOLE.outputPaddingPx : 0;
  return Math.min(CONSOLE.mostPx, Math.ceil(CONSOLE.paddingPx + linesOf(commands.join('\n')) * CONSOLE.linePx + outputPx));
}

function lanesHeight({ nodes, pods, visitors, workloads }: Lanes): number {
  const containerRows = pods.flatMap(({ containers }) => containers).map(({ probes, memory }) => 1 + probes.length + (memory ? 2 : 0));
  const autoscalerRows = 3 * workloads.filter(({ autoscaler }) => autoscaler).length;
  const bracketRows = pods.some(({ brackets }) => brackets.length > 0) ? 1 : 0;
  const rows = containerRows.reduce((sum, count) => sum + count, nodes.length + visitors.length + autoscalerRows + bracketRows);
  return Math.min(LANES_PX.most, Math.max(LANES_PX.least, LANES_PX.frame + rows * LANES_PX.row));
}

function boxesOf({ scene, layout: { machines, bars, outsiders } }: DrawnStop): ReadonlyMap<string, Box> {
  const pods = machines.flatMap(({ machine, tiles }) =>
    tiles
      .filter(({ tile }) => tile.type === 'pod')
      .map(({ tile, box }) => [`pod ${tile.name} (${tile.id}) on ${machine.id}`, box] as const),
  );
  return new Map([
    ...machines.map(({ machine, box }) => [machine.id, box] as const),
    ...bars,
    ...outsiders.map(({ outsider, box }) => [outsider.id, box] as const),
    ...pods,
    ...machines.flatMap(({ inside }) => (inside ? [[`opened pod ${scene.opened?.name} (${scene.opened?.id})`, inside] as const] : [])),
  ]);
}

/** Collects the stops of one explainer while they are played. */
export class StopPictures {
  private readonly explainer: Explainer;
  private readonly stops = new Map<number, ShownStop>();

  constructor(explainer: Explainer) {
    this.explainer = explainer;
  }

  /** Notes the stop that was recorded last. It replaces another branch of the same stop. */
  async note(recorder: Recorder, cluster: ClusterDriver): Promise<void> {
    const index = recorder.marks.filter(({ joined }) => !joined).length - 1;
    const { model, fromInput } = recorder.lastTry({});
    const [stop, mark] = [this.explainer.stops[index], recorder.lastMark];
    if (!stop?.text || !mark) return;

    const since = model.inputs[fromInput ?? -1]?.position ?? 'lastPlayed';
    const isCluster = mark.view === 'cluster' && !mark.explorer;
    const answer = isCluster ? await cluster.query<'cluster'>({ type: 'cluster', showSystem: mark.system === true, since }) : undefined;
    const { lanes } = isCluster && !mark.without?.includes('lanes') ? await cluster.query<'lanes'>({ type: 'lanes', since }) : {};

    const lanesPx = !lanes ? 0 : lanesHeight(lanes) + (stop.knobSet ? LANES_PX.earlierTry : 0);
    const consolePx = consoleHeight(model, stop.branches[0].inputs.length, mark.output === true);
    this.stops.set(index, { mark, model, answer, consolePx, lanesPx });
  }

  private draw(plan: RoomPlan): readonly (DrawnStop | undefined)[] {
    const room = { ...FIGURE, height: clusterPictureHeight(plan, FIGURE.height) };
    let slots: SlotMemory = new Map();

    return [...this.stops.values()].map(({ mark, model, answer }) => {
      if (!answer) return undefined;

      const named = CLUSTER_LAYERS.filter((layer) => mark.layers?.includes(layer) || mark.without?.includes(layer));
      const choices = Object.fromEntries(named.map((layer) => [layer, mark.layers?.includes(layer) === true]));
      const selected = mark.selection?.type === 'object' ? mark.selection.key : undefined;
      const options = { room, choices, showSystem: mark.system === true, showsCauses: true, selected, slots, kept: plan.footprint };
      const scene = clusterScene(model, answer, options);
      ({ slots } = scene);
      return { scene, layout: layOut(scene, room) };
    });
  }

  get plan(): RoomPlan {
    const stops = [...this.stops.values()];
    const below = stops.map(({ answer, mark, consolePx, lanesPx }) => (answer ? consolePx + lanesPx + (mark.browser ? BROWSER_PX : 0) : 0));
    const heights = {
      belowClusterPx: Math.max(0, ...below),
      belowOthersPx: Math.max(0, ...stops.map(({ answer, consolePx }) => (answer ? 0 : consolePx))),
    };

    const footprints = this.draw({ ...heights, footprint: {} }).flatMap((drawn): Footprint | [] =>
      drawn ? { ...footprintOf(drawn.scene), shelves: new Set(drawn.layout.shelves.map(({ box }) => box.y)).size } : [],
    );
    const used = Object.entries(mergeFootprints(footprints)).filter(([, value]) => (Array.isArray(value) ? value.length : value) > 0);
    return { ...heights, footprint: Object.fromEntries(used) };
  }

  /** Lists the steps to another view, such as `2→3`. */
  get changesOfView(): readonly string[] {
    const views = [...this.stops.values()].map(({ mark }) => [mark.view, mark.section, mark.explorer?.panel].join());
    return views.flatMap((view, index) => (index > 0 && view !== views[index - 1] ? `${index}→${index + 1}` : []));
  }

  /** Lists the steps within the Cluster picture in which something that stays gets another box, each with the first such thing. */
  movesWith(plan: RoomPlan): readonly string[] {
    const boxes = this.draw(plan).map((drawn) => drawn && boxesOf(drawn));

    return boxes.flatMap((after, index) => {
      const before = boxes[index - 1];
      const moved = [...(after ?? [])].find(([id, box]) => before?.has(id) && JSON.stringify(before.get(id)) !== JSON.stringify(box));
      return moved ? `${index}→${index + 1} ${moved[0].replace(/ \(.*/, '')}` : [];
    });
  }

  get stepCount(): number {
    return this.stops.size - 1;
  }
}
