// The room that a scene takes, as counts. A picture that keeps the room of several scenes can show each without moving anything.

/** A count of something that is either there or not is 1 or 0. */
const NO_COUNTS = {
  workloads: 0,
  arriving: 0,
  routers: 0,
  services: 0,
  foldedServices: 0,
  outside: 0,
  doors: 0,
  /** The words in the gutter. */
  note: 0,
  controlPlanes: 0,
  nodes: 0,
  waiting: 0,
  waitingSlots: 0,
  zones: 0,
  /** The slots of the fullest node, and those of its fullest band. */
  slots: 0,
  bandSlots: 0,
  /** The lines of a healthy pod below its name, and the letters of the longest name. */
  lines: 0,
  letters: 0,
  /** The levels in a pod that are drawn with their words. */
  levels: 0,
  /** The flags of a machine, without and with its state. */
  flags: 0,
  flagsWithState: 0,
  requestBars: 0,
  /** The tiles on the machine of the opened pod. */
  besideOpened: 0,
  shelves: 0,
  /** The disks are high enough for their files. */
  diskFiles: 0,
  /** A disk is drawn as its claim and its volume. */
  claims: 0,
};

type Counts = Readonly<typeof NO_COUNTS>;

export interface Footprint extends Counts {
  /** The names of the nodes on which a pod is opened. */
  readonly openNodes: readonly string[];
}

const COUNT_NAMES = Object.keys(NO_COUNTS) as readonly (keyof Counts)[];

/** Returns the room in which each of the footprints fits. */
export function mergeFootprints(footprints: readonly Partial<Footprint>[]): Footprint {
  const counts = { ...NO_COUNTS };
  for (const name of COUNT_NAMES) counts[name] = Math.max(0, ...footprints.map((each) => each[name] ?? 0));
  return { ...counts, openNodes: [...new Set(footprints.flatMap(({ openNodes = [] }) => openNodes))] };
}
