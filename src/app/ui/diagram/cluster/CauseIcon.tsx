// The figures of the parts that act.
import type { CauseActor } from '#protocol/cluster-cause.ts';

const ring = (radius: number): string => `M12 ${12 - radius}a${radius} ${radius} 0 1 0 .01 0Z`;
const LOOP = 'M5.5 11A6.6 6.6 0 0 1 17.5 8.3M18 4.5v4h-4M18.5 13A6.6 6.6 0 0 1 6.5 15.7M6 19.5v-4h4';
const CRATE = 'm12 4 7 4v8l-7 4-7-4V8Zm-7 4 7 4 7-4m-7 4v8';
const SHIELD = 'M12 4 5.5 6.5v5c0 4 2.7 7 6.5 8.5 3.8-1.5 6.5-4.5 6.5-8.5v-5Z';

/** Path data on a grid of 24 by 24. */
const OUTLINES: Readonly<Record<CauseActor['type'], string>> = {
  // A ship's wheel
  kubelet: `${ring(5.5)}M12 3.5v17M4.6 7.75l14.8 8.5M4.6 16.25l14.8-8.5`,
  // A processor
  kernel: 'M7 7h10v10H7ZM10 4v3m4-3v3m-4 10v3m4-3v3M4 10h3m-3 4h3m10-4h3m-3 4h3',
  runtime: CRATE,
  docker: CRATE,
  controller: LOOP,
  operator: LOOP,
  // A fork in the road
  scheduler: 'M12 20v-7L6 6m6 7 6-7M6 10.5V6h4.5M18 10.5V6h-4.5',
  // A dial
  autoscaler: 'M5.5 17a7.5 7.5 0 1 1 13 0M12 14l3.5-4.5',
  // A no-entry sign
  quota: `${ring(7.5)}M8.5 12h7`,
  budget: SHIELD,
  podSecurity: SHIELD,
  apiServer: SHIELD,
  // A prompt
  client: 'm6 8 4 4-4 4m6.5 0H18',
};

export function CauseIcon({ type }: { readonly type: CauseActor['type'] }): React.JSX.Element {
  return (
    <svg viewBox="-3 -3 30 30" aria-hidden>
      <circle cx="12" cy="12" r="15" />
      <path d={OUTLINES[type]} />
    </svg>
  );
}
