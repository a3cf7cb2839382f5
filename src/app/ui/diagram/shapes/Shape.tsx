// The one outline of each kind, by which it is known in every view without its words.
import type { ReactNode, SVGAttributes } from 'react';
import { cx } from '../../kit/classNames.ts';
import { OBJECT_OUTLINES, type ObjectShapeProps } from './object-outlines.tsx';
import {
  CONTAINER_SIZE,
  ContainerOutline,
  ContentsOutline,
  POD_SIZE,
  PodOutline,
  type PodShapeProps,
  contentsSize,
} from './pod-outlines.tsx';
import styles from './Shape.module.css';

export type ShapeKind = 'pod' | 'podContents' | 'container' | keyof typeof OBJECT_OUTLINES;

export interface ShapeProps
  extends Omit<SVGAttributes<SVGSVGElement>, 'version' | 'width' | 'height' | 'fill'>, PodShapeProps, ObjectShapeProps {
  readonly kind: ShapeKind;
  /** The size in px. A Service and a policy fill it, and other shapes keep their proportions. Without it, a style sheet sets the size. */
  readonly width?: number | undefined;
  readonly height?: number | undefined;
}

/** Draws a kind in the identity colour of what is around it. */
export function Shape(props: ShapeProps): React.JSX.Element {
  const { look, containers, readyContainers, version, isAssumed, hasSharedFolder, ...others } = props;
  const { kind, width, height, className, isOpen, isAbsent, files, signs, fill, ...rest } = others;

  const svg = (size: { readonly width: number; readonly height: number }, content: ReactNode): React.JSX.Element => (
    <svg
      className={cx(styles['shape'], className)}
      viewBox={`0 0 ${size.width} ${size.height}`}
      width={width}
      height={height}
      data-outline={kind}
      data-outline-look={look}
      data-absent={isAbsent || undefined}
      aria-hidden
      {...rest}
    >
      {content}
    </svg>
  );

  const pod = { look, containers, readyContainers, version, isAssumed, hasSharedFolder };
  if (kind === 'pod') return svg(POD_SIZE, <PodOutline {...pod} />);
  if (kind === 'podContents') return svg(contentsSize(containers), <ContentsOutline {...pod} />);
  if (kind === 'container') return svg(CONTAINER_SIZE, <ContainerOutline look={look} version={version} />);

  const outline = OBJECT_OUTLINES[kind];
  const isStretched = 'stretches' in outline && width !== undefined && height !== undefined;
  const size = isStretched ? { width, height } : outline.size;
  return svg(size, outline.draw({ ...size, isOpen, isStretched, files, signs, fill }));
}
