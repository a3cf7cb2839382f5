// Adds Kubernetes' own reasons to an outcome that does not account for them, also if a controller has repaired the damage.
//
// A rule of the diagnosis covers only the cases that it was written for, and a cluster that has repaired itself has no finding. Without
// this module, the outcome would report success in both cases.
import { isSystemNamespace, workloadOf } from '#lib/kubernetes/workload.ts';
import { classifyMessage } from '#lib/kubernetes/messages/classify.ts';
import type { UserInput } from '#protocol/index.ts';
import type { Leftover } from '#protocol/story.ts';
import { rootCommandOf } from '#workstation/kubectl/command.ts';
import { Diagnosis } from '../../diagnosis/diagnosis.ts';
import { isBlocking } from '../../diagnosis/finding.ts';
import { ClusterReader } from '../../reading/cluster-reader.ts';
import { topOwnerOf } from '../../reading/owners.ts';
import type { Incident } from '../incidents.ts';
import { ofType } from '../milestone.ts';
import type { ExitCause } from '../milestone.ts';
import type { Outcome } from '../outcome.ts';
import { nameOf } from './ending.ts';
import type { Ending } from './ending.ts';
import { isPassing } from './passing-states.ts';

/** Only a change to the pod, or a fault that the user has caused on its node, ends a container in these ways. */
const REQUESTED_EXITS: ReadonlySet<ExitCause> = new Set(['DefinitionChanged', 'Resize', 'RuntimeLost', 'SandboxChanged']);
/** A new taint is meant to evict pods, and a CronJob warns of every Job that is created from it by hand. */
const REASONS_OF_WRITES: ReadonlyMap<string, string> = new Map([
  ['Node', 'TaintManagerEviction'],
  ['Job', 'UnexpectedJob'],
]);
/** The field of the container whose failure has made the kubelet kill it. */
const KILLED_BY: Partial<Readonly<Record<ExitCause, string>>> = {
  LivenessProbe: 'livenessProbe',
  StartupProbe: 'startupProbe',
  PostStartHook: 'postStart',
};
const ENTERING_COMMANDS: ReadonlySet<string> = new Set(['exec', 'attach', 'debug']);
const ATTACH_FLAG = /^(?:-i|-it|-ti|--stdin|--attach)(?:=true)?$/;
const MAX_LEFTOVERS = 3;

/** Whether the user has worked on processes directly, and so may have ended one. */
function handlesProcesses(input: UserInput | undefined): boolean {
  if (input?.type !== 'kubectl') return input?.type === 'containerKill' || input?.type === 'kubectlType' || input?.type === 'kubectlStop';
  if (input.program) return input.program === 'ssh' || input.program === 'docker';

  const root = rootCommandOf(input.args);
  return ENTERING_COMMANDS.has(root) || (root === 'run' && input.args.some((arg) => ATTACH_FLAG.test(arg)));
}

function isRequested(incident: Incident, input: UserInput | undefined, { milestones }: Ending): boolean {
  if (incident.source === 'exit') return REQUESTED_EXITS.has(incident.cause) || (incident.cause === 'OwnExit' && handlesProcesses(input));
  return ofType(milestones, 'store').some(({ kind }) => REASONS_OF_WRITES.get(kind) === incident.reason);
}

/** Whether the caption has a sentence of its own for an incident. */
function isStated({ reason, workload }: Incident, { caption }: Outcome): boolean {
  if (reason === 'Preempted') return caption.preempted !== undefined || caption.workloads.includes(workload);
  return reason === 'TaintManagerEviction' && caption.eviction !== undefined;
}

/** Gives an event the workload of its object. Only the story remembers that of a pod which is gone. */
function withWorkload(incident: Incident, { cluster, milestones }: Ending): Incident {
  if (incident.workload) return incident;

  const object = cluster.get(incident.key);
  const workload = object ? workloadOf(object) : milestones.find(({ key }) => `/registry/${key}` === incident.key)?.workload;
  return { ...incident, workload: workload || `${incident.namespace}/${incident.name}` };
}

