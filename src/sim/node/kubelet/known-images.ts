import type { Context } from '../../kernel/actor.ts';
import type { RuntimeImage } from '../../wire/cri.ts';
import { requestNodeStatus } from './node-status.ts';
import type { KubeletState } from './state.ts';

/** ImageGCPeriod: the interval at which the image garbage collector lists images. */
const IMAGE_GC_PERIOD_US = 300_000_000;
const nextImageGc = ({ startedUs }: KubeletState, nowUs: number): number =>
  startedUs + Math.ceil((nowUs - startedUs) / IMAGE_GC_PERIOD_US) * IMAGE_GC_PERIOD_US;

/** Remembers an image for the node's status. */
export function rememberImage(state: KubeletState, image: RuntimeImage, ctx: Context): void {
  const known = state.images.find(({ ref }) => ref === image.ref);
  if (known && known.names.length === image.names.length) return;
  state.images = [...state.images.filter(({ ref }) => ref !== image.ref), image];
  if (!known) state.imagesSeenUs = new Map(state.imagesSeenUs).set(image.ref, nextImageGc(state, ctx.nowUs));
  requestNodeStatus(state, ctx);
}
