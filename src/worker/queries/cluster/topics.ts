// Adds settings, permissions and policies to the answer while the current action is about them, or when the page asks for them.
import { isSystemNamespace } from '#lib/kubernetes/workload.ts';
import type { ClusterAnswer, ClusterPolicy, ClusterQuery } from '#protocol/cluster.ts';
import type { ClusterLayer } from '#protocol/cluster-layers.ts';
import type { NetworkPolicy, Pod, ResourceQuota } from '#sim/api/generated/types.ts';
import { formatSelector, selectorOf } from '#sim/api/selectors.ts';
import { type ApiObject, keyOf } from '#sim/api/meta.ts';
import { milliValue } from '#sim/api/quantity.ts';
import { etcdIn } from '#sim/etcd/members.ts';
import type { Session } from '#sim/session.ts';
import type { KeyValue } from '#sim/wire/etcd.ts';
import { historyOf } from '../../reading/lanes/history.ts';
import { isBuiltIn } from '../../reading/object-summary.ts';
import type { Picture } from '../../reading/picture.ts';
import { Cluster } from '../apps/cluster.ts';
import { rolesAnswer } from '../apps/roles.ts';
import { type SettingUse, settingUses, settingsAnswer } from '../apps/settings.ts';
import { lastCommand } from './cause.ts';
import { firstRevisionAfter } from './labels.ts';
import type { Sources } from './sources.ts';

type Topic = Extract<ClusterLayer, 'settings' | 'access' | 'policies'>;

const RESOURCES: Readonly<Record<Topic, readonly string[]>> = {
  settings: ['configmaps', 'secrets'],
  access: ['serviceaccounts', 'roles', 'rolebindings', 'clusterroles', 'clusterrolebindings'],
  policies: ['networkpolicies', 'resourcequotas'],
};
const WORKLOADS = ['deployments', 'statefulsets', 'daemonsets', 'jobs', 'cronjobs', 'pods'];
const POLICIES_MAX = 8;

/** Lists the topics whose objects the action has written. One that also creates workloads is about those. */
function writtenTopics({ kernel }: Sources, actionPosition: number): readonly Topic[] {
  const store = etcdIn(kernel)?.store;
  const first = firstRevisionAfter(kernel, actionPosition);
  if (!store || first === undefined) return [];

  const isOwn = (object: ApiObject): boolean => !isSystemNamespace(object.metadata.namespace ?? '') && !isBuiltIn(object);
  const hasAny = (resources: readonly string[], isNew: (stored: KeyValue) => boolean): boolean =>
    resources.some((each) => store.range(`/registry/${each}/`, `/registry/${each}0`, 0, 0).kvs.some((kv) => isNew(kv) && isOwn(kv.value)));

  const isWritten = (topic: Topic): boolean =>
    // The use of a quota is updated whenever pods come or go.
    hasAny(RESOURCES[topic], (kv) => (kv.value.kind === 'ResourceQuota' ? kv.createRevision : kv.modRevision) >= first);

  const topics = (Object.keys(RESOURCES) as Topic[]).filter(isWritten);
  return topics.length > 0 && hasAny(WORKLOADS, ({ createRevision }) => createRevision >= first) ? [] : topics;
}

/** Whether the action has created a pod that copies from a ConfigMap or a Secret whose values have been edited at some time. */
function copiesEditedSetting({ kernel, pods }: Sources, actionPosition: number): boolean {
  const store = etcdIn(kernel)?.store;
  const first = firstRevisionAfter(kernel, actionPosition);
  if (!store || first === undefined) return false;

  const stored = (resource: string): readonly KeyValue[] => store.range(`/registry/${resource}/`, `/registry/${resource}0`, 0, 0).kvs;
  const edited = RESOURCES.settings.flatMap(stored).filter(({ createRevision, modRevision }) => modRevision > createRevision);
  if (edited.length === 0) return false;

  const isEdited = (pod: Pod, { kind, source }: SettingUse): boolean =>
    edited.some(({ value }) => value.kind === kind && keyOf(value) === `${pod.metadata.namespace}/${source}`);
  const created = new Set(stored('pods').flatMap(({ createRevision, value }) => (createRevision >= first ? keyOf(value) : [])));
  return pods.some((pod) => created.has(keyOf(pod)) && settingUses(pod).some((use) => isEdited(pod, use)));
}

