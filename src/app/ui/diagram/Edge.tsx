// The one family of arrows.
import { type ComponentProps, type ReactNode, useCallback, useLayoutEffect, useRef, useState } from 'react';
import { identityOf } from '#app/state/identity.ts';
import { type Box, type Curve, endAngle, endOf, pointAt, svgPath } from '#app/scenes/diagram/curve.ts';
import { type Route, connect } from '#app/scenes/diagram/edges.ts';
import { cx } from '../kit/classNames.ts';
import type { Span } from '#app/scenes/motion/motion.ts';
import { useProgress } from './useProgress.ts';
import { ON_TRIP_TICK, useStoryTripTime } from './useTripTime.ts';
import styles from './Edge.module.css';
import type { Highlight } from './subject.ts';
import { watchLayout } from './watch-layout.ts';

interface EdgeLook {
  /** `stale` is an outdated copy. Without a state the edge is grey, or in the colour of `workload`. */
  readonly state?: Highlight | 'stale' | undefined;
  readonly workload?: string | undefined;
  /** By default `now` ends in an arrowhead, `refused` in a cross, and the others in nothing. */
  readonly end?: 'arrow' | 'cross' | 'none' | undefined;
  readonly isDashed?: boolean | undefined;
  /** Sends a dot along the edge, again and again. */
  readonly isBusy?: boolean | undefined;
  readonly label?: string | undefined;
  readonly testId?: string | undefined;
}

const CROSS_RADIUS = 8;
const DEFAULT_ENDS: Readonly<Record<string, EdgeLook['end']>> = { now: 'arrow', refused: 'cross' };

/** An SVG that covers its positioned parent and holds edges. */
export function EdgeLayer({ className, ...rest }: ComponentProps<'svg'>): React.JSX.Element {
  return <svg aria-hidden="true" {...rest} className={cx(styles['layer'], className)} />;
}

/** The time that the dot of a busy edge takes along it. */
const BUSY_MS = 1_400;

function BusyDot({ path, scale }: { readonly path: string; readonly scale: number }): React.JSX.Element {
  const time = useStoryTripTime();
  const follow = useCallback(
    (dot: SVGElement | null) =>
      dot ? ON_TRIP_TICK[time]((timeMs) => void (dot.style.offsetDistance = `${((100 * timeMs) / BUSY_MS) % 100}%`)) : undefined,
    [time],
  );
  return <circle ref={follow} r={4.5 * scale} className={styles['dot']} style={{ offsetPath: `path('${path}')` }} />;
}

interface EdgeProps extends EdgeLook, Omit<ComponentProps<'g'>, 'end'> {
  readonly curve: Curve;
  /** Multiplies the line's width and the size of its end. */
  readonly scale?: number;
  /** Draws the edge from its start within this span of the clock, behind a dot. */
  readonly drawnIn?: Span | undefined;
  /** Without the dot, something else travels along the edge. */
  readonly hasDot?: boolean;
}

