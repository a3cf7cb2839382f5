// Checks the objects around the workloads: their namespace, an Ingress, an autoscaler and the policies for the databases.
import type { Judgement } from '#protocol/review.ts';
import type { SymptomCode } from '#protocol/symptoms.ts';
import type { Pod } from '#sim/api/generated/types.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import { templateOf } from '#sim/api/pod-template.ts';
import { checkedCalls, findingsOfCall } from '../../diagnosis/calls/call-findings.ts';
import { fieldOf } from '../../diagnosis/finding.ts';
import { clusterHasRule } from '../../reading/behavior-rules.ts';
import { mayConnect } from '../../reading/policy-reach.ts';
import type { Application, Workload } from './application.ts';
import { judgeFindings } from './findings.ts';
import { met, missed, named, namesOf, undecided, worstOf } from './judgements.ts';
import { worstMiss } from './test-pods.ts';
import { doubtAboutRoutes, judgeRefusal } from './works.ts';

export function judgeNamespace(application: Application): Judgement {
  const { workloads } = application;
  const namespaceOf = ({ object }: Workload): string => object.metadata.namespace || 'default';
  const misses = workloads
    .filter((workload) => namespaceOf(workload) === 'default')
    .map(({ object }) => missed({ code: 'defaultNamespace', params: named(object) }, fieldOf(object, 'metadata.namespace')));

  const names = [...new Set(workloads.map(namespaceOf))].join(', ');
  return worstMiss(application, misses) ?? met({ code: 'inNamespace', params: { names } });
}

/** One object is enough, unless it names a target that does not exist. Returns undefined if there is none at all. */
function judgePresence(
  application: Application,
  kinds: readonly string[],
  dangling: SymptomCode,
  code: 'hasIngress' | 'hasAutoscaler',
): Judgement | undefined {
  const { examination } = application;
  const judgements = kinds
    .flatMap((kind) => application.objects(kind))
    .map((object) => {
      // The target may be missing only because it was refused, which other items count.
      const isJudged = !application.isRefused(object) && !application.workloads.some(({ isRefused }) => isRefused);
      const findings = isJudged ? examination.of(object).filter(({ symptom }) => symptom?.code === dangling) : [];
      return judgeFindings(examination, findings) ?? met({ code, params: named(object) });
    });
  return judgements.find(({ verdict }) => verdict === 'met') ?? worstOf(judgements);
}

export function judgeIngress(application: Application): Judgement {
  const present = judgePresence(application, ['Ingress', 'HTTPRoute'], 'missingService', 'hasIngress');
  return present ?? doubtAboutRoutes(application) ?? missed({ code: 'noIngress', params: {} });
}

export function judgeAutoscaler(application: Application): Judgement {
  const present = judgePresence(application, ['HorizontalPodAutoscaler', 'ScaledObject'], 'noScaleTarget', 'hasAutoscaler');
  return present ?? missed({ code: 'noAutoscaler', params: {} });
}

/** Whether a pod without labels, in the workload's own namespace, may connect to it. */
function isOpen({ examination }: Application, object: ApiObject): boolean {
  const { namespace = 'default' } = object.metadata;
  const stranger: Pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'stranger', namespace } };
  const server: Pod = { ...stranger, metadata: { name: 'server', namespace, labels: templateOf(object).metadata?.labels } };
  return mayConnect(examination.cluster, stranger, server);
}

/** The kinds with which Cilium and Calico restrict connections. */
const OTHER_POLICIES = ['CiliumNetworkPolicy', 'CiliumClusterwideNetworkPolicy', 'GlobalNetworkPolicy'];

function doubtAboutPolicies(application: Application): Judgement | undefined {
  if (!clusterHasRule(application.examination.cluster, 'projectChecks')) return undefined;

  const [policy] = OTHER_POLICIES.flatMap((kind) => application.objects(kind));
  return policy && undecided({ code: 'unknownKind', params: { kind: policy.kind } }, fieldOf(policy, ''));
}

/** The check is met if a policy keeps unlabelled pods away from each database, and still lets the database's clients in. */
export function judgePolicies(application: Application): Judgement {
  const { examination, databases, servers } = application;
  const policies = application.objects('NetworkPolicy');
  if (policies.length === 0) return doubtAboutPolicies(application) ?? missed({ code: 'noPolicy', params: {} });

  // Without a database, a policy must shield some other workload.
  const shielded = (databases.length > 0 ? databases : servers).filter(({ object }) => !isOpen(application, object));
  const open = (shielded.length === 0 ? [...databases, ...servers] : databases).find((workload) => !shielded.includes(workload))?.object;
  const refused = policies.find((policy) => application.isRefused(policy));
  if (open && refused) return judgeRefusal(application, refused);
  if (open) return missed({ code: 'notShielded', params: named(open) }, ...policies.map((policy) => fieldOf(policy, 'spec.podSelector')));

  const isShutOut = (targets: readonly ApiObject[]): boolean => databases.some(({ object }) => targets.includes(object));
  const denied = examination.once(checkedCalls).filter(({ end, targets }) => end.type === 'denied' && isShutOut(targets));
  const findings = denied.flatMap((call) => findingsOfCall(examination, call));
  return judgeFindings(examination, findings) ?? met({ code: 'shielded', params: { names: namesOf(shielded) } });
}
