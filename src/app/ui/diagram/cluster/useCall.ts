// Lays out the call of the last request, in the page's language.
import { useMemo } from 'react';
import { layOutCall } from '#app/scenes/cluster/call-layout.ts';
import { callOf } from '#app/scenes/cluster/call-legs.ts';
import { obstaclesOf } from '#app/scenes/cluster/call-obstacles.ts';
import type { ClusterLayout } from '#app/scenes/cluster/layout.ts';
import type { Paths } from '#app/scenes/cluster/paths.ts';
import type { ClusterScene } from '#app/scenes/cluster/scene.ts';
import { type Tile, podKeysOf } from '#app/scenes/cluster/tiles.ts';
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
  /** The ids of the tiles among them. */
  readonly tiles: readonly string[];
}

export function useCall({ scene, layout, paths, wires, showsCauses }: Picture, isHidden: boolean): CallInPicture | undefined {
  const t = useClusterText();
  const failureText = useFailureText();

  return useMemo(() => {
    const call = isHidden ? undefined : callOf(scene, paths, { t, failureText, showsCauses });
    if (!call) return undefined;

    const kept = wiresBeside(call, wires);
    const passed = call.request.isOutdated ? [] : call.legs.flatMap(({ from, to, stoppedAt }) => (to && !stoppedAt ? [from, to] : from));
    const isPassed = (tile: Tile): boolean => [tile.id, ...podKeysOf(tile).map((key) => `pods/${key}`)].some((id) => passed.includes(id));
    const tiles = scene.machines.flatMap((machine) => machine.tiles.filter(isPassed)).map(({ id }) => id);
    return { call, passed, tiles, wires: kept, placed: layOutCall(call, layout, paths, obstaclesOf(scene, layout, kept, t)) };
  }, [scene, layout, paths, wires, showsCauses, isHidden, t, failureText]);
}
