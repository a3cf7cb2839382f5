// Lays out the call of the last request, in the page's language.
import { useMemo } from 'react';
import { layOutCall } from '#app/scenes/cluster/call-layout.ts';
import { callOf } from '#app/scenes/cluster/call-legs.ts';
import { obstaclesOf } from '#app/scenes/cluster/call-obstacles.ts';
import type { ClusterLayout } from '#app/scenes/cluster/layout.ts';
import type { Paths } from '#app/scenes/cluster/paths.ts';
import type { ClusterScene } from '#app/scenes/cluster/scene.ts';
import { type Wire, wiresBeside } from '#app/scenes/cluster/wires.ts';
import type { DrawnCall } from './Call.tsx';
import { useFailureText } from './Request.tsx';
import { useClusterText } from './texts.ts';

interface Picture {
  readonly scene: ClusterScene;
  readonly layout: ClusterLayout;
  readonly paths: Paths;
  readonly wires: readonly Wire[];
  readonly showsCauses: boolean;
}

interface CallInPicture extends DrawnCall {
  /** The standing connections that are drawn beside it. */
  readonly wires: readonly Wire[];
  /** The ids of the parts that it has reached. None if it is outdated. */
  readonly passed: readonly string[];
}

export function useCall({ scene, layout, paths, wires, showsCauses }: Picture): CallInPicture | undefined {
  const t = useClusterText();
  const failureText = useFailureText();

  return useMemo(() => {
    const call = callOf(scene, paths, { t, failureText, showsCauses });
    if (!call) return undefined;

    const kept = wiresBeside(call, wires);
    const passed = call.request.isOutdated ? [] : call.legs.flatMap(({ from, to, stoppedAt }) => (to && !stoppedAt ? [from, to] : from));
    return { call, passed, wires: kept, placed: layOutCall(call, layout, paths, obstaclesOf(scene, layout, kept, t)) };
  }, [scene, layout, paths, wires, showsCauses, t, failureText]);
}
