// The Story level of playback: a chapter (one user action and all that it caused) told in a few steps.
import type { MessageKind } from './marks.ts';

/** The views of the page. A step names the one in which it is best seen. */
export type ViewId = 'flow' | 'apps' | 'scheduling';

/** One real message that stands for its step in the picture. */
export interface Hop {
  readonly messageId: number;
  /** Actor ids, such as `kube-apiserver` and `kubelet/node-1`. */
  readonly from: string;
  readonly to: string;
  readonly kind: MessageKind;
  /** A short label that needs no translation, such as `Deployment`, `Pod` or `nginx:1.27`; may be empty. */
  readonly label: string;
  readonly failed: boolean;
}

export type WaitReason = 'nodeGrace' | 'toleration' | 'crashBackOff' | 'pullBackOff' | 'probe' | 'termination' | 'schedule' | 'timeout';

/** A period in which a component deliberately does nothing. Times are virtual. */
export interface Wait {
  readonly reason: WaitReason;
  readonly fromUs: number;
  readonly untilUs: number;
}

export interface StoryStep {
  /** The step covers the deliveries at positions (fromPosition, toPosition]. */
  readonly fromPosition: number;
  readonly toPosition: number;
  /** Arrows to draw, one wave after another. The hops of a wave are parallel and move together. */
  readonly waves: readonly (readonly Hop[])[];
  /** Keys of the objects that the step is about, such as `pods/default/web-1` and `nodes//node-1`. */
  readonly focus: readonly string[];
  /** Set if the step is a wait; its countdown belongs on the objects in focus. */
  readonly wait: Wait | undefined;
  readonly view: ViewId;
}
