// The steps of each demo that a ready lecture shows.
import type { Text } from '#app/lessons/lesson.ts';
import type { ChapterScene } from '#protocol/index.ts';
import type { READY_LECTURES, ReadyLectureId } from '../lecture.ts';

/** The class does the ReplicaSet controller's job in one step, and then sees the controller do it. */
export interface ClassSeat {
  readonly step: number;
  readonly name: Text;
  readonly says: Text;
  /** The heading of the step in which the real controller returns. */
  readonly returnName: Text;
}

export interface Selection {
  /** The paragraphs of the explainer, counted from 1 as in `?stop=`. */
  readonly steps: readonly number[];
  /** The steps whose question is not asked, because the lecture has answered it, or it would be asked over an empty cluster. */
  readonly unasked?: readonly number[];
  readonly seat?: ClassSeat;
  /** The changes to the pictures of some steps, and to the plain Cluster view of the first screen. */
  readonly scenes?: Readonly<Partial<Record<number | 'opening', ChapterScene>>>;
}

/** Leaves out the arrow and the bubble, where the caption says the same. */
const NO_CAUSE: ChapterScene = { cause: { kind: 'none' } };

const CONTROLLER_SEAT: ClassSeat = {
  step: 3,
  name: { en: 'A pod is deleted, and you are the controller', 'zh-CN': '一个 Pod 被删了，你们来当控制器' },
  says: { en: 'The real controller is stopped. What does the class do?', 'zh-CN': '真正的控制器已经停掉。大家打算怎么做？' },
  returnName: { en: 'Now the real controller does it', 'zh-CN': '再看真正的控制器怎么做' },
};

type Selections = { readonly [Id in ReadyLectureId]: Readonly<Record<(typeof READY_LECTURES)[Id][number], Selection>> };

export const SELECTIONS: Selections = {
  introduction: {
    'what-is-kubernetes': { steps: [1, 2, 3], scenes: { opening: { without: ['lanes', 'control-plane'] } } },
    pod: { steps: [1, 2, 3] },
    flow: { steps: [1, 2, 3, 6], unasked: [1] },
    services: { steps: [1, 4] },
    'self-healing': { steps: [2, 3, 4, 5], seat: CONTROLLER_SEAT, scenes: { 5: NO_CAUSE } },
  },
  scheduling: {
    scheduling: { steps: [1, 2, 3] },
    affinity: { steps: [1, 3, 4], scenes: { opening: { layers: ['labels'] } } },
    spread: { steps: [1, 5] },
    taints: { steps: [1, 2, 3, 4] },
    pending: { steps: [1, 2, 4] },
    preemption: { steps: [1, 2, 3, 4], scenes: { opening: { view: 'scheduling', section: 'board' } } },
  },
  traffic: {
    labels: { steps: [1, 2, 3, 4] },
    dns: { steps: [1, 3, 4] },
    'service-types': { steps: [1, 2, 3] },
    ingress: { steps: [1, 2, 3, 4] },
    probes: { steps: [1, 2, 3, 4] },
  },
  running: {
    'rolling-update': { steps: [1, 2, 3, 4, 5] },
    configuration: { steps: [1, 2, 3, 4, 5] },
    'crash-loop': { steps: [1, 2, 3, 4, 5] },
    volumes: { steps: [1, 2, 3, 4] },
  },
};
