// A cluster whose motions a test can prepare as the page does.
import { clusterMotion } from '#app/scenes/motion/cluster-cues.ts';
import type { Motion, Snapshot } from '#app/scenes/motion/motion.ts';
import type { Pacing } from '#app/scenes/motion/pacing.ts';
import { snapshotsOf } from '#app/scenes/motion/snapshots.ts';
import { storyMotion } from '#app/scenes/motion/story-cues.ts';
import type { ClusterAnswer, ClusterQuery } from '#protocol/cluster.ts';
import type { StoryFrame, StoryMove } from '#protocol/index.ts';
import type { MotionAnswer } from '#protocol/motion.ts';
import { DiagnosedCluster } from '../diagnosis/cluster.ts';

const QUERY: ClusterQuery = { type: 'cluster', showSystem: false };

export class PlayedCluster extends DiagnosedCluster {
  /** Prepares the episode that comes next. Undefined if it is too large. */
  nextMotion(view: 'cluster' | 'flow', pacing: Pacing = {}): Motion | undefined {
    const cluster = view === 'cluster' ? QUERY : undefined;
    const { motion } = this.host.handle({ type: 'query', query: { type: 'motion', range: 'next', cluster } }) as MotionAnswer;
    if (!motion) return undefined;

    const snapshots = snapshotsOf(motion, this.model);
    return cluster ? clusterMotion(snapshots, motion.lanes, pacing) : storyMotion(snapshots, pacing);
  }

  moveStory(move: StoryMove): StoryFrame | undefined {
    return this.send({ type: 'story', move, playing: false }).story;
  }

  /** Returns what the Cluster view draws at the playhead, apart from the cause that explains it. */
  get resting(): Snapshot {
    const cluster = this.host.handle({ type: 'query', query: { ...QUERY, cause: { named: { kind: 'none' } } } }) as ClusterAnswer;
    return { model: this.model, cluster };
  }
}
