// Rings the things on which the reader can do the waiting stop's action. The rings lie over the picture, and so suit every view.
import '../../kit/texts/touch.ts';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Invitation, InvitedThing } from '#app/explainers/invitation.ts';
import { targetSelector } from '#app/explainers/targets.ts';
import type { Box } from '#app/scenes/diagram/curve.ts';
import { useClock } from '#app/state/clock.ts';
import { PANEL_IDS } from '../../actions/layout.ts';
import { acceptInvitation } from '../../actions/reading/reader.ts';
import { useReader } from '../../actions/reading/reader-state.ts';
import { Icon } from '../../kit/Icon.tsx';
import { VERB_ICONS } from '../../kit/verb-icons.ts';
import styles from './Invitation.module.css';

/** The camera may still move, and a view may still load, so the things are measured again at this interval. */
const MEASURE_MS = 120;
/** A label above a ring needs this much room, and goes below it otherwise. */
const LABEL_ROOM_PX = 40;

/** Whether the stop waits at its beginning with an invitation. */
export function useIsInvited(): boolean {
  const isWaiting = useClock(({ isRunning, timeMs, motion }) => !isRunning && timeMs === 0 && motion !== undefined);
  return useReader(({ invitation, status }) => invitation !== undefined && status === 'shown') && isWaiting;
}

function boxOf({ target, isWithin }: InvitedThing, origin: DOMRect): Box | undefined {
  const within = isWithin ? ' :is([data-testid="cluster-container"], [data-testid="cluster-pod"])' : '';
  const elements = document.querySelectorAll(`#${PANEL_IDS.stage} ${targetSelector([target], [])}${within}`);
  const drawn = [...elements].map((element) => element.getBoundingClientRect()).filter(({ width }) => width > 0);
  const ringed = isWithin ? drawn : drawn.slice(0, 1);
  if (ringed.length === 0) return undefined;

  const left = Math.min(...ringed.map((box) => box.left));
  const top = Math.min(...ringed.map((box) => box.top));
  const width = Math.max(...ringed.map((box) => box.right)) - left;
  const height = Math.max(...ringed.map((box) => box.bottom)) - top;
  return { x: Math.round(left - origin.x), y: Math.round(top - origin.y), width: Math.round(width), height: Math.round(height) };
}

function Rings({ invitation: { verb, things } }: { readonly invitation: Invitation }): React.JSX.Element {
  const { t } = useTranslation('touch');
  const layer = useRef<HTMLDivElement>(null);
  const [boxes, setBoxes] = useState<readonly (Box | undefined)[]>([]);

  useEffect(() => {
    function measure(): void {
      const origin = layer.current?.getBoundingClientRect();
      const next = things.map((thing) => origin && boxOf(thing, origin));
      setBoxes((before) => (JSON.stringify(before) === JSON.stringify(next) ? before : next));
    }

    const first = requestAnimationFrame(measure);
    const timer = setInterval(measure, MEASURE_MS);
    return () => {
      cancelAnimationFrame(first);
      clearInterval(timer);
    };
  }, [things]);

  function accept(thing: InvitedThing): void {
    // The ring is about to go, and the keyboard goes on with the main button.
    document.querySelector<HTMLElement>('[data-main]')?.focus({ preventScroll: true });
    acceptInvitation(thing);
  }

  const action = t(`invite.${verb}`);
  const labelled = boxes.findIndex(Boolean);
  return (
    <div ref={layer} className={styles['layer']}>
      {things.map((thing, index) => {
        const box = boxes[index];
        return (
          box && (
            <button
              key={thing.target}
              type="button"
              className={styles['ring']}
              style={{ left: box.x, top: box.y, width: box.width, height: box.height }}
              aria-label={t('inviteTo', { action, name: thing.name })}
              data-testid="cluster-invite"
              data-name={thing.name}
              data-verb={verb}
              onClick={() => accept(thing)}
            >
              <span
                className={styles['label']}
                data-below={box.y < LABEL_ROOM_PX || undefined}
                data-at-edge={box.x < LABEL_ROOM_PX || undefined}
              >
                <Icon name={VERB_ICONS[verb]} />
                {index === labelled && action}
              </span>
            </button>
          )
        );
      })}
    </div>
  );
}

export function InvitationRings(): ReactNode {
  const invitation = useReader((state) => state.invitation);
  return useIsInvited() && invitation && <Rings invitation={invitation} />;
}
