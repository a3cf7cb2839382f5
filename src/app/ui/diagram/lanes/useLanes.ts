// Keeps the lanes of the open cluster, and moves its playhead within them.
import { useCallback, useEffect, useRef, useState } from 'react';
import type { Model } from '#app/scenes/model.ts';
import { useClock } from '#app/state/clock.ts';
import { useWorld, world } from '#app/state/store.ts';
import { whenPictureIsDrawn } from '#app/state/time-handle.ts';
import { useActionStart } from '#app/ui/actions/useActionStart.ts';
import { useViewRules } from '#app/ui/actions/useViewRules.ts';
import type { Lanes } from '#protocol/lanes.ts';

/** The refresh interval during playback. */
const PLAYING_MS = 250;

interface Known {
  readonly lanes: Lanes | undefined;
  /** The history that the lanes belong to. */
  readonly inputs: Model['inputs'];
  readonly member: string | undefined;
}

/** Whether the playhead has moved back within lanes that are still true. They then need no new answer. */
function isBackWithin({ lanes, inputs, member }: Known, model: Model): boolean {
  const isSameHistory = inputs === model.inputs && member === model.facts.federation?.entered;
  if (!lanes || !isSameHistory || lanes.to.position > model.endPosition) return false;

  const { from, to } = lanes;
  const isAfterStart = model.position >= from.position && model.nowUs >= from.atUs;
  return isAfterStart && model.position <= to.position && model.nowUs < to.atUs;
}

/** The last moment of lanes that end at the next action is that action's start, so the playhead stops just before it. */
function seekWithin({ to }: Lanes, atUs: number): Promise<void> {
  if (atUs < to.atUs) return world.seek({ timeUs: atUs });

  const isBeforeAction = useWorld.getState().model.inputs.some(({ position }) => position === to.position);
  return world.seek({ timeUs: isBeforeAction ? to.atUs - 1 : to.atUs });
}

/** While a motion is on the clock, the lanes are those of its end, so that they keep their rows and their axis. */
export function useLanes(): { readonly lanes: Lanes | undefined; readonly seek: (atUs: number) => Promise<void> } {
  const motion = useClock((clock) => (clock.timeMs !== undefined && clock.motion?.start.cluster ? clock.motion : undefined));
  const model = useWorld((state) => state.model);
  const playing = useWorld((state) => state.playing);
  const isReady = useWorld((state) => state.status === 'ready');
  // A demo's later history has been recorded, but not shown. Its lanes reach beyond the playhead only after a drag.
  const isRecorded = useViewRules((rules) => rules.driver === 'demo');
  const since = useActionStart();
  const [known, setKnown] = useState<Known>();
  const askedMs = useRef(0);
  const drag = useRef<{ wantedUs?: number; running?: Promise<void> }>({});
  const [draggedToUs, setDraggedToUs] = useState<number | 'moving'>();

  const isDragged = draggedToUs === 'moving' || draggedToUs === model.nowUs;
  const isKept = motion !== undefined || (known !== undefined && isBackWithin(known, model) && (!isRecorded || isDragged));
  const { position, nowUs, isHeldBack, inputs } = model;
  const member = model.facts.federation?.entered;

  useEffect(() => {
    if (!isReady || isKept) return undefined;

    const ask = (): void => {
      const { endPosition, endUs } = useWorld.getState().model;
      askedMs.current = performance.now();
      world.query({ type: 'lanes', since, until: isRecorded ? undefined : { position: endPosition, atUs: endUs } }).then(
        ({ lanes }) => setKnown({ lanes, inputs, member }),
        // The next command reports a dead worker.
        () => undefined,
      );
    };
    const timer = setTimeout(ask, playing ? askedMs.current + PLAYING_MS - performance.now() : 0);
    return () => clearTimeout(timer);
  }, [isReady, isKept, isRecorded, playing, position, nowUs, isHeldBack, inputs, member, since]);

  if (motion && known?.lanes !== motion.lanes) setKnown({ lanes: motion.lanes, inputs, member });
  const lanes = motion ? motion.lanes : known?.lanes;
  // One seek runs at a time, with its picture, and only the latest time that was asked for meanwhile follows it.
  const seek = useCallback(
    (atUs: number): Promise<void> => {
      const state = drag.current;
      const follow = async (): Promise<void> => {
        for (let reachedUs: number | undefined; lanes && state.wantedUs !== reachedUs;) {
          reachedUs = state.wantedUs;
          await seekWithin(lanes, reachedUs ?? atUs);
          await whenPictureIsDrawn();
        }
        setDraggedToUs(useWorld.getState().model.nowUs);
      };

      state.wantedUs = atUs;
      setDraggedToUs('moving');
      state.running ??= follow().finally(() => (state.running = undefined));
      return state.running;
    },
    [lanes],
  );
  return { lanes, seek };
}
