// The figures of the parts that act. Each is a disc with a sign, so that an actor is never taken for an object.
import type { SVGAttributes } from 'react';
import { cx } from '../../kit/classNames.ts';
import styles from './ActorFigure.module.css';

const ring = (radius: number): string => `M12 ${12 - radius}a${radius} ${radius} 0 1 0 .01 0Z`;

/** Path data on a grid of 24 by 24. */
const SIGNS = {
  // A door
  apiServer: 'M6.5 19.5v-9a5.5 5.5 0 0 1 11 0v9ZM14 13.5v1',
  // A cabinet with drawers
  etcd: 'M6 5h12v14H6ZM6 12h12M10.5 8.5h3M10.5 15.5h3',
  // A loop
  controllers: 'M5.5 11A6.6 6.6 0 0 1 17.5 8.3M18 4.5v4h-4M18.5 13A6.6 6.6 0 0 1 6.5 15.7M6 19.5v-4h4',
  // A fork in the road
  scheduler: 'M12 20v-7L6 6m6 7 6-7M6 10.5V6h4.5M18 10.5V6h-4.5',
  // A ship's wheel
  kubelet: `${ring(5.5)}M12 3.5v17M4.6 7.75l14.8 8.5M4.6 16.25l14.8-8.5`,
  // A processor
  kernel: 'M7 7h10v10H7ZM10 4v3m4-3v3m-4 10v3m4-3v3M4 10h3m-3 4h3m10-4h3m-3 4h3',
  // A container
  runtime: 'M4.5 7h15v10h-15ZM8.5 10v4M12 10v4M15.5 10v4',
  // A prompt
  client: 'm6 8 4 4-4 4m6.5 0H18',
} as const;

export type ActorKind = keyof typeof SIGNS;

interface ActorFigureProps extends SVGAttributes<SVGSVGElement> {
  readonly kind: ActorKind;
  /** `absent`: it has not been installed, or its machine has no power. */
  readonly state?: 'idle' | 'acting' | 'stopped' | 'absent' | undefined;
}

export function ActorFigure({ kind, state = 'idle', className, ...rest }: ActorFigureProps): React.JSX.Element {
  return (
    <svg
      className={cx(styles['figure'], className)}
      viewBox="-4 -4 32 32"
      data-figure={kind}
      data-figure-state={state}
      aria-hidden
      {...rest}
    >
      {state === 'acting' && <circle className={styles['glow']} cx="12" cy="12" r="20" />}
      <circle className={styles['disc']} cx="12" cy="12" r="15" />
      <path d={SIGNS[kind]} />
      {state === 'stopped' && <path className={styles['strike']} d="M1 23 23 1" />}
    </svg>
  );
}
