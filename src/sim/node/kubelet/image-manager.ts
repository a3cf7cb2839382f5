// The image manager: pull policy, serialized pulls (serializeImagePulls) and back-off for failed pulls (models pkg/kubelet/images
// image_manager.go).
import type { Container } from '../../api/generated/types.ts';
import type { Context } from '../../kernel/actor.ts';
import { parseImage } from '../../../catalog/images/reference.ts';
import type { RuntimeImage } from '../../wire/cri.ts';
import type { RpcError } from '../../wire/rpc.ts';
import { nextBackoff } from './backoff.ts';
import { formatDuration } from '../../../go/duration.ts';
import { errorText, newCall, toRuntime } from './calls.ts';
import { setView, specOf } from './containers.ts';
import { containerEvent } from './events.ts';
import type { Call, ContainerView, KubeletState, PodWorker, PullJob } from './state.ts';

/** Result of an image step: the image is present, a response is pending, or the container cannot start. */
export type ImageOutcome =
  | { readonly kind: 'present' }
  | { readonly kind: 'waiting'; readonly step: 'inspectingImage' | 'pullingImage' }
  | { readonly kind: 'failed'; readonly reason: string; readonly message: string };
const PRESENT: ImageOutcome = { kind: 'present' };
const INSPECTING: ImageOutcome = { kind: 'waiting', step: 'inspectingImage' };
const PULLING: ImageOutcome = { kind: 'waiting', step: 'pullingImage' };
const failed = (reason: string, message: string): ImageOutcome => ({ kind: 'failed', reason, message });

/** Returns the pull policy, falling back to the API server's default for pods that were never defaulted. */
function pullPolicy(spec: Container): 'Always' | 'IfNotPresent' | 'Never' {
  if (spec.imagePullPolicy) return spec.imagePullPolicy;
  const reference = parseImage(spec.image ?? '');
  return typeof reference !== 'string' && reference.tag === 'latest' ? 'Always' : 'IfNotPresent';
}

/** Checks whether the image is present, or pulls it immediately if the policy is Always. */
export function ensureImage(state: KubeletState, worker: PodWorker, index: number, ctx: Context): ImageOutcome {
  const view = worker.containers[index] as ContainerView;
  const spec = specOf(worker.pod, view);
  const image = spec.image ?? '';
  const reference = parseImage(image);
  if (typeof reference === 'string') {
    const message = `Failed to apply default image tag "${image}": couldn't parse image name "${image}": ${reference}`;
    containerEvent(state, ctx, worker.pod, view, 'Warning', 'InspectFailed', message);
    return failed('InvalidImageName', message);
  }
  if (pullPolicy(spec) === 'Always') return pull(state, worker, index, ctx);
  toRuntime(state, ctx, { type: 'cri-image-status', requestId: newCall(state, ctx, 'image-status', worker.uid, index), image });
  return INSPECTING;
}

export function onImageStatus(
  state: KubeletState,
  worker: PodWorker,
  call: Call,
  image: RuntimeImage | undefined,
  error: RpcError | undefined,
  ctx: Context,
): ImageOutcome {
  const view = worker.containers[call.view] as ContainerView;
  const spec = specOf(worker.pod, view);
  if (error) {
    const message = `Failed to inspect image "": ${errorText(error)}`;
    containerEvent(state, ctx, worker.pod, view, 'Warning', 'InspectFailed', message);
    return failed('ImageInspectError', message);
  }
  if (image) {
    containerEvent(
      state,
      ctx,
      worker.pod,
      view,
      'Normal',
      'Pulled',
      `Container image "${spec.image}" already present on machine and can be accessed by the pod`,
    );
    return PRESENT;
  }
  if (pullPolicy(spec) !== 'Never') return pull(state, worker, call.view, ctx);
  const message = `Container image "${spec.image}" is not present with pull policy of Never`;
  containerEvent(state, ctx, worker.pod, view, 'Warning', 'ErrImageNeverPull', message);
  return failed('ErrImageNeverPull', message);
}

function pull(state: KubeletState, worker: PodWorker, index: number, ctx: Context): ImageOutcome {
  const view = worker.containers[index] as ContainerView;
  const image = specOf(worker.pod, view).image ?? '';
  if (view.pullBackoff && ctx.unixUs - view.pullBackoff.updatedUs < view.pullBackoff.backoffUs) {
    const message = `Back-off pulling image "${image}"`;
    containerEvent(state, ctx, worker.pod, view, 'Normal', 'BackOff', message);
    return failed('ImagePullBackOff', view.pullError === '' ? message : `${message}: ${view.pullError}`);
  }
  containerEvent(state, ctx, worker.pod, view, 'Normal', 'Pulling', `Pulling image "${image}"`);
  const job: PullJob = { uid: worker.uid, view: index, image, cause: ctx.cause, queuedUs: ctx.nowUs };
  state.pulls = [...state.pulls, job];
  if (state.pulls.length === 1) sendPull(state, job, ctx);
  return PULLING;
}

function sendPull(state: KubeletState, job: PullJob, ctx: Context): void {
  const before = ctx.cause;
  ctx.cause = job.cause;
  toRuntime(state, ctx, { type: 'cri-pull-image', requestId: newCall(state, ctx, 'pull', job.uid, job.view), image: job.image });
  ctx.cause = before;
}

/** Returns the finished pull job and starts the next one in the queue. */
export function nextPull(state: KubeletState, ctx: Context): PullJob | undefined {
  const [done, next] = state.pulls;
  state.pulls = state.pulls.slice(1);
  if (next) sendPull(state, next, ctx);
  return done;
}

export function onPulled(
  state: KubeletState,
  worker: PodWorker,
  call: Call,
  job: PullJob,
  image: RuntimeImage | undefined,
  error: RpcError | undefined,
  ctx: Context,
): ImageOutcome {
  const view = worker.containers[call.view] as ContainerView;
  if (image) {
    const message = `Successfully pulled image "${job.image}" in ${formatDuration(ctx.nowUs - call.sentUs)} (${formatDuration(ctx.nowUs - job.queuedUs)} including waiting). Image size: ${image.sizeBytes} bytes.`;
    containerEvent(state, ctx, worker.pod, view, 'Normal', 'Pulled', message);
    if (view.pullError !== '') setView(worker, call.view, { pullError: '' });
    return PRESENT;
  }
  // Omit the uninformative code Unknown.
  const text = error === undefined ? '' : error.code === 'Unknown' ? error.message : errorText(error);
  containerEvent(state, ctx, worker.pod, view, 'Warning', 'Failed', `Failed to pull image "${job.image}": ${text}`);
  setView(worker, call.view, { pullBackoff: nextBackoff(view.pullBackoff, ctx.unixUs, ctx.unixUs), pullError: `ErrImagePull: ${text}` });
  return failed('ErrImagePull', text);
}
