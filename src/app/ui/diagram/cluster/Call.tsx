// The last request as the numbered legs of a call, with the parts that appear only for it.
import type { ReactNode } from 'react';
import { arrowLabelSize } from '#app/scenes/cluster/arrow-label.ts';
import { type CallLayout, DETAILED_PART_PX, POLICY_WALL_PX, type PlacedLeg } from '#app/scenes/cluster/call-layout.ts';
import type { Call as SceneCall } from '#app/scenes/cluster/call-legs.ts';
import { lineLength, splitLine } from '#app/scenes/cluster/label-placement.ts';
import { pathText, wayText } from '#app/scenes/cluster/paths.ts';
import { detailsOf } from '#app/scenes/cluster/tiles.ts';
import { Icon } from '../../kit/Icon.tsx';
import { Arrow, ArrowLabel } from './Arrow.tsx';
import styles from './Call.module.css';
import { boxStyle, useDrawing } from './context.ts';
import { RESULT_TONES, RequestSign, RequestToken } from './Request.tsx';
import { useClusterText } from './texts.ts';

export interface DrawnCall {
  readonly call: SceneCall;
  readonly placed: CallLayout;
}

/** The radius of the sign at which a failed call ends. */
const SIGN_PX = 10;
/** Path data on a grid of 20 by 20: a signpost, and a switch with its cables. */
const PART_FIGURES = { dns: 'M9 2v2m0 6v8M6 18h6M3 4h11l3 3-3 3H3Z', bridge: 'M2 4h16v7H2ZM6 11v6m4-6v6m4-6v6' } as const;

/** Draws a wall around each pod that a NetworkPolicy selects. */
export function PolicyWalls(): ReactNode {
  const tiles = useDrawing().layout.machines.flatMap((machine) => machine.tiles);

  return tiles
    .filter(({ tile, gap }) => detailsOf(tile)?.isIsolated === true && gap > POLICY_WALL_PX)
    .map(({ tile, box }) => (
      <span key={tile.id} className={styles['wall']} style={boxStyle(box)} data-testid="cluster-policy">
        <Icon name="shield" />
      </span>
    ));
}

function LegLabels({
  placed: { leg, label, policy },
  number,
}: {
  readonly placed: PlacedLeg;
  readonly number: number | undefined;
}): ReactNode {
  return (
    <>
      {label && (
        <ArrowLabel
          box={label.box}
          number={number}
          title={leg.words[0]}
          data-wordless={label.text === '' || undefined}
          data-testid={leg.isTunnel ? 'cluster-tunnel' : 'cluster-leg'}
        >
          {label.text}
        </ArrowLabel>
      )}
      {policy && (
        <ArrowLabel box={policy.box} tone={leg.policy?.tone ?? 'good'} data-testid="cluster-leg-policy">
          <Icon name="shield" />
          {policy.text}
        </ArrowLabel>
      )}
    </>
  );
}

export function Call({ call: { request }, placed: { legs, parts, outcome } }: DrawnCall): React.JSX.Element {
  const t = useClusterText();
  const { width, height } = useDrawing().layout;
  const { id, result, isOutdated, address } = request;
  const tone = isOutdated ? 'soft' : RESULT_TONES[result];

  // The arrow of a failed call ends before its sign, which touches the place of the failure.
  const lastLine = legs.at(-1)?.points ?? [];
  const shortened = (px: number): typeof lastLine => splitLine(lastLine, lineLength(lastLine) - px)[0];
  const hasRoom = lineLength(lastLine) > 3 * SIGN_PX;
  const sign = result === 'failed' ? shortened(hasRoom ? SIGN_PX - 2 : 0).at(-1) : undefined;
  const lineOf = ({ points }: PlacedLeg): string =>
    pathText(sign && points === lastLine ? shortened(hasRoom ? 2 * SIGN_PX : SIGN_PX) : points);

  return (
    <div
      className={styles['call']}
      data-testid={isOutdated ? undefined : 'cluster-cause'}
      data-kind="call"
      data-earlier={isOutdated || undefined}
    >
      <svg className={styles['lines']} width={width} height={height} data-testid="cluster-request-path" aria-hidden>
        {legs.map((placed, index) => (
          <g key={index} data-from={placed.leg.from} data-to={placed.leg.to}>
            {placed.leg.isTunnel && <path className={styles['tunnel']} d={lineOf(placed)} />}
            <path className={styles['untaken']} d={pathText(placed.untaken)} />
            <Arrow path={lineOf(placed)} tone={isOutdated || (sign && placed.points === lastLine) ? tone : 'now'} />
          </g>
        ))}
      </svg>
      {parts.map(({ part, box }) => (
        <span
          key={part.id}
          className={styles['part']}
          style={boxStyle(box)}
          data-silent={part.isSilent || undefined}
          data-testid={`cluster-${part.type}`}
        >
          <b>
            <svg viewBox="0 0 20 20" aria-hidden>
              <path d={PART_FIGURES[part.type]} />
            </svg>
            {part.title}
          </b>
          {box.height >= DETAILED_PART_PX && <span>{part.detail}</span>}
        </span>
      ))}
      {legs.map((placed, index) => (
        <LegLabels key={index} placed={placed} number={index + 1} />
      ))}
      {!isOutdated && <RequestToken key={id} result={result} path={wayText(legs.map(({ points }) => points))} />}
      {sign && <RequestSign key={`sign ${id}`} request={request} at={sign} />}
      {outcome && (
        <ArrowLabel
          box={outcome.box}
          tone={tone}
          role="status"
          title={`${t('request.label')}: ${address}\n${outcome.text}`}
          data-wraps={outcome.box.height > arrowLabelSize('').height || undefined}
          data-result={result}
          data-testid="cluster-request"
        >
          {outcome.text}
        </ArrowLabel>
      )}
    </div>
  );
}
