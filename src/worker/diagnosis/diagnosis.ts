// Decides what is wrong in a cluster. A fault is one finding, at its root, however many objects it affects.
import type { Finding, Verdict } from '#protocol/diagnosis.ts';
import { isConditionTrue, isPodReady } from '#sim/api/conditions.ts';
import type { CustomResourceDefinition, DaemonSet, Deployment, Node, Pod } from '#sim/api/generated/types.ts';
import { controllerOf } from '#sim/api/meta.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import type { ClusterReader } from '../reading/cluster-reader.ts';
import { topLevelWorkloads } from '../reading/owners.ts';
import { isPreinstalled, userObjects } from '../reading/user-objects.ts';
import { withUnknownWriter } from './access/unknown-writers.ts';
import type { Examination } from './examination.ts';
import { explainedBy, merged, objectName } from './finding.ts';
import { CLUSTER_RULES, EXAMINED_RESOURCES, applyRules, settingFindings } from './rules.ts';
import { withSkippedStep } from './skipped-steps.ts';
import { workloadFailures } from './workloads/workload-findings.ts';

const RANKS: Readonly<Record<Verdict, number>> = { problem: 0, note: 3, notSimulated: 4 };
const LACK_RANK = 1;
const STOPPING_LIMIT_RANK = 2;

/** After the user's mistakes come the lacks of this cluster, and then the limits of the simulator that stop something. */
function rankOf({ verdict, symptom, isLackOfCluster }: Finding): number {
  if (verdict === 'problem' && isLackOfCluster) return LACK_RANK;
  return verdict === 'notSimulated' && symptom ? STOPPING_LIMIT_RANK : RANKS[verdict];
}

const ranked = (findings: readonly Finding[]): readonly Finding[] => merged(findings).toSorted((a, b) => rankOf(a) - rankOf(b));

/** Turns a problem into a limit of the simulator, if it may follow from a step or a program that did not run. */
function withLimits(cluster: ClusterReader, finding: Finding): Finding {
  return withUnknownWriter(cluster, withSkippedStep(cluster, finding));
}

/** The diagnosis of a cluster at one moment. Each object is examined once, when it is first asked about. */
export class Diagnosis implements Examination {
  readonly cluster: ClusterReader;
  readonly isAtRest: boolean;
  private readonly findings = new Map<ApiObject, readonly Finding[]>();
  private readonly failures = new Map<ApiObject, readonly Finding[]>();
  private readonly facts = new Map<unknown, unknown>();

  constructor(cluster: ClusterReader, moment: 'atRest' | 'underWay') {
    this.cluster = cluster;
    this.isAtRest = moment === 'atRest';
  }

  /** Returns the findings of all the user's objects, the nodes and the components, with problems first. */
  all(): readonly Finding[] {
    return this.once(allFindings);
  }

  of(object: ApiObject): readonly Finding[] {
    const findings = this.findings.get(object) ?? ranked(applyRules(this, object).map((finding) => withLimits(this.cluster, finding)));
    this.findings.set(object, findings);
    return findings;
  }

  failuresOf(workload: ApiObject): readonly Finding[] {
    const known = this.failures.get(workload);
    if (known) return known;

    // Workloads may call each other, so the failures are stored before their roots are looked for.
    const observed = workloadFailures(this, workload);
    this.failures.set(workload, observed);
    const failures = explainedBy(observed, () => settingFindings(this, workload)).map((finding) => withLimits(this.cluster, finding));
    this.failures.set(workload, failures);
    return failures;
  }

  once<T>(compute: (examination: Examination) => T): T {
    if (!this.facts.has(compute)) this.facts.set(compute, compute(this));
    return this.facts.get(compute) as T;
  }
}

/** Lists the failures of the cluster's own workloads, unless they follow from a fault that has a finding of its own. */
function preinstalledFailures(examination: Examination): readonly Finding[] {
  const { cluster } = examination;
  const nodes = cluster.listAll('minions') as readonly Node[];
  if (!nodes.some(({ status }) => isConditionTrue(status?.conditions, 'Ready'))) return [];

  // The status spares examining a pod on each node.
  const deployments = (cluster.listAll('deployments') as readonly Deployment[]).filter(({ status }) => status?.unavailableReplicas);
  const daemonSets = (cluster.listAll('daemonsets') as readonly DaemonSet[]).filter(({ status }) => status?.numberUnavailable);
  const systemPods = cluster.list('pods', 'kube-system') as readonly Pod[];
  const mirrorPods = systemPods.filter((pod) => controllerOf(pod)?.kind === 'Node' && !isPodReady(pod));
  return [...deployments, ...daemonSets, ...mirrorPods]
    .filter(isPreinstalled)
    .flatMap((workload) => examination.failuresOf(workload).filter(({ subject }) => subject.key === objectName(workload).key));
}

function allFindings(examination: Examination): readonly Finding[] {
  const { cluster } = examination;
  const definitions = cluster.listAll('apiextensions.k8s.io/customresourcedefinitions') as readonly CustomResourceDefinition[];
  const customResources = definitions.map(({ spec }) => `${spec.group}/${spec.names.plural}`);

  const objects = [
    ...topLevelWorkloads(cluster).filter((workload) => !isPreinstalled(workload)),
    ...userObjects(cluster, ...EXAMINED_RESOURCES, ...customResources),
    ...cluster.listAll('minions'),
    ...definitions,
  ];
  const findings = [
    ...objects.flatMap((object) => examination.of(object)),
    ...CLUSTER_RULES.flatMap((rule) => rule(examination)),
    ...preinstalledFailures(examination),
  ];

  // A claim is meant to wait for its first pod, which only the inspector needs to say.
  return ranked(findings).filter(({ symptom }) => symptom?.code !== 'claimWaitsForPod');
}
