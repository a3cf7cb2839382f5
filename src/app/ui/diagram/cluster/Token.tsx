// What travels from an actor to its effect, and the line that it leaves behind.
import type { CSSProperties, ReactNode } from 'react';
import type { TokenKind } from '#app/scenes/cluster/cause/tokens.ts';
import type { Span } from '#app/scenes/motion/motion.ts';
import { Shape } from '../shapes/Shape.tsx';
import { useHasTravel, useProgress } from '../useProgress.ts';
import styles from './Token.module.css';

/** The marks of the round tokens, on a grid of 20 by 20. */
const MARKS: Readonly<Partial<Record<TokenKind, string>>> = {
  probe: 'M7 7.5a3 3 0 1 1 4.4 2.6c-.9.5-1.4 1-1.4 2M10 15v.1',
  start: 'M7.5 6v8l6.5-4Z',
  stop: 'M6.5 6.5h7v7h-7Z',
  kill: 'm6 6 8 8m0-8-8 8',
  heartbeat: 'M3 10.5h3.5l2-5 3 9.5 2-4.5H17',
  object: 'M6 7h8M6 10h8M6 13h5',
};

interface TokenProps {
  readonly kind: TokenKind;
  /** Its content. A token that has any is a label, apart from a record, which has it beside its shape. */
  readonly text?: string | undefined;
  /** SVG path data. */
  readonly path: string;
  /** The time of the clock in which it travels. */
  readonly span: Span;
  /** The colour of the workload that it is about. */
  readonly identity?: number | undefined;
}

export function Token({ kind, text, path, span, identity }: TokenProps): ReactNode {
  const progress = useProgress(span);
  if (!useHasTravel()) return undefined;

  return (
    <i
      ref={progress}
      className={styles['token']}
      style={{ offsetPath: `path("${path}")` }}
      data-kind={kind}
      data-label={(text !== undefined && kind !== 'record') || undefined}
      data-identity={identity}
      data-testid="cluster-token"
    >
      {kind === 'record' && <Shape kind="record" />}
      {text !== undefined && <b>{text}</b>}
      {kind !== 'record' && text === undefined && (
        <svg viewBox="0 0 20 20" aria-hidden>
          <path d={MARKS[kind]} />
        </svg>
      )}
    </i>
  );
}

interface TrailProps extends Pick<TokenProps, 'path' | 'span'> {
  readonly isCable: boolean;
  /** The shares of the token's whole way at which the path begins and ends. */
  readonly part?: readonly [number, number];
}

/** Draws, in an `svg` element, the part of a path that its token has passed. */
export function Trail({ path, span, isCable, part: [from, to] = [0, 1] }: TrailProps): ReactNode {
  return (
    <g
      ref={useProgress(span)}
      className={styles['trail']}
      style={{ '--from': from, '--to': to } as CSSProperties}
      data-cable={isCable || undefined}
    >
      <path d={path} pathLength={1} />
      {isCable && <path d={path} pathLength={1} />}
    </g>
  );
}
