// The standing lines of the picture, and the dots of the requests that keep coming.
import type { ReactNode } from 'react';
import type { TracedRequest } from '#protocol/index.ts';
import { CORNER_PX, pathText, routeText } from '#app/scenes/cluster/lines.ts';
import type { Router } from '#app/scenes/cluster/router.ts';
import { tripsOf } from '#app/scenes/cluster/traffic.ts';
import { type Wire, cablesOf } from '#app/scenes/cluster/wires.ts';
import { dotCounts } from '#app/scenes/traffic/dots.ts';
import { Dots, useMotion } from '../Dots.tsx';
import styles from './Cluster.module.css';
import { ORIGIN, boxStyle, useDrawing } from './context.ts';
import { StandingWires } from './StandingWires.tsx';

function TrafficDots({ router }: { readonly router: Router }): ReactNode {
  const { scene } = useDrawing();
  const motion = useMotion();
  const sources = scene.traffic.map((traffic) => ({ key: '', rate: traffic.rate, requests: tripsOf(traffic, scene) }));
  const counts = dotCounts(sources);
  const pathOf = ({ route }: TracedRequest): string => routeText(router.through(route));

  return sources.map(({ requests }, index) => (
    <Dots key={index} requests={requests} count={counts[index] ?? 0} pathOf={pathOf} motion={motion} />
  ));
}

interface ConnectionsProps {
  readonly router: Router;
  readonly wires: readonly Wire[];
  /** The legs of a call stand out, so the other visitors' lines are paler. */
  readonly stepsBack: boolean;
}

export function Connections({ router, wires, stepsBack }: ConnectionsProps): React.JSX.Element {
  const { scene, layout } = useDrawing();
  const cables = cablesOf(scene, layout, router)
    .map((line) => pathText(line, CORNER_PX.square))
    .join('');

  return (
    <>
      <svg className={styles['lines']} style={boxStyle(ORIGIN)} data-steps-back={stepsBack || undefined} aria-hidden>
        <g className={styles['cables']}>
          <path d={cables} />
          <path d={cables} />
        </g>
        <StandingWires wires={wires} />
      </svg>
      <div className={styles['dots']}>
        <TrafficDots router={router} />
      </div>
    </>
  );
}