/** Whether the last command is `kubectl set env … --from=…`. */
function importsSettings(session: Session): boolean {
  const { args = [] } = lastCommand(session) ?? {};
  return args[0] === 'set' && args[1] === 'env' && args.some((word) => word === '--from' || word.startsWith('--from='));
}

const lacksSetting = ({ status }: Pod): boolean =>
  status?.containerStatuses?.some(({ state }) => state?.waiting?.message?.match(/^(configmap|secret) "|^couldn't find key/)) ?? false;

/** Whether the last command has acted as somebody else, or RBAC has refused a request since that command began. */
function isAboutAccess(session: Session): boolean {
  const { position, args } = lastCommand(session) ?? { position: 0, args: [] };
  const { denials } = historyOf(session);
  const isDenied = denials.some((denial) => denial.position > position && denial.position <= session.position);
  return isDenied || args.some((word) => word === '--as' || word.startsWith('--as='));
}

function describeQuota(quota: ResourceQuota): ClusterPolicy {
  const { hard = {}, used = {} } = quota.status ?? {};
  const limits = Object.entries(hard).map(([resource, limit]) => {
    const amount = used[resource] ?? 0;
    // A quota of zero is always used up.
    const share = milliValue(limit) > 0 ? milliValue(amount) / milliValue(limit) : 1;
    return { resource, used: String(amount), limit: String(limit), share };
  });

  const { namespace = '', name = '' } = quota.metadata;
  return { kind: 'ResourceQuota', key: `resourcequotas/${keyOf(quota)}`, namespace, name, limits };
}

export const policyKeyOf = (policy: NetworkPolicy): string => `networkpolicies.networking.k8s.io/${keyOf(policy)}`;
export const hasRules = ({ spec }: NetworkPolicy): boolean => (spec?.ingress?.length ?? 0) + (spec?.egress?.length ?? 0) > 0;

function listPolicies({ cluster, isShown }: Sources): readonly ClusterPolicy[] {
  const describe = (object: ApiObject): ClusterPolicy => {
    if (object.kind === 'ResourceQuota') return describeQuota(object as ResourceQuota);

    const policy = object as NetworkPolicy;
    const { namespace = '', name = '' } = policy.metadata;
    const selector = formatSelector(selectorOf(policy.spec?.podSelector ?? {}));
    return { kind: 'NetworkPolicy', key: policyKeyOf(policy), namespace, name, selector, hasRules: hasRules(policy) };
  };
  return cluster.listByAge('resourcequotas', 'networkpolicies').filter(isShown).slice(0, POLICIES_MAX).map(describe);
}

interface TopicSources {
  readonly session: Session;
  readonly picture: Picture;
  readonly sources: Sources;
  readonly actionPosition: number | undefined;
}

export function readTopics(query: ClusterQuery, from: TopicSources): Pick<ClusterAnswer, Topic> {
  const { showSystem, layers = [], revealsSecrets = false } = query;
  const { session, picture, sources, actionPosition } = from;
  const topics = new Set<ClusterLayer>(layers);

  if (sources.isDetailed && actionPosition !== undefined) {
    for (const topic of writtenTopics(sources, actionPosition)) topics.add(topic);
    if (sources.pods.some(lacksSetting) || importsSettings(session) || copiesEditedSetting(sources, actionPosition)) topics.add('settings');
    if (isAboutAccess(session)) topics.add('access');
  }

  const objects = topics.has('settings') || topics.has('access') ? new Cluster(sources.kernel, picture) : undefined;
  return {
    ...(objects && topics.has('settings') && { settings: settingsAnswer(objects, showSystem, revealsSecrets) }),
    ...(objects && topics.has('access') && { access: rolesAnswer(objects, showSystem) }),
    ...(topics.has('policies') && { policies: listPolicies(sources) }),
  };
}
