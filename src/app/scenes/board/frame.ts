// The state of the board after a move: a fold over the moves so far.
//
// Each move carries what has changed since the previous one, so the page steps through them without asking the worker or moving the
// playhead.
import type { Board, BoardNode, BoardPod, BoardRule } from '#protocol/board.ts';

export interface DomainCount {
  readonly pods: number;
  /** The counted pods that belong to an earlier revision of the workload. */
  readonly older: number;
}

export interface RuleCounts {
  readonly rule: BoardRule;
  /** The index among the board's rules. */
  readonly index: number;
  /** The domains that have a counted node, in the order of their names. */
  readonly domains: ReadonlyMap<string, DomainCount>;
  /** Only a spread constraint with at least one domain has a skew. */
  readonly skew: number | undefined;
}

export interface BoardFrame {
  readonly workload: string;
  readonly revision: string;
  readonly nodes: readonly BoardNode[];
  readonly pods: readonly BoardPod[];
  /** The pods of the queue are listed under ''. */
  readonly podsByNode: ReadonlyMap<string, readonly BoardPod[]>;
  /** The rules of the current revision, and the counts of the one that is drawn. */
  readonly rules: readonly BoardRule[];
  readonly counts: RuleCounts | undefined;
}

export const HOSTNAME = 'kubernetes.io/hostname';

const collator = new Intl.Collator('en', { numeric: true });
export const compareNames = (a: string, b: string): number => collator.compare(a, b);

export const isOlder = (pod: BoardPod, { workload, revision }: Pick<BoardFrame, 'workload' | 'revision'>): boolean =>
  pod.workload === workload && pod.revisionName !== revision;

export const exceedsSkew = (counts: RuleCounts | undefined): boolean => (counts?.skew ?? 0) > (counts?.rule.maxSkew ?? Infinity);

/** Returns the domain in which a rule counts a node's pods. */
export function countedDomain(node: BoardNode | undefined, ruleIndex: number): string | undefined {
  const domain = node?.domains[ruleIndex];
  return domain?.isCounted ? domain.name : undefined;
}

function countsOf(rule: BoardRule, index: number, frame: Omit<BoardFrame, 'counts'>): RuleCounts {
  const domains = new Map<string, DomainCount>();
  for (const node of frame.nodes) {
    const name = countedDomain(node, index);
    if (name === undefined) continue;

    const counted = frame.podsByNode.get(node.name)?.filter(({ countedBy }) => countedBy.includes(index)) ?? [];
    const { pods = 0, older = 0 } = domains.get(name) ?? {};
    domains.set(name, { pods: pods + counted.length, older: older + counted.filter((pod) => isOlder(pod, frame)).length });
  }

  const totals = Array.from(domains.values(), ({ pods }) => pods);
  const globalMinimum = domains.size < (rule.minDomains ?? 1) ? 0 : Math.min(...totals);
  const skew = rule.kind === 'spread' && domains.size > 0 ? Math.max(...totals) - globalMinimum : undefined;
  return { rule, index, domains: new Map([...domains].sort(([a], [b]) => compareNames(a, b))), skew };
}

function applyChanges<T>(objects: Map<string, T>, changes: readonly (readonly [string, T | undefined])[]): void {
  for (const [id, object] of changes) {
    if (object) objects.set(id, object);
    else objects.delete(id);
  }
}

function foldMoves(board: Board, moveIndex: number, ruleNumber: number): BoardFrame {
  const pods = new Map<string, BoardPod>();
  const nodes = new Map<string, BoardNode>();
  let revision = '';
  for (const { changes } of board.moves.slice(0, moveIndex + 1)) {
    applyChanges(pods, changes.pods);
    applyChanges(nodes, changes.nodes);
    revision = changes.revision;
  }

  const podsByNode = new Map<string, BoardPod[]>();
  for (const pod of pods.values()) {
    const neighbours = podsByNode.get(pod.node);
    if (neighbours) neighbours.push(pod);
    else podsByNode.set(pod.node, [pod]);
  }

  const rules = board.rules.filter((rule) => rule.revision === revision);
  const sortedNodes = [...nodes.values()].sort((a, b) => compareNames(a.name, b.name));
  const frame = { workload: board.workload, revision, nodes: sortedNodes, pods: [...pods.values()], podsByNode, rules };
  const rule = rules[ruleNumber] ?? rules[0];
  return { ...frame, counts: rule && countsOf(rule, board.rules.indexOf(rule), frame) };
}

const CACHED_FRAMES_MAX = 64;
const cachedFrames = new WeakMap<Board, Map<string, BoardFrame>>();

/** `ruleNumber` chooses among the rules of the current revision. Recent frames are kept, because each step also reads the one before. */
export function frameAt(board: Board, moveIndex: number, ruleNumber = 0): BoardFrame {
  const frames = cachedFrames.get(board) ?? new Map<string, BoardFrame>();
  cachedFrames.set(board, frames);
  if (frames.size > CACHED_FRAMES_MAX) frames.clear();

  const key = `${Math.min(moveIndex, board.moves.length - 1)} ${ruleNumber}`;
  const frame = frames.get(key) ?? foldMoves(board, moveIndex, ruleNumber);
  frames.set(key, frame);
  return frame;
}

/** Returns the number of the first rule that ends up broken, or else 0. */
export function leadingRule(board: Board): number {
  const { rules } = frameAt(board, Infinity);
  return Math.max(
    0,
    rules.findIndex(({ isRequired }, number) => isRequired && exceedsSkew(frameAt(board, Infinity, number).counts)),
  );
}
