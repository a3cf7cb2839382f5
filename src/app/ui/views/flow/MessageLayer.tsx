import { useReactFlowStoreApi } from '@xyflow/react';
import { useEffect, useRef } from 'react';
import type { Mark, MarkStore } from '#app/scenes/mark-store.ts';
import { lengthOf } from '#app/scenes/diagram/curve.ts';
import type { Curve } from '#app/scenes/diagram/curve.ts';
import type { Scene } from '#app/scenes/flow/scene.ts';
import { curveBetween } from '#app/scenes/flow/routes.ts';
import { useWorld } from '#app/state/store.ts';
import type { Flight } from '#app/state/store.ts';
import { usePreferences } from '../../kit/preferences.ts';
import { READABLE_MS } from './BeatMessages.tsx';
import { drawTravel, paletteOf } from './drawMessage.ts';
import type { Palette } from './drawMessage.ts';
import { marksOf } from './focus.ts';
import styles from './Stage.module.css';

interface Hop {
  readonly mark: Mark;
  readonly curve: Curve;
  readonly startedMs: number;
  readonly ms: number;
  readonly beatMs: number;
}

const HOP_MIN_MS = 220;
const HOP_MAX_MS = 450;
const LENGTH_OF_MAX = 700;
const PULSE_MS = 150;
/** Beats shorter than STREAK_MS draw only a streak, and those shorter than NOTHING_MS only update counts. */
const STREAK_MS = 60;
const NOTHING_MS = 12;

/** Returns a hop's duration: 220 to 450 ms depending on its length, limited by the beat. */
function hopMs(curve: Curve, beatMs: number): number {
  const natural = HOP_MIN_MS + (HOP_MAX_MS - HOP_MIN_MS) * Math.min(1, lengthOf(curve) / LENGTH_OF_MAX);
  return Math.min(natural, Math.max(40, beatMs - PULSE_MS));
}

/** Returns the routes of a beat's messages. */
function hopsOf(flight: Flight, marks: MarkStore, scene: Scene): readonly Hop[] {
  const { startedMs, durationMs: beatMs } = flight;
  return marksOf(flight, marks).flatMap((mark): readonly Hop[] => {
    const curve = curveBetween(scene, mark.from, mark.to);
    return curve ? [{ mark, curve, startedMs, ms: hopMs(curve, beatMs), beatMs }] : [];
  });
}

/**
 * Draws messages in flight on a click-through canvas over the stage, only while something moves. With reduced motion nothing moves, but the
 * line and its ends are still highlighted. A started animation always finishes, even if others follow.
 */
export function MessageLayer({ scene }: { readonly scene: Scene }): React.JSX.Element {
  const canvas = useRef<HTMLCanvasElement>(null);
  const travelling = useRef<readonly Hop[]>([]);
  const { viewportStore } = useReactFlowStoreApi();
  const flight = useWorld((state) => (state.story ? undefined : (state.passing ?? state.flight)));
  const marks = useWorld((state) => state.marks);
  const theme = usePreferences((state) => state.theme);
  useEffect(() => {
    const context = canvas.current?.getContext('2d');
    if (!context) return undefined;
    if (!flight || flight.durationMs < NOTHING_MS || matchMedia('(prefers-reduced-motion: reduce)').matches) {
      travelling.current = [];
      clear(context);
      return undefined;
    }
    const ink = paletteOf(context.canvas);
    travelling.current = [...travelling.current.filter((hop) => hop.startedMs < flight.startedMs), ...hopsOf(flight, marks, scene)];
    let frame = requestAnimationFrame(function draw(nowMs) {
      travelling.current = travelling.current.filter(({ startedMs, ms }) => nowMs < startedMs + ms + PULSE_MS);
      drawAll(context, travelling.current, nowMs, viewportStore.getState().transform, ink);
      if (travelling.current.length > 0) frame = requestAnimationFrame(draw);
    });
    return () => cancelAnimationFrame(frame);
  }, [flight, marks, scene, viewportStore, theme]);
  return <canvas ref={canvas} className={styles['messages']} aria-hidden="true" />;
}

function clear(context: CanvasRenderingContext2D): void {
  context.setTransform(1, 0, 0, 1, 0, 0);
  context.clearRect(0, 0, context.canvas.width, context.canvas.height);
}

/** Resizes the canvas to its displayed size at the device's pixel ratio. */
function fit(context: CanvasRenderingContext2D): number {
  const { canvas } = context;
  const ratio = devicePixelRatio;
  const [width, height] = [Math.round(canvas.clientWidth * ratio), Math.round(canvas.clientHeight * ratio)];
  if (canvas.width !== width) canvas.width = width;
  if (canvas.height !== height) canvas.height = height;
  return ratio;
}

function drawAll(
  context: CanvasRenderingContext2D,
  hops: readonly Hop[],
  nowMs: number,
  transform: readonly [number, number, number],
  ink: Palette,
): void {
  const ratio = fit(context);
  clear(context);
  const [x, y, zoom] = transform;
  context.setTransform(ratio, 0, 0, ratio, 0, 0);
  for (const { mark, curve, startedMs, ms, beatMs } of hops) {
    const elapsedMs = nowMs - startedMs;
    const t = Math.min(1, Math.max(0, elapsedMs / ms));
    const body = beatMs < STREAK_MS ? 'streak' : beatMs < READABLE_MS ? 'dotWithLine' : 'dot';
    drawTravel(context, { mark, curve, t: ease(t), arrived: Math.max(0, elapsedMs - ms) / PULSE_MS, body }, { x, y, zoom }, ink);
  }
}

/** Cubic ease in and out. */
function ease(t: number): number {
  return t < 0.5 ? 4 * t * t * t : 1 - (-2 * t + 2) ** 3 / 2;
}
