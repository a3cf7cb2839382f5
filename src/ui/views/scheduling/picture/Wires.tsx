// Draws lines from the pending pod to the pods that it has affinity to and to the chosen node, by measuring the rendered cards.
import { useEffect, useRef, useState } from 'react';
import { workloadOf } from '../../../../base/workload.ts';
import type { FoundAttempt } from '../../../../protocol/index.ts';
import { identityOf } from '../../../../state/identity.ts';
import type { SceneNode } from '../../../../view/scheduling/scene.ts';
import styles from './Picture.module.css';

/** SVG path data; empty where there is nothing to draw. */
interface Paths {
  readonly seeks: string;
  readonly arrow: string;
  readonly route: string;
}

function measure(overlay: HTMLElement): Paths {
  const origin = overlay.getBoundingClientRect();
  const boxes = (selector: string): readonly { x: number; top: number; bottom: number }[] =>
    [...(overlay.parentElement?.querySelectorAll(selector) ?? [])].map((element) => {
      const { left, width, top, bottom } = element.getBoundingClientRect();
      return { x: left + width / 2 - origin.left, top: top - origin.top, bottom: bottom - origin.top };
    });
  const [pod] = boxes('[data-testid=decision-pod]');
  // The arrow ends above the region's heading instead of crossing it.
  const [region] = boxes('[data-regions] > :has([data-verdict=chosen])');
  const [winner] = boxes('[data-verdict=chosen]').map((card) => ({ ...card, top: (region ?? card).top }));
  const [block] = boxes('[data-verdict=chosen] [data-incoming]');
  const curve = ({ x, top }: { x: number; top: number }): string =>
    pod ? `M${pod.x} ${pod.bottom}C${pod.x} ${pod.bottom + 16} ${x} ${pod.bottom} ${x} ${top}` : '';
  return {
    seeks: winner ? '' : boxes('[data-relation=near]').map(curve).join(''),
    arrow: winner ? `${curve(winner)}m-6 -7l6 7l6 -7` : '',
    route: winner ? curve(winner) + (block ? `L${block.x} ${(block.top + block.bottom) / 2}` : '') : '',
  };
}

export function Wires({ pod, scene }: Pick<FoundAttempt, 'pod'> & { readonly scene: readonly SceneNode[] }): React.JSX.Element {
  const overlay = useRef<HTMLDivElement>(null);
  const [paths, setPaths] = useState<Paths>();
  useEffect(() => {
    const element = overlay.current;
    if (!element) return undefined;
    // No initial measurement is needed, because a ResizeObserver fires once when it starts.
    const observer = new ResizeObserver(() => setPaths(measure(element)));
    observer.observe(element);
    return () => observer.disconnect();
  }, [scene]);
  return (
    <div ref={overlay} className={styles['wires']} aria-hidden>
      <svg>
        <path d={paths?.seeks} data-seeks />
        <path d={paths?.arrow} />
      </svg>
      {paths?.route && (
        <span className={styles['traveller']} data-identity={identityOf(workloadOf(pod))} style={{ offsetPath: `path('${paths.route}')` }}>
          {pod.metadata.name}
        </span>
      )}
    </div>
  );
}
