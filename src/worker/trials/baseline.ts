// Brings a copy of the cluster to rest, and finds out what the trials need to know about the application in it.
import { SECOND_US } from '#lib/base/time.ts';
import { COMPONENT_KIND, lacksIngressController, type Finding } from '#protocol/diagnosis.ts';
import { TRIAL_LIMITS } from '#protocol/trials.ts';
import type { AssumedProgram, TrialObstacle, TrialSettings } from '#protocol/trials.ts';
import type { Ingress } from '#sim/api/generated/types.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import { callsAnswer } from '../diagnosis/calls/calls-answer.ts';
import { Diagnosis } from '../diagnosis/diagnosis.ts';
import { isBlocking, objectName } from '../diagnosis/finding.ts';
import { ClusterReader } from '../reading/cluster-reader.ts';
import { visitorGroups } from '../reading/visitors.ts';
import { applicationWorkloads, autoscalerOf, containersOf, lacksCpuRequest, servicesOf, stateOf } from './application.ts';
import { type Entrance, type Entrances, findEntrances, isServerError } from './entrances.ts';
import type { Future } from './future.ts';
import { ENDPOINT_DELAY_MS, assumedPrograms } from './programs.ts';

/** Long enough for slow probes, and for an autoscaler to remove the pods that an idle application does not need. */
const REST_SECONDS = 420;
const REST_STEP_SECONDS = 5;
/** An ingress controller writes its address into the Ingresses once a minute. */
const ADDRESS_SECONDS = 90;
/** The time for endpoints, load balancers and the proxies to follow the last pod. */
const MARGIN_SECONDS = 5;

export interface Baseline {
  /** At rest, with the assumptions and without visitors. It is only forked. */
  readonly future: Future;
  readonly cluster: ClusterReader;
  readonly workloads: readonly ApiObject[];
  readonly programs: readonly AssumedProgram[];
  readonly entrances: readonly Entrance[];
  readonly unanswered: Entrances['unanswered'];
  readonly leftOutEntrances: readonly ApiObject[];
  readonly obstacle: TrialObstacle | undefined;
}

/** Whether an autoscaler will still change the replicas of a workload that gets no visits. */
function awaitsScaling(cluster: ClusterReader, workload: ApiObject): boolean {
  const autoscaler = autoscalerOf(cluster, workload);
  if (!autoscaler) return false;

  const { wanted } = stateOf(cluster, workload);
  const { minReplicas = 1 } = autoscaler.spec;
  return wanted < minReplicas || (wanted > minReplicas && !containersOf(workload).some(lacksCpuRequest));
}

function isAtRest(cluster: ClusterReader, seconds: number): boolean {
  const lacksAddress = (cluster.listAll('ingress') as readonly Ingress[]).some(({ status }) => !status?.loadBalancer?.ingress?.length);
  if (lacksAddress && seconds < ADDRESS_SECONDS) return false;
  return applicationWorkloads(cluster).every((workload) => stateOf(cluster, workload).isWhole && !awaitsScaling(cluster, workload));
}

function runToRest({ kernel }: Future): void {
  for (let seconds = 0; seconds < REST_SECONDS && !isAtRest(new ClusterReader(kernel), seconds); seconds += REST_STEP_SECONDS)
    kernel.runUntil(kernel.nowUs + REST_STEP_SECONDS * SECOND_US);
  kernel.runUntil(kernel.nowUs + MARGIN_SECONDS * SECOND_US);
}

/** The faults of other objects, such as an autoscaler, a Job or a Role, do not by themselves keep visits from being answered. */
const ON_THE_WAY: ReadonlySet<string> = new Set(['Service', 'Ingress', 'HTTPRoute', 'Gateway', 'NetworkPolicy', 'Node', COMPONENT_KIND]);

function findFault(diagnosis: Diagnosis, workloads: readonly ApiObject[]): TrialObstacle | undefined {
  if (workloads.length === 0) return { code: 'noWorkload' };

  const broken = workloads.find((workload) => !stateOf(diagnosis.cluster, workload).isWhole);
  const keys = new Set(workloads.map((workload) => objectName(workload).key));
  const isEachServed = workloads.every((workload) => servicesOf(diagnosis.cluster, workload).length > 0);
  const stopsApplication = (finding: Finding): boolean => {
    const { verdict, subject, symptom, affected } = finding;
    if (lacksIngressController(finding)) return true;

    // If every workload has a Service, one that selects nothing and has no client belongs to something else.
    const isLeftOver = symptom?.code === 'selectsNothing' && affected.length === 0 && isEachServed;
    return verdict === 'problem' && !isLeftOver && (ON_THE_WAY.has(subject.kind) || keys.has(subject.key));
  };

  const finding = (broken && diagnosis.of(broken).find(isBlocking)) ?? diagnosis.all().find(stopsApplication);
  if (finding) return { code: 'finding', finding };
  return broken && { code: 'notReady', workload: objectName(broken) };
}

/** A call that the diagnosis only doubts is the obstacle once a visit has failed on it. */
function findFailingVisits(diagnosis: Diagnosis, { answered, unanswered }: Entrances): TrialObstacle | undefined {
  const failing = unanswered.find(({ failure }) => isServerError(failure) || answered.length === 0);
  if (!failing) return undefined;

  const brokenCall = isServerError(failing.failure)
    ? callsAnswer(diagnosis).calls.find((call) => call.isBroken && call.finding)
    : undefined;
  const finding = diagnosis.all().find(({ id }) => id === brokenCall?.finding);
  return finding ? { code: 'finding', finding } : { code: 'visitsFail', entrance: objectName(failing.object), failure: failing.failure };
}

/** Takes over the future. */
export function prepareBaseline(future: Future, { assumptions }: TrialSettings): Baseline {
  for (const { kind, namespace, name } of visitorGroups(future.kernel).values())
    future.give({ type: 'visitors', kind, namespace, name, rate: 0, remove: true });
  runToRest(future);

  const atRest = new ClusterReader(future.kernel);
  const programs = assumedPrograms(atRest, applicationWorkloads(atRest), assumptions);
  const byImage = programs.map(({ image, startSeconds, visitsPerSecond }) => [image, { startSeconds, visitsPerSecond }] as const);
  future.give({ type: 'assume', programs: Object.fromEntries(byImage), endpointDelayMs: ENDPOINT_DELAY_MS });
  future.runSecond();

  const cluster = new ClusterReader(future.kernel);
  const diagnosis = new Diagnosis(cluster, 'atRest');
  const workloads = applicationWorkloads(cluster);
  const fault = findFault(diagnosis, workloads);
  const { answered, unanswered } = fault ? { answered: [], unanswered: [] } : findEntrances(future, diagnosis, workloads);

  return {
    future,
    cluster,
    workloads,
    programs,
    entrances: answered.slice(0, TRIAL_LIMITS.entrances),
    unanswered,
    leftOutEntrances: answered.slice(TRIAL_LIMITS.entrances).map(({ object }) => object),
    obstacle: fault ?? findFailingVisits(diagnosis, { answered, unanswered }),
  };
}
