// Recognises an nginx that exited for lack of a Service which has been created since.
import type { Symptom } from '#protocol/symptoms.ts';
import type { Pod, Service } from '#sim/api/generated/types.ts';
import type { ClusterReader } from '../../reading/cluster-reader.ts';
import { containerStatuses } from '../../reading/logs.ts';
import { classifyMessage } from '#lib/kubernetes/messages/classify.ts';
import { relevantExit } from '../../reading/container-exits.ts';

/** `api`, `api.market`, `api.market.svc` or `api.market.svc.cluster.local`. */
const SERVICE_NAME = /^([^.]+)(?:\.([^.]+)(?:\.svc(?:\.cluster\.local\.?)?)?)?$/;

/** Returns what is left of a symptom: itself, the wait for the next restart, or nothing if the container runs again. */
export function withoutLateUpstream(cluster: ClusterReader, pod: Pod, symptom: Symptom): Symptom | undefined {
  if (symptom.code !== 'crash' || pod.status?.phase === 'Failed') return symptom;
  const error = classifyMessage('error', symptom.logLines?.at(-1));
  if (error?.code !== 'unknownUpstream') return symptom;

  const [, name, namespace = pod.metadata.namespace] = SERVICE_NAME.exec(error.params.host) ?? [];
  const service = cluster.get(`/registry/services/specs/${namespace}/${name}`) as Service | undefined;
  const status = containerStatuses(pod).find((each) => each.name === symptom.params.container);
  if (!service || !status) return symptom;

  // A Service that is older than the failed run was not found for another reason.
  const { startedAt = '' } = relevantExit(cluster, pod, status) ?? {};
  if ((service.metadata.creationTimestamp ?? '') < startedAt) return symptom;
  return status.state?.running ? undefined : { code: 'retryPending', params: {} };
}
