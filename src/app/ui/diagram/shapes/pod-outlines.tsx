// A pod is a capsule around its containers. A container's colour and mark tell its version.
import type { ReactNode } from 'react';
import type { PodLook } from '#app/scenes/diagram/pods.ts';
import styles from './Shape.module.css';
import { versionColor, versionMark } from './versions.ts';

export interface PodShapeProps {
  readonly look?: PodLook | undefined;
  readonly containers?: number | undefined;
  /** By default all containers of a ready pod are ready, and none of any other. */
  readonly readyContainers?: number | undefined;
  /** The place of its revision among those of its workload, from 0. See `versionOf`. */
  readonly version?: number | undefined;
  /** It runs only by assumption. */
  readonly isAssumed?: boolean | undefined;
  readonly hasSharedFolder?: boolean | undefined;
}

export const POD_SIZE = { width: 100, height: 56 };
export const CONTAINER_SIZE = { width: 76, height: 56 };

/** The size of each container in a pod that has one, two, and more of them. */
const CONTAINER_SIZES = [
  { width: 42, height: 30 },
  { width: 33, height: 26 },
  { width: 23, height: 22 },
] as const;
const CONTAINER_GAP = 4;

/** The marks are drawn around the origin, in a square of 20 units. The first version has ribs. */
const RIBS = 'M-9-8v16M-3-8v16M3-8v16M9-8v16';
const END_MARKS: Readonly<Partial<Record<PodLook, string>>> = { failed: 'm-7-7 14 14m0-14-14 14', finished: 'm-8 0 5.5 6L8-7' };

/** A folder on the capsule's lower edge, and a line to it from the container at each side. */
const SHARED_FOLDER = { outline: 'M40 43h8l2.5 3H60v12H40Z', lines: 'M30 41v9h10M70 41v9H60' };

interface CrateProps {
  readonly centre: { readonly x: number; readonly y: number };
  readonly size: { readonly width: number; readonly height: number };
  readonly look: PodLook;
  readonly isReady: boolean;
  readonly version: number;
}

function Crate({ centre, size: { width, height }, look, isReady, version }: CrateProps): React.JSX.Element {
  const endMark = isReady ? undefined : END_MARKS[look];
  const mark = versionMark(version);
  const scale = Math.min(height / 30, width / 32);

  return (
    <g
      className={styles['crate']}
      transform={`translate(${centre.x} ${centre.y})`}
      data-ready={isReady || undefined}
      data-version-color={versionColor(version)}
    >
      <rect x={-width / 2} y={-height / 2} width={width} height={height} rx={3} />
      <path d={endMark ?? mark ?? RIBS} transform={`scale(${scale.toFixed(2)})`} data-mark={endMark ? 'end' : mark ? 'version' : 'ribs'} />
    </g>
  );
}

const drawnCount = (containers = 1): number => Math.min(Math.max(1, containers), CONTAINER_SIZES.length);

function Crates(props: PodShapeProps & Pick<CrateProps, 'centre' | 'size'>): ReactNode {
  const { centre, size, look = 'ready', containers, readyContainers = 0, version = 0 } = props;
  const count = look === 'ghost' ? 0 : drawnCount(containers);
  const step = size.width + CONTAINER_GAP;

  // A pod that is not ready has at least one container that shows why.
  const mayHaveReady = look === 'notReady' || look === 'failed';
  const readyCount = look === 'ready' ? count : mayHaveReady ? Math.min(readyContainers, count - 1) : 0;

  return Array.from({ length: count }, (_, index) => {
    const x = centre.x + (index - (count - 1) / 2) * step;
    return <Crate key={index} centre={{ ...centre, x }} size={size} look={look} isReady={index < readyCount} version={version} />;
  });
}

const QUESTION_MARK = 'M-4.5-3.5a4.5 4.5 0 1 1 6.5 4c-1.4.8-2 1.4-2 2.5M0 7.5v.1';

/** A grey disc with a question mark. Only a success is ever assumed, so no other look has it. */
function AssumedMark({ look = 'ready', isAssumed, x, y }: PodShapeProps & CrateProps['centre']): ReactNode {
  if (!isAssumed || (look !== 'ready' && look !== 'finished')) return undefined;
  return (
    <g className={styles['assumed']} transform={`translate(${x} ${y})`} data-testid="pod-assumed">
      <ellipse rx={14} ry={14} />
      <path d={QUESTION_MARK} />
    </g>
  );
}

export function PodOutline(props: PodShapeProps): ReactNode {
  const size = CONTAINER_SIZES[drawnCount(props.containers) - 1] ?? CONTAINER_SIZES[0];
  return (
    <>
      <rect className={styles['capsule']} x={1.5} y={1.5} width={97} height={53} rx={26.5} />
      <Crates {...props} centre={{ x: POD_SIZE.width / 2, y: POD_SIZE.height / 2 }} size={size} />
      <AssumedMark {...props} x={POD_SIZE.width - 13} y={13} />
      {props.hasSharedFolder && (
        <g className={styles['sharedFolder']} data-testid="shared-folder">
          <path d={SHARED_FOLDER.lines} />
          <path className={styles['tinted']} d={SHARED_FOLDER.outline} />
        </g>
      )}
    </>
  );
}

export function contentsSize(containers: number | undefined): CrateProps['size'] {
  const [{ width, height }] = CONTAINER_SIZES;
  return { width: drawnCount(containers) * (width + CONTAINER_GAP), height: height + CONTAINER_GAP };
}

/** The containers of a pod whose capsule is a box of the view, such as a block that has the size of its request. */
export function ContentsOutline(props: PodShapeProps): React.JSX.Element {
  const { width, height } = contentsSize(props.containers);
  return (
    <>
      <Crates {...props} centre={{ x: width / 2, y: height / 2 }} size={CONTAINER_SIZES[0]} />
      <AssumedMark {...props} x={width - 6} y={10} />
    </>
  );
}

/** A container without a pod, as Docker runs it. */
export function ContainerOutline({ look = 'ready', version = 0 }: Pick<PodShapeProps, 'look' | 'version'>): React.JSX.Element {
  const centre = { x: CONTAINER_SIZE.width / 2, y: CONTAINER_SIZE.height / 2 };
  return <Crate centre={centre} size={{ width: 72, height: 52 }} look={look} isReady={look === 'ready'} version={version} />;
}
