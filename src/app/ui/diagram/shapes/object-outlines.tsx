// The outlines of the kinds other than pods. Each is drawn in its own units, with the parts that Shape.module.css names.
import type { ReactNode } from 'react';
import { FUNNEL_PX } from '#app/scenes/diagram/shape-sizes.ts';
import styles from './Shape.module.css';

export interface ObjectShapeProps {
  /** A permission's barrier is raised, or a policy's fence has a gap. */
  readonly isOpen?: boolean | undefined;
  /** The object is wanted or referred to, but is not there. */
  readonly isAbsent?: boolean | undefined;
  /** The number of files on a volume. */
  readonly files?: number | undefined;
  /** The identity colour of each rule of an Ingress; undefined for a rule that leads nowhere. */
  readonly signs?: readonly (number | undefined)[] | undefined;
  /** The used share of a quota, from 0 to 1. */
  readonly fill?: number | undefined;
}

interface Drawing extends ObjectShapeProps {
  readonly width: number;
  readonly height: number;
  readonly isStretched: boolean;
}

const FUNNEL_HALF_WIDTH_PX = 16;
const FENCE_GAP_PX = 26;
const SIGN_PATHS = ['M30 3h20l8 7-8 7H30Z', 'M30 19H10l-8 7 8 7h20Z', 'M30 35h17l8 6.5-8 6.5H30Z'] as const;
const SHEET = 'M2 2h26l12 12v36H2Z';
/** A claim is a ticket with a small volume on it. */
const CLAIM_MARK = 'M25 13a9 3 0 0 1 18 0v14a9 3 0 0 1-18 0ZM25 13a9 3 0 0 0 18 0';

const body = (d: string): ReactNode => <path className={styles['body']} d={d} />;
const lines = (d: string): ReactNode => <path className={styles['lines']} d={d} />;
const solid = (d: string): ReactNode => <path className={styles['solid']} d={d} />;
const circle = (x: number, y: number, radius: number): string => `M${x} ${y - radius}a${radius} ${radius} 0 1 0 .01 0Z`;

function service({ width, height }: Drawing): ReactNode {
  const top = height - FUNNEL_PX;
  const halfWidth = Math.min(FUNNEL_HALF_WIDTH_PX, width / 3);
  return (
    <>
      {solid(`M${width / 2 - halfWidth} ${top - 1}h${2 * halfWidth}L${width / 2} ${height}Z`)}
      <rect className={styles['tinted']} x={1} y={1} width={width - 2} height={top - 2} rx={4} />
    </>
  );
}

function ingress({ signs = [0, 1] }: Drawing): ReactNode {
  return (
    <>
      {SIGN_PATHS.slice(0, signs.length).map((d, index) => (
        <path key={d} className={styles['sign']} d={d} data-identity={signs[index]} />
      ))}
      <path className={styles['post']} d="M30 2v54" />
    </>
  );
}

function volume({ files = 0 }: Drawing): ReactNode {
  const lefts = files > 1 ? [11, 28] : files === 1 ? [19.5] : [];
  return (
    <>
      {body('M2 10v32a24 8 0 0 0 48 0V10Z')}
      <ellipse className={styles['tinted']} cx={26} cy={10} rx={24} ry={8} />
      {lefts.length > 0 && solid(lefts.map((x) => `M${x} 24h8l5 5v14h-13Z`).join(''))}
    </>
  );
}

function permission({ isOpen = true }: Drawing): ReactNode {
  return (
    <>
      <path className={styles['barrier']} d={isOpen ? 'M6 24 38 4' : 'M6 24h48'} data-open={isOpen || undefined} />
      <path className={styles['post']} d="M6 17v33M54 17v33" />
    </>
  );
}

/** A stretched fence stands around something that another shape draws. */
function policy({ width, height, isOpen, isStretched }: Drawing): ReactNode {
  const gap = isOpen ? Math.min(FENCE_GAP_PX, width / 3) : 0;
  return (
    <>
      <path className={styles['fence']} d={`M${(width + gap) / 2} 2H${width - 2}V${height - 2}H2V2H${(width - gap) / 2}`} />
      {!isStretched && <rect className={styles['solid']} x={14} y={14} width={36} height={20} rx={10} />}
    </>
  );
}

function quota({ fill = 0.6 }: Drawing): ReactNode {
  const level = 36 * Math.min(1, fill);
  return (
    <>
      {body('M9 3v47h26V3')}
      <rect className={styles['solid']} x={12} y={47 - level} width={20} height={level} />
      <path className={styles['barrier']} d="M2 10h40" />
    </>
  );
}

export const OBJECT_OUTLINES = {
  /** A pod that has no node, and so is only stored. */
  record: {
    size: { width: 64, height: 44 },
    draw: (): ReactNode => (
      <>
        {body('M2 2h47l13 13v27H2Z')}
        <rect className={styles['lines']} x={9} y={16} width={24} height={15} rx={7.5} />
        {lines('M40 20h14M40 28h14')}
      </>
    ),
  },
  service: { size: { width: 64, height: 40 }, stretches: true, draw: service },
  ingress: { size: { width: 60, height: 58 }, draw: ingress },
  volume: { size: { width: 52, height: 52 }, draw: volume },
  /** A directory of a node. */
  directory: {
    size: { width: 56, height: 46 },
    draw: (): ReactNode => (
      <>
        {body('M2 3h19l6 7h27v34H2Z')}
        {lines('M2 17h52')}
      </>
    ),
  },
  claim: {
    size: { width: 68, height: 40 },
    draw: (): ReactNode => (
      <>
        {body('M2 2h64v11a7 7 0 0 0 0 14v11H2V27a7 7 0 0 0 0-14Z')}
        {lines(CLAIM_MARK)}
      </>
    ),
  },
  configMap: {
    size: { width: 42, height: 52 },
    draw: (): ReactNode => (
      <>
        {body(SHEET)}
        {lines('M10 22h22M10 31h22M10 40h13')}
      </>
    ),
  },
  secret: {
    size: { width: 42, height: 52 },
    draw: (): ReactNode => (
      <>
        {body(SHEET)}
        {solid([11, 21, 31].map((x) => circle(x, 31, 3.6)).join(''))}
      </>
    ),
  },
  identity: {
    size: { width: 40, height: 54 },
    draw: (): ReactNode => (
      <>
        <rect className={styles['body']} x={2} y={9} width={36} height={43} rx={5} />
        {body('M15 2h10v10H15Z')}
        {solid(`${circle(20, 25, 6)}M9 45a11 10 0 0 1 22 0Z`)}
      </>
    ),
  },
  permission: { size: { width: 60, height: 52 }, draw: permission },
  /** Two links of a chain. */
  binding: {
    size: { width: 60, height: 28 },
    draw: (): ReactNode => (
      <>
        <rect className={styles['body']} x={2} y={4} width={25} height={20} rx={8} />
        <rect className={styles['body']} x={33} y={4} width={25} height={20} rx={8} />
        <path className={styles['post']} d="M18 14h24" />
      </>
    ),
  },
  policy: { size: { width: 64, height: 48 }, stretches: true, draw: policy },
  quota: { size: { width: 44, height: 52 }, draw: quota },
  /** An open directory of names. */
  dns: {
    size: { width: 60, height: 42 },
    draw: (): ReactNode => (
      <>
        {body('M30 7C22 1 10 1 2 4v32c8-3 20-3 28 4 8-7 20-7 28-4V4c-8-3-20-3-28 3Z')}
        {lines('M30 7v33M9 14h14M9 23h14M37 14h14M37 23h14')}
      </>
    ),
  },
} as const;