/** An edge along a given curve, inside an `EdgeLayer`. */
export function Edge(props: EdgeProps): React.JSX.Element {
  const { curve, state, workload, end = DEFAULT_ENDS[state ?? ''], isDashed, isBusy, label, testId, ...others } = props;
  const { scale = 1, drawnIn, hasDot = true, className, style, children, ...rest } = others;
  const path = svgPath(curve);
  const { x, y } = endOf(curve);
  const isDrawing = drawnIn !== undefined;
  const progress = useProgress(drawnIn);
  const atEnd = `translate(${x} ${y}) scale(${scale})`;
  return (
    <g
      {...rest}
      className={cx(styles['edge'], className)}
      ref={progress}
      style={{ ...style, '--scale': scale } as React.CSSProperties}
      data-state={state}
      data-identity={workload ? identityOf(workload) : undefined}
      data-dashed={isDashed || undefined}
      data-moving={isDrawing || undefined}
      data-testid={testId}
    >
      <path d={path} className={styles['shaft']} pathLength={isDrawing ? 1 : undefined} />
      {end === 'arrow' && !isDrawing && <path d="M1 0-9 5V-5Z" transform={`${atEnd} rotate(${endAngle(curve)})`} />}
      {end === 'cross' && !isDrawing && (
        // The cross stands before the card that the edge ends at, which may be drawn over it.
        <g transform={`${atEnd} rotate(${endAngle(curve)}) translate(${-CROSS_RADIUS}) rotate(${-endAngle(curve)})`}>
          <circle r={CROSS_RADIUS} />
          <path d="m-3-3 6 6m0-6-6 6" className={styles['cross']} />
        </g>
      )}
      {isBusy && !isDrawing && <BusyDot path={path} scale={scale} />}
      {isDrawing && hasDot && <circle r={4.5 * scale} className={styles['dot']} style={{ offsetPath: `path('${path}')` }} />}
      {label && (
        <text {...pointAt(curve, 0.5)} dy={-6}>
          {label}
        </text>
      )}
      {children}
    </g>
  );
}

export interface Link extends EdgeLook {
  /** The `anchor` of a card or row. A card's object key is its default anchor. */
  readonly from: string;
  readonly to: string;
  readonly route?: Route | undefined;
  readonly drawnIn?: EdgeProps['drawnIn'];
}

/** Returns the boxes of the anchors inside an element, in that element's own px. */
export function measureAnchors(layer: Element, parent: HTMLElement, wanted: ReadonlySet<string>): Readonly<Record<string, Box>> {
  const origin = layer.getBoundingClientRect();
  const scale = origin.width / layer.clientWidth || 1;
  const px = (length: number): number => Math.round((2 * length) / scale) / 2;
  const boxes: Record<string, Box> = {};
  for (const element of parent.querySelectorAll<HTMLElement>('[data-anchor]')) {
    const anchor = element.dataset['anchor'] ?? '';
    if (!wanted.has(anchor)) continue;
    const { x, y, width, height } = element.getBoundingClientRect();
    if (width > 0) boxes[anchor] = { x: px(x - origin.x), y: px(y - origin.y), width: px(width), height: px(height) };
  }
  return boxes;
}

interface EdgesProps {
  readonly links: readonly Link[];
  /** Draws things along the edges. `pathOf` returns the SVG path of the link between two anchors. */
  readonly children?: (pathOf: (from: string, to: string) => string | undefined) => ReactNode;
}

/** Connects the cards of a CSS layout. Its parent must be positioned and contain both ends; a link with a missing end is left out. */
export function Edges({ links, children }: EdgesProps): React.JSX.Element {
  const layer = useRef<SVGSVGElement>(null);
  const [boxes, setBoxes] = useState<Readonly<Record<string, Box>>>({});
  const anchors = links.flatMap(({ from, to }) => [from, to]).join('\n');
  useLayoutEffect(() => {
    const [svg, parent] = [layer.current, layer.current?.parentElement];
    if (!svg || !parent) return undefined;
    const wanted = new Set(anchors.split('\n'));
    const measure = (): void => {
      const next = measureAnchors(svg, parent, wanted);
      setBoxes((last) => (JSON.stringify(last) === JSON.stringify(next) ? last : next));
    };
    measure();
    return watchLayout(parent, measure);
  }, [anchors]);
  const pathOf = (from: string, to: string): string | undefined => {
    const [link, start, end] = [links.find((each) => each.from === from && each.to === to), boxes[from], boxes[to]];
    return link && start && end && svgPath(connect(start, end, link.route));
  };
  return (
    <>
      <EdgeLayer ref={layer}>
        {links.map(({ from, to, route, ...look }) => {
          const [start, end] = [boxes[from], boxes[to]];
          return start && end && <Edge key={`${from} ${to} ${look.label}`} {...look} curve={connect(start, end, route)} />;
        })}
      </EdgeLayer>
      {children?.(pathOf)}
    </>
  );
}
