// Reads milestones from the calls between the kubelet, the container runtime and the plugins.
import { instanceOf } from '../../base/actor-id.ts';
import type { CaptionParams } from '../../protocol/index.ts';
import type { Kernel } from '../../sim/kernel/kernel.ts';
import type { TraceEntry } from '../../sim/kernel/trace.ts';
import type { CniAddRequest } from '../../sim/wire/cni.ts';
import type { PullImageRequest, PullImageResponse, RunPodSandboxRequest } from '../../sim/wire/cri.ts';
import type { Request } from '../../sim/wire/rpc.ts';
import { nearestCause } from './causes.ts';
import { NO_FINDINGS, finding, podKey } from './milestone.ts';
import type { Finding, MilestoneType } from './milestone.ts';

/** Returns the request that a response answers, unless the call failed. */
function successfulRequest(kernel: Kernel, entry: TraceEntry): Request<string> | undefined {
  const { body } = entry;
  if ('error' in body && body.error !== undefined) return undefined;
  return nearestCause(kernel, entry, body.type.replace(/-response$/, ''))?.body as Request<string> | undefined;
}

function callFindings(type: MilestoneType, request: Request<string> | undefined, params: CaptionParams = {}): readonly Finding[] {
  if (!request?.subject) return NO_FINDINGS;
  const { pod, container = '' } = request.subject;
  const [namespace, name = ''] = pod.split('/');
  return [finding(type, podKey(namespace, name), { pod: name, container, ...params })];
}

export function mountFindings(kernel: Kernel, entry: TraceEntry): readonly Finding[] {
  return callFindings('volume', successfulRequest(kernel, entry));
}

export function sandboxFindings(_kernel: Kernel, { body }: TraceEntry): readonly Finding[] {
  const { namespace, name } = (body as RunPodSandboxRequest).config;
  return [finding('sandbox', podKey(namespace, name), { pod: name })];
}

export function networkFindings(kernel: Kernel, entry: TraceEntry): readonly Finding[] {
  const request = successfulRequest(kernel, entry) as CniAddRequest | undefined;
  return request ? [finding('network', podKey(request.podNamespace, request.podName), { pod: request.podName })] : NO_FINDINGS;
}

/** Reports that the image of a pod's first main container is on the node. The images of the others are shown with their start. */
export function imageFindings(kernel: Kernel, entry: TraceEntry): readonly Finding[] {
  if (!(entry.body as PullImageResponse).image) return NO_FINDINGS;
  const request = successfulRequest(kernel, entry) as PullImageRequest | undefined;
  if (request?.subject?.kind !== 'container' || request.subject.index !== 0 || request.subject.hasRunBefore) return NO_FINDINGS;
  return callFindings('pull', request, { image: request.image, cached: Number(entry.body.type === 'cri-image-status-response') });
}

/** Reports the first start of an init container or a sidecar. An init container may end before any status shows it running. */
export function initFindings(_kernel: Kernel, { body }: TraceEntry): readonly Finding[] {
  const request = body as Request<string>;
  const { kind, hasRunBefore } = request.subject ?? {};
  return (kind === 'init' || kind === 'sidecar') && !hasRunBefore ? callFindings(kind, request) : NO_FINDINGS;
}

export function stopFindings(kernel: Kernel, entry: TraceEntry): readonly Finding[] {
  const params = { node: instanceOf(kernel.actorId(entry.to)) };
  return callFindings('stop', entry.body as Request<string>, params);
}

/** Reports that a pod has given up its sandbox and address, or a disk. */
export function teardownFindings(kernel: Kernel, entry: TraceEntry): readonly Finding[] {
  return callFindings('teardown', successfulRequest(kernel, entry), { disk: Number(entry.body.type.startsWith('csi-')) });
}
