// The sign of the last request, and the way and the note of one that stays inside its pod.
import { type CSSProperties, useCallback } from 'react';
import { useTranslation } from 'react-i18next';
import type { ClusterRequest, RequestFailure } from '#protocol/cluster.ts';
import en from '#app/i18n/en/cluster.ts';
import { outcomeText } from '#app/scenes/cluster/call-legs.ts';
import type { Box, Point } from '#app/scenes/diagram/curve.ts';
import { shortPodName } from '#app/scenes/diagram/names.ts';
import { Arrow } from './Arrow.tsx';
import { useDrawing } from './context.ts';
import styles from './Request.module.css';
import { useClusterText } from './texts.ts';

export const RESULT_TONES = { answered: 'good', failed: 'bad', pending: 'now' } as const;

/** The usual width of a note, and its distance from the way. */
const NOTE_WIDTH_PX = 300;
const NOTE_GAP_PX = 16;
const NOTE_PX = 22;

const ADDRESS_FROM_PX = 420;

const isOwnFailure = (code: string): code is keyof typeof en.request.failure => Object.hasOwn(en.request.failure, code);

export function useFailureText(): (failure: RequestFailure) => string {
  const t = useClusterText();
  const { t: hopText } = useTranslation('network');
  // Each hop has its own parameters, which the typed `t` cannot express for a union of codes.
  return useCallback(
    ({ code, params }) =>
      isOwnFailure(code)
        ? t(`request.failure.${code}`, { request: String(params['request']) })
        : shortPodName(hopText(`hop.${code}.title` as 'hop.dnsSilent.title', params)),
    [t, hopText],
  );
}

/** The cross at the place where a request has failed. */
export function RequestSign({ request, at }: { readonly request: ClusterRequest; readonly at: Point }): React.JSX.Element {
  return (
    <svg
      className={styles['end']}
      style={{ left: at.x, top: at.y }}
      viewBox="0 0 20 20"
      data-tone={request.isOutdated ? 'soft' : 'bad'}
      aria-hidden
    >
      <circle cx="10" cy="10" r="9" />
      <path d="m6.5 6.5 7 7m0-7-7 7" />
    </svg>
  );
}

interface WayProps {
  readonly request: ClusterRequest;
  readonly path: string;
}

/** The way of a request to localhost, for an `svg` element. */
export function RequestLine({ request, path, start }: WayProps & { readonly start: Point }): React.JSX.Element {
  const tone = request.isOutdated ? 'soft' : 'now';
  return (
    <g data-tone={tone} data-testid="cluster-request-path">
      <Arrow path={path} tone={tone} />
      <circle cx={start.x} cy={start.y} r={5} fill="var(--tone)" />
    </g>
  );
}

interface NoteProps {
  readonly request: ClusterRequest;
  /** The note stays within the width of this area, at its top. */
  readonly area: Box;
  /** The places at which the way begins and ends. The note stands beside the end, so that it does not hide the way. */
  readonly fromX: number;
  readonly toX: number;
}

export function RequestNote({ request, area, fromX, toX }: NoteProps): React.JSX.Element {
  const t = useClusterText();
  const failureText = useFailureText();
  const { showsCauses } = useDrawing();
  const { result, address, isOutdated } = request;
  const text = outcomeText(request, { t, failureText, showsCauses });
  const style = { left: area.x, top: area.y, width: area.width, height: NOTE_PX };

  const room = { left: toX - area.x, right: area.x + area.width - toX };
  const beyondEnd = toX >= fromX ? 'right' : 'left';
  const side = room[beyondEnd] >= NOTE_WIDTH_PX ? beyondEnd : room.left > room.right ? 'left' : 'right';
  const offset = Math.max(0, area.width - room[side] + NOTE_GAP_PX);
  return (
    <div className={styles['noteRow']} style={{ ...style, '--offset': `${offset}px` } as CSSProperties} data-side={side}>
      <p
        className={styles['note']}
        role="status"
        title={`${t('request.label')}: ${address}\n${text}`}
        data-tone={isOutdated ? 'soft' : RESULT_TONES[result]}
        data-result={result}
        data-testid="cluster-request"
      >
        {isOutdated && `${t('request.earlier')}: `}
        {area.width >= ADDRESS_FROM_PX && <code>{address} </code>}
        <b>{text}</b>
      </p>
    </div>
  );
}
