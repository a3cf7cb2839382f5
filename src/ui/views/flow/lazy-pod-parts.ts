// The parts of the Flow view that show the inside of a pod. A new cluster has none to show.
import { lazyComponent } from '../../kit/lazy.tsx';

export const FollowControls = lazyComponent(async () => (await import('./OpenNode.tsx')).FollowControls);
export const OpenNode = lazyComponent(async () => (await import('./OpenNode.tsx')).OpenNode);
export const PodDetails = lazyComponent(async () => (await import('./PodDetail.tsx')).PodDetails);
