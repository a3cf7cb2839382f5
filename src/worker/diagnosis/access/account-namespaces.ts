// Finds a binding whose subject has the name of a workload's ServiceAccount, but another namespace.
import type { Finding } from '#protocol/diagnosis.ts';
import type { ConfigMap, Pod, RoleBinding } from '#sim/api/generated/types.ts';
import type { ClusterReader } from '../../reading/cluster-reader.ts';
import { topOwnerOf } from '../../reading/owners.ts';
import { bindingsIn } from '../../reading/roles.ts';
import { isPreinstalled } from '../../reading/user-objects.ts';
import { describeCommand, fieldOf, findingOf } from '../finding.ts';

/** The API server's address, the folder of a pod's token, and Prometheus's discovery of targets. */
const API_SETTING = /kubernetes\.default|secrets\/kubernetes\.io\/serviceaccount|kubernetes_sd_configs/;

/** Whether a pod's containers or mounted ConfigMaps tell its program to call the API server. */
function isSetToCallApi(cluster: ClusterReader, { metadata, spec }: Pod): boolean {
  const names = new Set(spec?.volumes?.map(({ configMap }) => configMap?.name));
  const configMaps = cluster.list('configmaps', metadata.namespace) as readonly ConfigMap[];
  const files = configMaps.filter((each) => names.has(each.metadata.name)).map(({ data }) => data);
  const settings = spec?.containers.map(({ command, args, env }) => [command, args, env]);
  return API_SETTING.test(JSON.stringify([settings, files]));
}

function hasBinding(cluster: ClusterReader, { metadata, spec }: Pod): boolean {
  return bindingsIn(cluster).some((binding) =>
    binding.subjects?.some(
      ({ name, namespace = binding.metadata.namespace }) => name === spec?.serviceAccountName && namespace === metadata.namespace,
    ),
  );
}

/** Every namespace has an account `default`, so a pod that runs as that needs another link to the binding. */
function mayBeMeant(cluster: ClusterReader, binding: RoleBinding, pod: Pod): boolean {
  const { name = '', namespace } = pod.metadata;
  if (binding.kind === 'RoleBinding') return binding.metadata.namespace === namespace;
  if (pod.spec?.serviceAccountName !== 'default') return true;
  return name.startsWith(binding.metadata.name ?? '') || isSetToCallApi(cluster, pod);
}

/** Examines a binding to one existing account that no pod uses. It is a problem if the pod that was meant is known to need rights. */
export function accountNamespaceFinding(cluster: ClusterReader, binding: RoleBinding): Finding | undefined {
  const [subject, ...others] = binding.subjects ?? [];
  if (subject?.kind !== 'ServiceAccount' || others.length > 0) return undefined;

  const { name: account, namespace = binding.metadata.namespace ?? '' } = subject;
  const namesakes = (cluster.listAll('pods') as readonly Pod[]).filter(({ spec }) => spec?.serviceAccountName === account);
  const isUsed = namesakes.some(({ metadata }) => metadata.namespace === namespace);
  if (isUsed || !cluster.get(`/registry/serviceaccounts/${namespace}/${account}`)) return undefined;

  const pod = namesakes.find((each) => !isPreinstalled(each) && mayBeMeant(cluster, binding, each) && !hasBinding(cluster, each));
  if (!pod) return undefined;

  const workload = topOwnerOf(cluster, pod);
  const other = pod.metadata.namespace ?? '';
  return findingOf(binding, {
    verdict: isSetToCallApi(cluster, pod) ? 'problem' : 'note',
    cause: { code: 'accountNamespace', params: { account, namespace, workload: workload.metadata.name ?? '', other } },
    fields: [fieldOf(binding, 'subjects[0].namespace'), fieldOf(workload, 'metadata.namespace')],
    fix: other,
    commands: [describeCommand(binding), `kubectl auth can-i --list -n ${other} --as=system:serviceaccount:${other}:${account}`],
  });
}
