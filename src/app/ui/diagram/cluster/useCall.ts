// Lays out the call of the last request, in the page's language.
import { useMemo } from 'react';
import { layOutCall } from '#app/scenes/cluster/call-layout.ts';
import { callOf } from '#app/scenes/cluster/call-legs.ts';
import { obstaclesOf } from '#app/scenes/cluster/label-placement.ts';
import type { ClusterLayout } from '#app/scenes/cluster/layout.ts';
import { Router } from '#app/scenes/cluster/router.ts';
import type { ClusterScene } from '#app/scenes/cluster/scene.ts';
import { type Wire, wiresBeside, wiresOf } from '#app/scenes/cluster/wires.ts';
import type { DrawnCall } from './Call.tsx';
import { useFailureText } from './Request.tsx';
import { useClusterText } from './texts.ts';

export interface RoutedPicture {
  readonly scene: ClusterScene;
  readonly layout: ClusterLayout;
  readonly router: Router;
  readonly wires: readonly Wire[];
}

const routedLayouts = new WeakMap<ClusterLayout, RoutedPicture>();

/** Finds the lines of a layout once. */
export function routed({ scene, layout }: Pick<RoutedPicture, 'scene' | 'layout'>): RoutedPicture {
  const known = routedLayouts.get(layout);
  if (known) return known;

  const router = new Router(scene, layout);
  const picture = { scene, layout, router, wires: wiresOf(scene, layout, router) };
  routedLayouts.set(layout, picture);
  return picture;
}

interface CallInPicture extends DrawnCall {
  /** The standing connections that are drawn beside it. */
  readonly wires: readonly Wire[];
  /** The ids of the parts that it has reached. None if it is outdated. */
  readonly passed: readonly string[];
}

export function useCall(
  { scene, layout, router, wires }: RoutedPicture,
  showsCauses: boolean,
  isHidden: boolean,
): CallInPicture | undefined {
  const t = useClusterText();
  const failureText = useFailureText();

  return useMemo(() => {
    const call = isHidden ? undefined : callOf(scene, router, { t, failureText, showsCauses });
    if (!call) return undefined;

    const kept = wiresBeside(call, wires);
    const passed = call.request.isOutdated ? [] : call.legs.flatMap(({ from, to, stoppedAt }) => (to && !stoppedAt ? [from, to] : from));
    return {
      call,
      passed,
      wires: kept,
      placed: layOutCall(call, layout, router, obstaclesOf({ scene, layout, t }, kept), scene.backRowPx),
    };
  }, [scene, layout, router, wires, showsCauses, isHidden, t, failureText]);
}
