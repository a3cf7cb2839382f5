// The review of the user's application: the checks of a rubric, none of which needs a name that the user chose.
import type { FieldProblem } from '#workstation/kubectl/errors.ts';
import type { FileText } from '#workstation/kubectl/messages.ts';
import type { Coded, NoParams } from './coded.ts';
import type { FieldName, Finding } from './diagnosis.ts';
import type { ReleaseOrigin } from './releases.ts';
import type { Trial, Weakness } from './trials.ts';

export const CHECK_GROUPS = {
  works: ['applies', 'ready', 'noProblem', 'reachable'],
  wellMade: ['namespace', 'probes', 'resources', 'secrets', 'configMap', 'ingress', 'autoscaler', 'networkPolicy'],
  survives: ['data', 'update', 'drain'],
} as const;

export const PROJECT_CHECKS = [...CHECK_GROUPS.works, ...CHECK_GROUPS.wellMade, ...CHECK_GROUPS.survives] as const;
export type ProjectCheck = (typeof PROJECT_CHECKS)[number];

export interface ReviewQuery {
  readonly type: 'review';
  readonly checks: readonly ProjectCheck[];
  /** For `ready`: the least number of workloads. */
  readonly minReady?: number;
  /** The application's manifests. Those of their objects that the cluster lacks are reviewed as they are written. */
  readonly manifests?: readonly FileText[];
  /** The namespace of those objects, unless they name one. */
  readonly namespace?: string;
}

type Named = { kind: string; name: string };
type InContainer = Named & { container: string };

interface Reasons {
  // Met.
  applied: NoParams;
  workloadsReady: { number: number };
  noProblem: NoParams;
  tiersReached: { names: string };
  inNamespace: { names: string };
  allProbed: NoParams;
  allResources: NoParams;
  passwordsInSecret: NoParams;
  usesConfigMap: Named;
  hasIngress: Named;
  hasAutoscaler: Named;
  shielded: { names: string };
  dataKept: { names: string };
  dataOnClaim: { names: string };
  updateHarmless: NoParams;
  drainRecovered: NoParams;
  // Met, because the item does not apply.
  noPasswords: NoParams;
  noData: NoParams;

  // Missed.
  nothingApplied: NoParams;
  /** Only the stored marks of earlier releases have `lookAlike`. */
  refused: { message: string; lookAlike?: { kind: 'space' | 'tab' | 'quotes' | 'fullWidth'; line: number } };
  refusedObject: Named;
  noWorkload: NoParams;
  tooFewWorkloads: { number: number; min: number };
  notReady: Named;
  /** The sentence is that of the judgement's finding or weakness. */
  cause: NoParams;
  doesNotRun: NoParams;
  noEntrance: NoParams;
  notReached: Named;
  defaultNamespace: Named;
  noProbe: InContainer & { probe: string };
  noResource: InContainer & { field: string };
  plainPassword: Named & { setting: string };
  noSecret: Named;
  noConfigMap: NoParams;
  noIngress: NoParams;
  noAutoscaler: NoParams;
  noPolicy: NoParams;
  notShielded: Named;
  dataNotOnClaim: Named;

  // Undecided.
  notSimulated: NoParams;
  guessedCall: { image: string; folder: string };
  ownCluster: NoParams;
  placeholder: { text: string };
  notApplied: { message: string };
  notRead: NoParams;
  missingFile: { file: string };
  unknownKind: { kind: string };
  uncertainCall: NoParams;
  noCallFound: Named;
  unknownImage: Named & { image: string };
  mayBeCache: Named;
  dataUnchecked: Named;
  hostPathClaim: Named;
  mayKeepState: NoParams;
  unknownHook: NoParams;
  dependsOnTiming: NoParams;
  mayLackRoom: Named;
  /** A miss for the checks that take the worst placement. */
  sharedDisk: Named;
  mayBeTestPod: Named;
  absentDatabase: Named;
  otherController: { message: string };
  assumedMemory: NoParams;
  assumedStart: NoParams;
  unexplained: NoParams;
  noVisits: NoParams;
  leftOut: { names: string };
  /** The project can be applied in several ways, and the item is met only with some. */
  waysDiffer: { met: string; missed: string };
}

export type Reason = Coded<Reasons>;

/** An item is `undecided` if it depends on a guess, or on something that is not simulated. */
export type ItemVerdict = 'met' | 'missed' | 'undecided';

export interface Judgement {
  readonly verdict: ItemVerdict;
  readonly reason: Reason;
  /** These two complete the reason. */
  readonly finding?: Finding;
  readonly weakness?: Weakness;
  readonly trial?: Trial;
  /** The field at fault, then related ones. */
  readonly fields?: readonly FieldName[];
  readonly origins?: readonly ReleaseOrigin[];
  /** For a refused command: its first error. */
  readonly problem?: FieldProblem;
  /** The first error of each further object that was refused. */
  readonly otherRefusals?: readonly Judgement[];
}

export interface ReviewAnswer {
  readonly type: 'review';
  /** Indexed like the checks. */
  readonly judgements: readonly Judgement[];
}
