const NODES_MAX = 3;

/** Returns the nodes that the view Images draws: the first few of these. */
export const imageNodes = (names: Iterable<string>): readonly string[] => [...new Set(names)].slice(0, NODES_MAX).toSorted();
