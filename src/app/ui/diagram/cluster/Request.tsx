// The last request: its way, a token that travels along it once, and how it ended.
import type { CSSProperties } from 'react';
import { useTranslation } from 'react-i18next';
import type { ClusterRequest, RequestFailure } from '#protocol/cluster.ts';
import en from '#app/i18n/en/cluster.ts';
import { nameInKey } from '#app/scenes/board/words.ts';
import { NOTE_PX } from '#app/scenes/cluster/layout.ts';
import type { Box, Point } from '#app/scenes/diagram/curve.ts';
import { shortPodName } from '#app/scenes/diagram/names.ts';
import { useDrawing } from './context.ts';
import styles from './Request.module.css';
import { useClusterText } from './texts.ts';

const SIGNS = { answered: '✓', failed: '✕', pending: '…' } as const;
const TONES = { answered: 'good', failed: 'bad', pending: 'now' } as const;

/** The usual width of a note, and its distance from the way. */
const NOTE_WIDTH_PX = 300;
const NOTE_GAP_PX = 16;

const WIDTH_FOR_PX = { address: 420, sender: 640 };

/** Names a sender inside the cluster. One outside has a figure of its own. */
function senderName({ route: [sender] }: ClusterRequest): string | undefined {
  if (sender?.type === 'pod') return nameInKey(sender.key);
  if (sender?.type === 'container') return sender.name;
  return sender?.type === 'machine' ? sender.node : undefined;
}

const isOwnFailure = (code: string): code is keyof typeof en.request.failure => Object.hasOwn(en.request.failure, code);

export function useFailureText(): (failure: RequestFailure) => string {
  const t = useClusterText();
  const { t: hopText } = useTranslation('network');
  // Each hop has its own parameters, which the typed `t` cannot express for a union of codes.
  return ({ code, params }) =>
    isOwnFailure(code) ? t(`request.failure.${code}`) : shortPodName(hopText(`hop.${code}.title` as 'hop.dnsSilent.title', params));
}

interface WayProps {
  readonly request: ClusterRequest;
  readonly path: string;
}

/** The way, for an `svg` element. */
export function RequestLine({ request, path, start }: WayProps & { readonly start: Point }): React.JSX.Element {
  return (
    <g className={styles['way']} data-earlier={request.isOutdated || undefined} data-testid="cluster-request-path">
      <path d={path} className={styles['halo']} />
      <path d={path} />
      <circle cx={start.x} cy={start.y} r={5} />
    </g>
  );
}

/** The token, and the sign that it leaves where it has arrived or bounced. Give it the request's id as its key. */
export function RequestEnd({ request: { result, isOutdated }, path, end }: WayProps & { readonly end: Point }): React.JSX.Element {
  return (
    <>
      {!isOutdated && (
        <i className={styles['token']} style={{ offsetPath: `path("${path}")` }} data-result={result} data-testid="cluster-token" />
      )}
      {result !== 'pending' && (
        <svg
          className={styles['end']}
          style={{ left: end.x, top: end.y }}
          viewBox="0 0 20 20"
          data-tone={isOutdated ? 'soft' : TONES[result]}
          aria-hidden
        >
          <circle cx="10" cy="10" r="9" />
          <path d={result === 'failed' ? 'm6.5 6.5 7 7m0-7-7 7' : 'm5.8 10.3 3 3 5.4-6.2'} />
        </svg>
      )}
    </>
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
  const { result, failure, status, address, isOutdated } = request;
  const sender = senderName(request);

  const reason = failure && showsCauses ? [failureText(failure), failure.code === 'status' && status] : [status || t('request.hidden')];
  const outcome = { pending: [t('request.pending')], answered: [status || t('request.answered')], failed: reason }[result];
  const text = outcome.filter(Boolean).join(': ');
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
        data-tone={isOutdated ? 'soft' : TONES[result]}
        data-result={result}
        data-testid="cluster-request"
      >
        {isOutdated && `${t('request.earlier')}: `}
        {area.width >= WIDTH_FOR_PX.sender && sender && `${sender} → `}
        {area.width >= WIDTH_FOR_PX.address && <code>{address} </code>}
        <b>
          {SIGNS[result]} {text}
        </b>
      </p>
    </div>
  );
}