function isOfUser({ kind, namespace, workload }: Incident, { milestones }: Ending): boolean {
  if (kind === 'Node') return false;
  return !isSystemNamespace(namespace) || ofType(milestones, 'store').some((each) => each.workload === workload && each.verb === 'create');
}

/** Lists the objects that an open problem stops, as `namespace/name`. */
function failingIn(diagnosis: Diagnosis): ReadonlySet<string> {
  const objects = diagnosis
    .all()
    .filter(isBlocking)
    .flatMap(({ subject, affected }) => [subject, ...affected]);
  return new Set(objects.map(({ namespace, name }) => `${namespace}/${name}`));
}

/** Drops the last failures of a workload that the action has repaired, such as one more crash of an old pod during the rollout. */
function withoutOlder(incidents: readonly Incident[], { scan }: Ending): readonly Incident[] {
  const mayBeOlder = ({ isRepeat, reason }: Incident): boolean => isRepeat || reason === 'FailedCreate';
  if (!incidents.some(mayBeOlder)) return incidents;

  const failedBefore = scan.atStart((kernel) => failingIn(new Diagnosis(new ClusterReader(kernel), 'underWay')));
  return incidents.filter((each) => !mayBeOlder(each) || !failedBefore.has(each.workload));
}

/** A lost pod comes before a killed container, and that before a warning. */
function rankOf(incident: Incident): number {
  if (incident.source === 'exit') return incident.cause === 'OwnExit' || incident.cause === 'RestartAllContainers' ? 2 : 1;
  return incident.source === 'pod' ? 0 : 3;
}

function leftoverOf(incident: Incident, { cluster }: Ending): Leftover {
  const { kind, name, namespace, workload, reason, message } = incident;
  const object = cluster.get(incident.key);
  const owner = object && topOwnerOf(cluster, object);

  const isReplica = kind === 'Pod' && workload !== `${namespace}/${name}`;
  const subject = isReplica
    ? { kind, name: workload.slice(namespace.length + 1), isReplica }
    : { kind: owner?.kind ?? kind, name: owner ? nameOf(owner) : name, isReplica };

  if (incident.source !== 'exit') {
    const known = classifyMessage('cluster', message);
    return { ...subject, reason, message, ...(known && { known: { ...known.params, why: known.code } }) };
  }
  const { container, exitCode, cause } = incident;
  const killedBy = KILLED_BY[cause];
  return { ...subject, reason: killedBy ?? reason, message: '', exit: { container, exitCode, isKilled: killedBy !== undefined } };
}

/**
 * Adds the incidents that are left once these are taken away: passing states, what the action asked for, and what the caption or an
 * open problem already tells. Each workload keeps its gravest incident, because the others usually follow from it.
 */
export function withLeftovers(outcome: Outcome, ending: Ending, input: UserInput | undefined): Outcome {
  const unexpected = ending.incidents
    .filter((each) => !isPassing(each, ending) && !isRequested(each, input, ending))
    .map((each) => withWorkload(each, ending))
    .filter((each) => isOfUser(each, ending) && !isStated(each, outcome));
  if (unexpected.length === 0) return outcome;

  const tellsProblems = outcome.isProblem || outcome.caption.openProblems !== undefined;
  const failing = tellsProblems ? failingIn(ending.diagnosis) : new Set<string>();
  const untold = unexpected.filter(({ workload }) => !failing.has(workload));

  const ranked = withoutOlder(untold, ending).toSorted((a, b) => rankOf(a) - rankOf(b));
  const gravest = ranked.filter((each) => each === ranked.find(({ workload }) => workload === each.workload));
  if (gravest.length === 0) return outcome;

  const leftovers = gravest.slice(0, MAX_LEFTOVERS).map((each) => leftoverOf(each, ending));
  return { ...outcome, caption: { ...outcome.caption, leftovers } };
}
