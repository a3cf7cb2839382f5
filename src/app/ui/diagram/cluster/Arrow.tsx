// An arrow of the Cluster picture, and the label that says in a few words what it stands for.
import { type HTMLAttributes, type SVGAttributes, useId } from 'react';
import type { PlacedLabel } from '#app/scenes/cluster/call-layout.ts';
import styles from './Arrow.module.css';
import { boxStyle } from './context.ts';

/** `soft` is for what happened earlier. */
type Tone = 'now' | 'good' | 'warn' | 'bad' | 'soft' | 'identity';

interface ArrowProps extends SVGAttributes<SVGPathElement> {
  /** SVG path data. The tip of the head lies at its end. */
  readonly path: string;
  readonly tone?: Tone;
  /** It is a message to or from the API server, and so a double line like the cable that it lies on. */
  readonly isCable?: boolean;
}

/** Draws an arrow in an `svg` element. Further attributes, such as a test id, go to its line. */
export function Arrow({ path, tone = 'now', isCable = false, ...attributes }: ArrowProps): React.JSX.Element {
  const head = useId();
  const headPx = isCable ? 11 : 13;
  return (
    <g className={styles['arrow']} data-tone={tone} data-cable={isCable || undefined}>
      <marker
        id={head}
        viewBox="0 0 12 12"
        refX="9"
        refY="6"
        markerWidth={headPx}
        markerHeight={headPx}
        markerUnits="userSpaceOnUse"
        orient="auto"
      >
        <path d="M0 0 12 6 0 12Z" />
      </marker>
      <path d={path} className={styles['halo']} />
      {isCable && <path d={path} className={styles['sheath']} />}
      <path d={path} className={styles['line']} markerEnd={`url(#${head})`} {...attributes} />
    </g>
  );
}

interface ArrowLabelProps extends HTMLAttributes<HTMLElement> {
  readonly label: PlacedLabel;
  readonly tone?: Tone;
  /** The arrow's place among the legs of a call. */
  readonly number?: number | undefined;
}

export function ArrowLabel({ label: { box, fontPx }, tone = 'now', number, children, ...attributes }: ArrowLabelProps): React.JSX.Element {
  return (
    <span className={styles['label']} style={{ ...boxStyle(box), fontSize: fontPx }} data-tone={tone} {...attributes}>
      {number !== undefined && <i>{number}</i>}
      {children}
    </span>
  );
}
