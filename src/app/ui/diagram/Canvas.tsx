import { type ComponentProps, type PointerEvent, type ReactNode, useLayoutEffect, useRef } from 'react';
import { useSequencePlayer } from '#app/state/sequence.ts';
import { useWorld } from '#app/state/store.ts';
import { useViewRules } from '../actions/useViewRules.ts';
import { cx } from '../kit/classNames.ts';
import { usePreferences } from '../kit/preferences.ts';
import { useTouch } from '../kit/screen.ts';
import { useSize } from '../kit/useSize.ts';
import styles from './Canvas.module.css';
import { Fitter } from './fitter.ts';
import { ViewHeader, ZoomControls } from './ViewHeader.tsx';
import { watchLayout } from './watch-layout.ts';

/** The scale in presenter mode, at which 12 px of the scene are 18 px on screen. */
const PRESENTER_SCALE = 1.5;
/** On a slide, a name has 24 px. */
const SLIDE_SCALE = 1.6;
const ENLARGEMENTS = [1.6, 1.45, 1.3, 1.15, 1];
const GROW_DELAY_MS = 500;

/** The size of the view in scene px. */
export interface Room {
  readonly width: number;
  readonly height: number;
}

interface CanvasProps extends Omit<ComponentProps<'div'>, 'children' | 'ref'> {
  readonly label: string;
  /** Leaves out the zoom controls, for a canvas that is not the view's main picture. */
  readonly isSecondary?: boolean;
  /** Beside prose and on a slide, a small scene is enlarged to fill the view. It must not depend on its `Room`. */
  readonly mayEnlarge?: boolean;
  readonly children: ReactNode | ((room: Room) => ReactNode);
}

/** Returns the scale at which every scene is drawn, until the user zooms. */
export function useSceneScale(): number {
  const isSlide = useViewRules((rules) => rules.isSlide);
  return usePreferences(({ presenter }) => (isSlide ? SLIDE_SCALE : presenter ? PRESENTER_SCALE : 1));
}

function isMidStory(): boolean {
  const { story, frame, playing } = useWorld.getState();
  return story ? frame?.result === undefined : playing;
}

function pan({ currentTarget, target, buttons, pointerType, movementX, movementY }: PointerEvent): void {
  const isControl = (target as Element).closest('button, input, select, [role="slider"], [data-no-pan]');
  if (buttons === 1 && pointerType === 'mouse' && !isControl) currentTarget.scrollBy(-movementX, -movementY);
}

/**
 * Gives a scene the room of the view. The scene is laid out by CSS in px. If it does not fit, the names on its pods and lines step down to
 * the size of the text, and if it still does not fit, it pans. During a story the names do not grow again, so that cards do not move back and forth.
 */
export function Canvas({ label, isSecondary, mayEnlarge = false, className, children, ...rest }: CanvasProps): React.JSX.Element {
  const [frame, viewport, scene] = [useRef<HTMLDivElement>(null), useRef<HTMLDivElement>(null), useRef<HTMLDivElement>(null)];
  const fitter = useRef<Fitter>(undefined);
  const scale = useSceneScale();
  const isEnlarged = useViewRules((rules) => mayEnlarge && (rules.isIllustration || rules.isSlide));
  const isTouch = useTouch();
  const { width, height } = useSize(frame);
  useLayoutEffect(() => {
    if (!viewport.current || !scene.current || width === 0 || height === 0) return undefined;
    const current = new Fitter(viewport.current, scene.current, isEnlarged ? ENLARGEMENTS.map((each) => each * scale) : [scale]);
    fitter.current = current;
    current.fit(true);
    let timer = 0;
    const growSoon = (): void => {
      timer ||= window.setTimeout(() => {
        timer = 0;
        if (!isMidStory()) current.fit(true);
      }, GROW_DELAY_MS);
    };
    const stopWatching = watchLayout(scene.current, () => {
      current.fit(false);
      growSoon();
    });
    const unsubscribe = useWorld.subscribe((state, before) => state.story !== before.story && growSoon());
    // Growing is slow, so each step postpones it.
    const stopSteps = useSequencePlayer.subscribe(() => {
      clearTimeout(timer);
      timer = 0;
      growSoon();
    });
    return () => {
      clearTimeout(timer);
      stopSteps();
      stopWatching();
      unsubscribe();
    };
  }, [viewport, scene, scale, isEnlarged, width, height]);
  return (
    <div ref={frame} className={styles['canvas']}>
      {!isSecondary && !isTouch && (
        <ViewHeader>
          <ZoomControls zoomBy={(factor) => fitter.current?.zoomBy(factor)} fit={() => fitter.current?.reset()} />
        </ViewHeader>
      )}
      <div ref={viewport} className={styles['viewport']} role="group" aria-label={label} data-canvas onPointerMove={pan}>
        <div className={styles['extent']}>
          <div {...rest} ref={scene} className={cx(styles['scene'], className)} data-diagram>
            {typeof children === 'function' ? width > 0 && children({ width: width / scale, height: height / scale }) : children}
          </div>
        </div>
      </div>
    </div>
  );
}
